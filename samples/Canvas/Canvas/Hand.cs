using Scuttlegen.Sync;

namespace Canvas;

/// <summary>What others see of somebody who has the drawing open. It is presence, so it is never stored.</summary>
/// <param name="Name">What the person calls themselves. Nobody checks it.</param>
/// <param name="Colour">The colour of the pen.</param>
/// <param name="Place">Where the pointer is, or <see langword="null"/> if it is not over the sheet.</param>
[Presence]
public sealed partial record Hand(string Name, int Colour, Place? Place = null);

/// <summary>A point of the drawing.</summary>
public sealed record Place(int X, int Y);

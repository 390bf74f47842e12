using Scuttlegen.Sync;

namespace Board;

/// <summary>Where somebody is on the board. It is presence, so it is never stored.</summary>
/// <param name="Item">
/// The card or column under the pointer; <see cref="Guid.Empty"/> for the space around them. Windows differ in size and scroll position, so
/// a place in the window would mean something else to each person.
/// </param>
/// <param name="X">How far the pointer is from the item's left edge, in pixels.</param>
/// <param name="Y">How far it is from the top edge.</param>
/// <param name="OpenCard">The card that the person has open.</param>
[Presence]
public sealed partial record Whereabouts(Guid? Item = null, int X = 0, int Y = 0, Guid? OpenCard = null);

using System.Collections.Immutable;
using Scuttlegen;

namespace Canvas;

/// <summary>A piece of a stroke: what a hand has drawn within some hundredths of a second, so that others see it at once.</summary>
/// <param name="Stroke">A random number, the same for all pieces of the stroke.</param>
/// <param name="Colour">Red, green and blue, as in <c>0xFF8800</c>.</param>
/// <param name="Width">The width of the line.</param>
/// <param name="Points">The points of the line, x and y in turn. It begins where the piece before it ends.</param>
[GossipAction]
public sealed partial record Drawn(long Stroke, int Colour, int Width, ImmutableArray<short> Points);

/// <summary>Takes back a stroke of the peer that dispatches this. Nobody can take back the strokes of others.</summary>
[GossipAction]
public sealed partial record Undone(long Stroke);

/// <summary>Brings back a stroke that the same peer has taken back.</summary>
[GossipAction]
public sealed partial record Redone(long Stroke);

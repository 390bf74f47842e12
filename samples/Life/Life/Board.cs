using System.Collections.Immutable;
using Scuttlegen;

namespace Life;

/// <summary>The board that all players share. Its right edge meets the left one, and its top meets the bottom.</summary>
/// <param name="Rows">One number for each row, and in it one bit for each cell. A cell lives if its bit is 1.</param>
/// <param name="Generation">How many steps the board has made.</param>
public sealed record Board(ImmutableArray<uint> Rows, int Generation)
{
    public const int Width = 32;
    public const int Height = 20;

    public static Board Initial { get; } = new([.. new uint[Height]], 0);

    public bool IsAlive(int column, int row) => (Rows[row] >> column & 1) == 1;
}

[GossipStore(typeof(Board), Name = "life")]
public sealed partial class LifeStore;

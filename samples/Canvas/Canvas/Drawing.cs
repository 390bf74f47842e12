using System.Collections.Immutable;
using Scuttlegen;

namespace Canvas;

/// <summary>The drawing that all share.</summary>
/// <param name="Pieces">All pieces of all strokes, the oldest first. Later ones cover earlier ones.</param>
/// <param name="Undone">The strokes that their authors have taken back.</param>
public sealed record Drawing(ImmutableList<Piece> Pieces, ImmutableSortedSet<(Source Author, long Stroke)> Undone)
{
    public const int Width = 1600;
    public const int Height = 1000;

    public static Drawing Initial { get; } = new([], []);

    /// <summary>Finds the pieces that an earlier state of the drawing lacks, and their places. The newest piece comes first.</summary>
    public IEnumerable<(int Index, Piece Piece)> FindPiecesSince(Drawing earlier)
    {
        // Pieces are only ever added. So once both have the same number left, these are the same pieces.
        var there = earlier.Pieces.Count;
        for (var here = Pieces.Count; here > there; here--)
        {
            var piece = Pieces[here - 1];
            if (there > 0 && earlier.Pieces[there - 1].Stamp == piece.Stamp) there--;
            else yield return (here - 1, piece);
        }
    }
}

/// <param name="Stamp">When it was drawn, and by whom. No other piece has the same stamp.</param>
/// <param name="Line">What was drawn.</param>
public sealed record Piece(Stamp Stamp, Drawn Line)
{
    /// <summary>The stroke that it belongs to.</summary>
    public (Source Author, long Stroke) Stroke => (Stamp.Source, Line.Stroke);
}

[GossipStore(typeof(Drawing), Name = "canvas")]
public sealed partial class CanvasStore;

using Scuttlegen.Crdt.Marks;

namespace Scuttlegen.Crdt.Undo;

/// <summary>
/// Lays out ranges of ever older versions of a text's marks. A <see cref="Layout"/> cannot take a mark away, so it would visit all marks
/// for each version.
/// </summary>
internal sealed class FormerLayouts
{
    // The layouts of the latest versions are usually cached, so a short step needs no index.
    private const int VersionsWithoutIndex = 2;

    private RichText _last;
    private int _versions;
    private MarkCover? _cover;

    /// <summary>Gives the same winners as <see cref="Layout.SegmentsIn"/>.</summary>
    /// <param name="former">The marks, and the text on which to lay them out.</param>
    /// <param name="start">The start of the range in that text.</param>
    /// <param name="end">The end of the range.</param>
    /// <param name="now">The present text.</param>
    public IEnumerable<Segment> SegmentsIn(RichText former, int start, int end, ReplicatedText now)
    {
        if (start >= end) return [];
        if (!ReferenceEquals(former.Text, _last.Text) || !ReferenceEquals(former.Marks, _last.Marks)) _versions++;
        _last = former;
        var partial = _versions > VersionsWithoutIndex ? LayOutRange(former, start, end, now) : null;
        return (partial ?? former.GetLayout()).SegmentsIn(start, end);
    }

    private Layout? LayOutRange(RichText former, int start, int end, ReplicatedText now)
    {
        var text = former.Text;
        var first = text.Before(start);
        var last = text.Before(end - 1);
        if (!now.Has(first) || !now.Has(last)) return null;
        if (_cover is null || !_cover.TryMoveTo(former.Marks.All, now)) _cover = new MarkCover(former.Marks.All, now);
        var marks = _cover.WinnersIn(first, last).Select(mark => PlacedMark.In(text, mark)).ToList();

        // A winner that waits for its anchors in the former text does not hide the marks below it there.
        if (!marks.TrueForAll(static mark => mark.IsSettled)) return null;
        marks.AddRange(_cover.Unplaced.Select(mark => PlacedMark.In(text, mark)));
        return Layout.Of(text, marks);
    }
}

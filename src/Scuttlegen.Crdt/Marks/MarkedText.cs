using Scuttlegen.Crdt.Collections;

namespace Scuttlegen.Crdt.Marks;

/// <summary>One version of the marks, laid out on one version of a text. Immutable.</summary>
internal sealed class MarkedText
{
    // Each added mark may cover all boundaries. Past this number, laying out all marks anew is the safer choice.
    private const int MaxAdded = 32;

    private readonly MarkMap _marks;
    private readonly List<PlacedMark> _unsettled;

    private MarkedText(MarkMap marks, Layout layout, List<PlacedMark> unsettled) =>
        (_marks, Layout, _unsettled) = (marks, layout, unsettled);

    public Layout Layout { get; }

    public static MarkedText Of(MarkMap marks, ReplicatedText text)
    {
        var placed = new List<PlacedMark>(marks.Count);
        foreach (var (_, mark) in marks)
        {
            if (mark.Style is not null) placed.Add(PlacedMark.In(text, mark));
        }

        return new MarkedText(marks, Layout.Of(text, placed), placed.FindAll(static mark => !mark.IsSettled));
    }

    /// <summary>The marks of each slot in which two versions differ.</summary>
    public static List<(Mark? Old, Mark? New)> ChangesBetween(MarkMap old, MarkMap marks)
    {
        var changes = new List<(Mark? Old, Mark? New)>();
        old.Merge(marks, new Differences(changes));
        return changes;
    }

    public bool Is(MarkMap marks, ReplicatedText text) => ReferenceEquals(text, Layout.Text) && MarkMap.AreSame(marks, _marks);

    /// <summary>
    /// The marks that a later version adds, or whose anchors it brings. <see langword="null"/> if it takes a character or a mark away.
    /// </summary>
    public List<PlacedMark>? AddedIn(MarkMap marks, ReplicatedText text)
    {
        if (!text.Extends(Layout.Text)) return null;
        var added = new List<PlacedMark>();
        foreach (var (old, mark) in ChangesBetween(_marks, marks))
        {
            if (mark?.Style is null || (old is not null && !Hides(mark, old))) return null;
            added.Add(PlacedMark.In(text, mark));
        }

        foreach (var waiting in _unsettled)
        {
            var placed = PlacedMark.In(text, waiting.Mark);
            if (placed.Extent == waiting.Extent) continue;
            if (waiting.Extent is not null) return null;
            added.Add(placed);
        }

        return added;
    }

    /// <summary>The later version for which <see cref="AddedIn"/> has found these marks.</summary>
    public MarkedText With(MarkMap marks, ReplicatedText text, List<PlacedMark> added)
    {
        if (added.Count > MaxAdded) return Of(marks, text);
        var unsettled = added.Count == 0
            ? _unsettled
            : [.. added.Concat(_unsettled).DistinctBy(static placed => placed.Mark).Where(static placed => !placed.IsSettled)];
        return new MarkedText(marks, Layout.With(text, added), unsettled);
    }

    /// <summary>Whether a mark wins wherever the former mark of its slot did.</summary>
    private bool Hides(Mark mark, Mark old) =>
        mark.CompareTo(old) > 0 && (old.Style is null || (old.Style.Key == mark.Style!.Key && PlacedMark.In(Layout.Text, old).IsSettled));

    /// <summary>Notes the slots in which two maps differ. A merge skips what they share.</summary>
    private readonly struct Differences(List<(Mark? Old, Mark? New)> changes) : IMergeRule<Slot, Mark>
    {
        public bool KeepsLeft => false;

        public bool KeepsRight => false;

        public bool TryLeft(Slot key, Mark value, out Mark kept)
        {
            changes.Add((kept = value, null));
            return true;
        }

        public bool TryRight(Slot key, Mark value, out Mark kept)
        {
            changes.Add((null, kept = value));
            return false;
        }

        public bool TryBoth(Slot key, Mark left, Mark right, out Mark merged)
        {
            if (left != right) changes.Add((left, right));
            merged = left;
            return true;
        }
    }
}

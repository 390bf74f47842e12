using System.Collections.Immutable;
using Scuttlegen.Crdt.Marks;
using MarksByKey = System.Collections.Immutable.ImmutableDictionary<
    string, System.Collections.Immutable.ImmutableSortedSet<Scuttlegen.Crdt.Marks.Mark>>;

namespace Scuttlegen.Crdt.Undo;

/// <summary>The anchors of marks in the order of a text, each with all marks that cover the text behind it, also the hidden ones.</summary>
internal sealed class MarkCover
{
    private readonly ImmutableList<Boundary>.Builder _boundaries = ImmutableList.CreateBuilder<Boundary>();
    private MarkMap _marks;
    private ReplicatedText _text;

    /// <summary>Sweeps over the anchors of m marks. O(m log n).</summary>
    public MarkCover(MarkMap marks, ReplicatedText text)
    {
        _marks = marks;
        _text = text;
        var ends = new List<(TextAnchor Anchor, Mark Mark)>();
        foreach (var (slot, mark) in marks)
        {
            if (!HasFixedPlace(mark)) Unplaced.Add(mark);
            else if (CoversSomething(mark)) ends.AddRange((slot.Extent.Start, mark), (slot.Extent.End, mark));
        }

        var covering = MarksByKey.Empty;
        foreach (var atAnchor in ends.GroupBy(static end => end.Anchor, static end => end.Mark).OrderBy(group => text.PointOf(group.Key)))
        {
            covering = atAnchor.Aggregate(covering, Toggle);
            _boundaries.Add(new Boundary(atAnchor.Key) { Covering = covering, Uses = atAnchor.Count() });
        }
    }

    /// <summary>The marks that are left out, because their anchors are missing or depend on the version of the text.</summary>
    public HashSet<Mark> Unplaced { get; } = [];

    /// <summary>Changes to another version of the marks. Fails if the text has lost a character.</summary>
    public bool TryMoveTo(MarkMap marks, ReplicatedText text)
    {
        if (!text.Extends(_text)) return false;
        _text = text;
        foreach (var (old, mark) in MarkedText.ChangesBetween(_marks, marks))
        {
            if (old is not null && !Unplaced.Remove(old)) Change(old, uses: -1);
            if (mark is null) continue;
            if (HasFixedPlace(mark)) Change(mark, uses: 1);
            else Unplaced.Add(mark);
        }

        _marks = marks;
        return true;
    }

    /// <summary>The marks that win somewhere between two anchors, or directly behind the last one.</summary>
    public HashSet<Mark> WinnersIn(TextAnchor first, TextAnchor last)
    {
        var winners = new HashSet<Mark>();
        var end = CountUpTo(last);
        for (var index = Math.Max(0, CountUpTo(first) - 1); index < end; index++)
            winners.UnionWith(_boundaries[index].Covering.Values.Select(static marks => marks.Max!));
        return winners;
    }

    private static MarksByKey Toggle(MarksByKey covering, Mark mark)
    {
        var key = mark.Style!.Key;
        var marks = covering.TryGetValue(key, out var held) ? held : [];
        var without = marks.Remove(mark);
        marks = without.Count < marks.Count ? without : marks.Add(mark);
        return marks.IsEmpty ? covering.Remove(key) : covering.SetItem(key, marks);
    }

    private bool HasFixedPlace(Mark mark) => mark.Style is null || (mark.Fallback is null && PlacedMark.In(_text, mark).IsSettled);

    private bool CoversSomething(Mark mark) =>
        mark.Style is not null && _text.PointOf(mark.Slot.Extent.Start).CompareTo(_text.PointOf(mark.Slot.Extent.End)) < 0;

    private void Change(Mark mark, int uses)
    {
        if (!CoversSomething(mark)) return;
        var start = Split(mark.Slot.Extent.Start);
        var end = Split(mark.Slot.Extent.End);
        for (var index = start; index < end; index++) _boundaries[index].Covering = Toggle(_boundaries[index].Covering, mark);
        AddUses(end, uses);
        AddUses(start, uses);
    }

    private void AddUses(int index, int uses)
    {
        _boundaries[index].Uses += uses;
        if (_boundaries[index].Uses == 0) _boundaries.RemoveAt(index);
    }

    /// <summary>The index of an anchor's boundary, which is added if it is missing.</summary>
    private int Split(TextAnchor anchor)
    {
        var count = CountUpTo(anchor);
        var previous = count > 0 ? _boundaries[count - 1] : null;
        if (previous?.Anchor == anchor) return count - 1;
        _boundaries.Insert(count, new Boundary(anchor) { Covering = previous?.Covering ?? MarksByKey.Empty });
        return count;
    }

    /// <summary>How many boundaries are at an anchor or before it.</summary>
    private int CountUpTo(TextAnchor anchor)
    {
        var order = Comparer<Boundary>.Create((left, right) => _text.PointOf(left.Anchor).CompareTo(_text.PointOf(right.Anchor)));
        var index = _boundaries.BinarySearch(new Boundary(anchor), order);
        return index >= 0 ? index + 1 : ~index;
    }

    private sealed class Boundary(TextAnchor anchor)
    {
        public TextAnchor Anchor => anchor;

        public MarksByKey Covering { get; set; } = MarksByKey.Empty;

        /// <summary>How many marks begin or end here.</summary>
        public int Uses { get; set; }
    }
}

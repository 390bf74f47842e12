using System.Collections.Immutable;

namespace Scuttlegen.Crdt.Marks;

/// <summary>A range of a text in which the same marks win. These may have <see langword="null"/> values.</summary>
internal readonly record struct Segment(int Start, int End, Winners Winners);

/// <summary>A mark with the anchors that it has in a text; with none if it still waits for one.</summary>
internal readonly record struct PlacedMark(Mark Mark, Extent? Extent)
{
    /// <summary>Whether more characters cannot change the anchors.</summary>
    public bool IsSettled => Extent == Mark.Slot.Extent;

    public static PlacedMark In(ReplicatedText text, Mark mark)
    {
        var (own, other) = (mark.Slot.Extent, mark.Fallback?.Extent);
        var (start, end) = (Choose(own.Start, other?.Start), Choose(own.End, other?.End));
        return new PlacedMark(mark, start is null || end is null ? null : new Extent(start.Value, end.Value));

        TextAnchor? Choose(TextAnchor anchor, TextAnchor? fallback) =>
            text.Has(anchor) ? anchor : fallback is { } second && text.Has(second) ? second : null;
    }
}

/// <summary>The anchors of marks in the order of a text, each with the marks that win from there on. Immutable.</summary>
/// <remarks>
/// It holds no indices. Edits never change the order of two characters, so the same boundaries serve every later version of the text.
/// </remarks>
internal sealed class Layout
{
    private readonly ImmutableList<Boundary> _boundaries;

    private Layout(ReplicatedText text, ImmutableList<Boundary> boundaries) => (Text, _boundaries) = (text, boundaries);

    public ReplicatedText Text { get; }

    /// <summary>Sweeps over the anchors of m marks. O(m log n).</summary>
    public static Layout Of(ReplicatedText text, List<PlacedMark> marks)
    {
        var (points, events) = (new List<TextPoint>(), new List<(TextAnchor Anchor, Mark Mark, TextPoint End)>());
        foreach (var (mark, placed) in marks)
        {
            if (placed is not { } extent) continue;
            var (start, end) = (text.PointOf(extent.Start), text.PointOf(extent.End));
            if (start.CompareTo(end) >= 0) continue;
            points.AddRange(start, end);
            events.AddRange((extent.Start, mark, end), (extent.End, mark, end));
        }

        var (sorted, order) = (points.ToArray(), Enumerable.Range(0, points.Count).ToArray());
        Array.Sort(sorted, order);
        var open = new Dictionary<string, PriorityQueue<TextPoint, Mark>>();
        var greatestFirst = Comparer<Mark>.Create(static (left, right) => right.CompareTo(left));
        var (boundaries, winners) = (new List<Boundary>(), default(Winners));
        for (var index = 0; index < sorted.Length; index++)
        {
            var (point, (anchor, mark, end)) = (sorted[index], events[order[index]]);
            var key = mark.Style!.Key;
            if (!open.TryGetValue(key, out var queue)) open.Add(key, queue = new(greatestFirst));
            if (point.CompareTo(end) < 0) queue.Enqueue(end, mark);

            // A mark that has ended leaves the queue only when it would win.
            while (queue.TryPeek(out var ends, out _) && ends.CompareTo(point) <= 0) queue.Dequeue();
            winners = queue.TryPeek(out _, out var winner) ? winners.Set(key, winner) : winners.Remove(key);
            if (index + 1 == sorted.Length || sorted[index + 1].CompareTo(point) != 0) boundaries.Add(new Boundary(anchor, winners));
        }

        return new Layout(text, [.. boundaries]);
    }

    /// <summary>The layout for a text that extends this one's, with more marks. Each takes O(log² n), plus the anchors in it.</summary>
    public Layout With(ReplicatedText text, List<PlacedMark> marks)
    {
        if (marks.Count == 0) return new Layout(text, _boundaries);
        var boundaries = _boundaries.ToBuilder();
        foreach (var (mark, placed) in marks)
        {
            if (placed is not { } extent || text.PointOf(extent.Start).CompareTo(text.PointOf(extent.End)) >= 0) continue;
            var key = mark.Style!.Key;
            for (int index = Split(extent.Start), end = Split(extent.End); index < end; index++)
            {
                var (anchor, winners) = boundaries[index];
                if (!winners.TryGetValue(key, out var held) || held.CompareTo(mark) < 0)
                    boundaries[index] = new Boundary(anchor, winners.Set(key, mark));
            }
        }

        return new Layout(text, boundaries.ToImmutable());

        int Split(TextAnchor anchor)
        {
            var index = boundaries.BinarySearch(null!, new Search(text, anchor));
            if (index >= 0) return index;
            boundaries.Insert(~index, new Boundary(anchor, ~index == 0 ? default : boundaries[~index - 1].Winners));
            return ~index;
        }
    }

    /// <summary>The marks that win for text which is inserted directly before an anchor.</summary>
    public Winners Before(TextAnchor anchor)
    {
        var index = _boundaries.BinarySearch(null!, new Search(Text, anchor));
        return WinnersBefore(index >= 0 ? index : ~index);
    }

    /// <summary>Cuts a range, which may include the last line's newline, into segments that are not empty.</summary>
    public IEnumerable<Segment> SegmentsIn(int start, int end)
    {
        if (start >= end) yield break;
        var found = _boundaries.BinarySearch(null!, new Search(Text, Text.Before(start)));
        for (var next = found >= 0 ? found + 1 : ~found; start < end; next++)
        {
            var stop = next == _boundaries.Count ? end : Math.Min(end, Text.IndexOf(_boundaries[next].Anchor));
            if (stop > start) yield return new Segment(start, stop, WinnersBefore(next));
            start = stop;
        }
    }

    private Winners WinnersBefore(int boundary) => boundary == 0 ? default : _boundaries[boundary - 1].Winners;

    private sealed record Boundary(TextAnchor Anchor, Winners Winners);

    /// <summary>Compares one anchor with the boundaries of a list. The item that the list searches for is <see langword="null"/>.</summary>
    private sealed class Search(ReplicatedText text, TextAnchor anchor) : IComparer<Boundary>
    {
        private readonly TextPoint _point = text.PointOf(anchor);

        public int Compare(Boundary? x, Boundary? y) => PointOf(x).CompareTo(PointOf(y));

        private TextPoint PointOf(Boundary? boundary) => boundary is null ? _point : text.PointOf(boundary.Anchor);
    }
}

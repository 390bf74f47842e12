namespace Scuttlegen.Crdt.Marks;

/// <summary>Formats by positions, in which a later one replaces the earlier ones of its key where they overlap.</summary>
internal sealed class Painting
{
    // For each key, ascending ranges that do not overlap. Neighbours have different values.
    private SortedDictionary<string, List<TextFormat>>? _ranges;

    /// <summary>The keys, in ordinal order.</summary>
    public IEnumerable<string> Keys => _ranges?.Keys ?? Enumerable.Empty<string>();

    public bool IsEmpty => _ranges is null;

    public IEnumerable<TextFormat> All => _ranges?.Values.SelectMany(static ranges => ranges) ?? [];

    public bool Has(string key) => _ranges?.ContainsKey(key) ?? false;

    public void Paint(int start, int end, string key, string? value)
    {
        if (start >= end) return;
        _ranges ??= new(StringComparer.Ordinal);
        if (!_ranges.TryGetValue(key, out var ranges)) _ranges.Add(key, ranges = []);

        // These overlap or touch the new range.
        int first = FirstEndingAfter(ranges, start - 1), stop = first;
        while (stop < ranges.Count && ranges[stop].Index <= end) stop++;
        TextFormat? head = null, tail = null;
        if (stop > first && ranges[first] is var left && left.Index < start)
        {
            if (left.Value == value) start = left.Index;
            else head = left with { Length = start - left.Index };
        }

        if (stop > first && ranges[stop - 1] is var right && EndOf(right) > end)
        {
            if (right.Value == value) end = EndOf(right);
            else tail = right with { Index = end, Length = EndOf(right) - end };
        }

        ranges.RemoveRange(first, stop - first);
        if (tail is { } after) ranges.Insert(first, after);
        ranges.Insert(first, new TextFormat(start, end - start, key, value));
        if (head is { } before) ranges.Insert(first, before);
    }

    /// <summary>The formats of a key, cut to a range.</summary>
    public IEnumerable<(int Start, int End, string? Value)> In(string key, int start, int end)
    {
        if (_ranges is null || !_ranges.TryGetValue(key, out var ranges)) yield break;
        for (var at = FirstEndingAfter(ranges, start); at < ranges.Count && ranges[at].Index < end; at++)
            yield return (Math.Max(start, ranges[at].Index), Math.Min(end, EndOf(ranges[at])), ranges[at].Value);
    }

    private static int EndOf(TextFormat format) => format.Index + format.Length;

    private static int FirstEndingAfter(List<TextFormat> ranges, int index)
    {
        int low = 0, high = ranges.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (EndOf(ranges[middle]) > index) high = middle;
            else low = middle + 1;
        }

        return low;
    }
}

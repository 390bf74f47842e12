namespace Scuttlegen.Crdt.Marks;

/// <summary>Collects the formats in which the characters of a layout differ from what they had before.</summary>
internal sealed class FormatComparison(Layout newer)
{
    private readonly List<TextFormat> _formats = [];

    // The last format of each key, which the next one may continue.
    private readonly Dictionary<string, int> _last = [];

    public static List<TextFormat> All(Layout layout)
    {
        var comparison = new FormatComparison(layout);
        comparison.AddInserted(0, layout.Text.Length + 1);
        return comparison._formats;
    }

    /// <param name="older">The layout that an editor shows.</param>
    /// <param name="newer">The layout that it shall show.</param>
    /// <param name="added">The only marks that can have changed kept characters; <see langword="null"/> if that is not known.</param>
    public static List<TextFormat> Between(Layout older, Layout newer, List<PlacedMark>? added)
    {
        var (comparison, text, touched) = (new FormatComparison(newer), newer.Text, new Painting());
        if (added is null) touched.Paint(0, text.Length + 1, "", null);
        foreach (var placed in added ?? [])
        {
            if (placed.Extent is var (start, end)) touched.Paint(text.IndexOf(start), text.IndexOf(end), "", null);
        }

        foreach (var stretch in Stretch.Of(text.ChangesSince(older.Text), older.Text.Length))
        {
            if (stretch.Shift is not { } shift) comparison.AddInserted(stretch.Start, stretch.End);
            else foreach (var (start, end, _) in touched.In("", stretch.Start, stretch.End)) comparison.AddKept(older, start, end, shift);
        }

        return comparison._formats;
    }

    private void AddInserted(int start, int end)
    {
        foreach (var segment in newer.SegmentsIn(start, end)) Add(segment.Start, segment.End, default, segment.Winners);
    }

    private void AddKept(Layout older, int start, int end, int shift)
    {
        using var olds = older.SegmentsIn(start + shift, end + shift).GetEnumerator();
        olds.MoveNext();
        foreach (var segment in newer.SegmentsIn(start, end))
        {
            while (start < segment.End)
            {
                if (olds.Current.End - shift == start) olds.MoveNext();
                var stop = Math.Min(segment.End, olds.Current.End - shift);
                Add(start, stop, olds.Current.Winners, segment.Winners);
                start = stop;
            }
        }
    }

    private void Add(int start, int end, Winners old, Winners winners)
    {
        foreach (var (key, mark) in winners)
        {
            if (mark.Style!.Value != old.ValueOf(key)) Add(start, end, key, mark.Style.Value);
        }

        foreach (var (key, mark) in old)
        {
            if (mark.Style!.Value is not null && !winners.TryGetValue(key, out _)) Add(start, end, key, null);
        }
    }

    private void Add(int start, int end, string key, string? value)
    {
        if (key == FormatKeys.Block)
        {
            foreach (var newline in newer.Text.NewlinesIn(start, end)) _formats.Add(new TextFormat(newline, 1, key, value));
            return;
        }

        var length = Math.Min(end, newer.Text.Length) - start;
        if (length == 0) return;
        if (_last.TryGetValue(key, out var at) && _formats[at] is var last && last.Index + last.Length == start && last.Value == value)
        {
            _formats[at] = last with { Length = last.Length + length };
            return;
        }

        _last[key] = _formats.Count;
        _formats.Add(new TextFormat(start, length, key, value));
    }
}

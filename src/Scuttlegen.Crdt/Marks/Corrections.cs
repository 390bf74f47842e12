using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt.Marks;

/// <summary>Finds the marks that give inserted characters their formats, where their place would give them others.</summary>
internal static class Corrections
{
    /// <param name="edit">The insertion.</param>
    /// <param name="given">The values that its place gives.</param>
    /// <param name="wanted">The formats. Known keys that it does not name are removed.</param>
    /// <param name="index">Where the inserted text begins in <paramref name="wanted"/>.</param>
    public static PreparedMark[] For(ReplicatedText.Edit edit, Winners given, Painting wanted, int index)
    {
        if (given.IsEmpty && wanted.IsEmpty) return [];
        var (text, marks) = (edit.Text, new List<PreparedMark>());
        foreach (var key in wanted.Keys) Correct(key);
        foreach (var (key, _) in given)
        {
            if (!wanted.Has(key)) Correct(key);
        }

        return [.. marks];

        void Correct(string key)
        {
            var (has, done) = (given.ValueOf(key), 0);
            var otherwise = FormatKeys.IsKnown(key) ? null : has;
            foreach (var (start, end, value) in wanted.In(key, index, index + text.Length))
            {
                if (otherwise != has) Add(done, start - index, key, otherwise);
                if (value != has) Add(start - index, end - index, key, value);
                done = end - index;
            }

            if (otherwise != has) Add(done, text.Length, key, otherwise);
        }

        void Add(int start, int end, string key, string? value)
        {
            if (key != FormatKeys.Block)
            {
                if (start < end) marks.Add(new PreparedMark(ExtentOf(start, end, FormatKeys.Grows(key, value)), new Style(key, value)));
                return;
            }

            for (var at = text.IndexOf('\n', start, end - start); at >= 0; at = text.IndexOf('\n', at + 1, end - at - 1))
                marks.Add(new PreparedMark(ExtentOf(at, at + 1, grows: false), new Style(key, value)));
        }

        Extent ExtentOf(int start, int end, bool grows) => new(
            TextAnchor.OfNew(AnchorKind.BeforeNew, OffsetOf(start)),
            !grows ? TextAnchor.OfNew(AnchorKind.AfterNew, OffsetOf(end) - 1)
            : end < text.Length ? TextAnchor.OfNew(AnchorKind.BeforeNew, OffsetOf(end))
            : TextAnchor.Before(edit.Insertion.Right));

        uint OffsetOf(int at) => at < text.Length && char.IsLowSurrogate(text[at])
            ? throw new ArgumentException("A format begins or ends between the two surrogates of one character.")
            : (uint)TextSlice.CountOf(text.AsSpan(0, at));
    }
}

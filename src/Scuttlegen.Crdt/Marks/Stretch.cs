namespace Scuttlegen.Crdt.Marks;

/// <summary>A range of a changed text that was inserted, or kept, as a whole. It is not empty.</summary>
/// <param name="Start">Where it begins in the text after the changes.</param>
/// <param name="End">Where it ends there.</param>
/// <param name="Shift">What to add to get an index in the text before; <see langword="null"/> for inserted text.</param>
internal readonly record struct Stretch(int Start, int End, int? Shift)
{
    /// <summary>Cuts the text after the changes into stretches. The last one holds the last line's newline.</summary>
    public static List<Stretch> Of(IReadOnlyList<TextChange> changes, int oldLength)
    {
        var (stretches, start, oldStart) = (new List<Stretch>(), 0, 0);
        for (var i = 0; i < changes.Count; i++)
        {
            var (index, deleted, text) = changes[i];
            Add(index - oldStart, oldStart - start);
            Add(text.Length, null);
            oldStart = index + deleted;
        }

        Add(oldLength + 1 - oldStart, oldStart - start);
        return stretches;

        void Add(int length, int? shift)
        {
            if (length > 0) stretches.Add(new Stretch(start, start += length, shift));
        }
    }
}

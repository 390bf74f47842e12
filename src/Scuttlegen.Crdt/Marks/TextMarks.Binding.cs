using System.Collections.Immutable;
using Scuttlegen.Crdt.Marks;

namespace Scuttlegen.Crdt;

/// <content>Connects marks with editors and renderers, which know only positions.</content>
public sealed partial class TextMarks
{
    /// <summary>Cuts a text into runs of equal formats. Unformatted runs are among them, so all together are the text.</summary>
    /// <remarks>If the last line has a <c>block</c>, a last span without text holds it.</remarks>
    /// <param name="text">The text that the marks belong to.</param>
    /// <exception cref="ArgumentNullException"><paramref name="text"/> is <see langword="null"/>.</exception>
    public IReadOnlyList<FormattedSpan> Spans(ReplicatedText text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var formats = FormatComparison.All(LayoutOn(text));
        var changes = formats.Select(static format => (At: format.Index + format.Length, format.Key, Value: (string?)null))
            .Concat(formats.Select(static format => (At: format.Index, format.Key, format.Value)))
            .OrderBy(static change => change.At).GroupBy(static change => change.At);
        var (spans, plain, start) = (new List<FormattedSpan>(), text.ToString(), 0);
        var current = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
        foreach (var group in changes)
        {
            AddUpTo(group.Key);
            foreach (var (_, key, value) in group) current = value is null ? current.Remove(key) : current.SetItem(key, value);
        }

        AddUpTo(plain.Length);
        return spans;

        void AddUpTo(int end)
        {
            if (end > start) spans.Add(new FormattedSpan(start, plain[start..Math.Min(end, plain.Length)], current));
            start = end;
        }
    }

    /// <summary>
    /// Returns the formats that an editor must change to show this value. The editor first applies
    /// <c>text.ChangesSince(olderText)</c>, with inserted characters unformatted, and then these formats.
    /// </summary>
    /// <remarks>It is right for any two pairs, also if marks or characters have vanished. Empty older values give all formats.</remarks>
    /// <param name="text">The text that this value belongs to.</param>
    /// <param name="olderMarks">The marks that the editor shows.</param>
    /// <param name="olderText">The text that the editor shows.</param>
    /// <returns>
    /// Only what differs, in positions of <paramref name="text"/>. The formats of one key ascend, and do not overlap. Each <c>block</c> is
    /// on one newline.
    /// </returns>
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    public IReadOnlyList<TextFormat> FormatsSince(ReplicatedText text, TextMarks olderMarks, ReplicatedText olderText)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(olderMarks);
        ArgumentNullException.ThrowIfNull(olderText);
        if (_marks.IsEmpty && olderMarks._marks.IsEmpty) return [];
        if (olderMarks._marks.IsEmpty) return FormatComparison.All(LayoutOn(text));
        var older = olderMarks.On(olderText);
        var added = older.AddedIn(_marks, text);
        var newer = added is null ? On(text) : _layouts!.Find(_marks, text) ?? _layouts.Add(older.With(_marks, text, added));
        return FormatComparison.Between(older.Layout, newer.Layout, added);
    }

    /// <summary>
    /// Prepares the edits for what an editor has done to a text and its formats. Dispatch each pair in an action of its own, in order.
    /// </summary>
    /// <remarks>
    /// Of the known keys, inserted characters get exactly those that <paramref name="formats"/> gives them. Marks are added only where
    /// their place would give them others. An unknown key that their place gives them stays. The text edits have the guarantees of
    /// <see cref="ReplicatedText.PrepareEdits"/>.
    /// </remarks>
    /// <param name="text">The text before the changes.</param>
    /// <param name="changes">The changes, in positions of <paramref name="text"/>.</param>
    /// <param name="formats">The formats, in positions of the text after the changes. Where two overlap, the later one counts.</param>
    /// <returns>The pairs. A text edit may be empty, and takes at most 16 KiB. An edit of marks takes at most 8 KiB.</returns>
    /// <exception cref="ArgumentNullException">An argument, the text of a change, or a key is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">
    /// A change or a format is outside its text, or a change begins before the previous one ends.
    /// </exception>
    /// <exception cref="ArgumentException">
    /// A range begins or ends inside a surrogate pair, a string has a lone surrogate, or the marks for one character exceed 8 KiB.
    /// </exception>
    public IReadOnlyList<(ReplicatedText.Edit Edit, Edit? Marks)> PrepareEdits(
        ReplicatedText text, IEnumerable<TextChange> changes, IEnumerable<TextFormat> formats)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(changes);
        ArgumentNullException.ThrowIfNull(formats);
        TextChange[] all = [.. changes];
        var edits = text.PrepareEdits(all);
        var stretches = Stretch.Of(all, text.Length);
        var wanted = Paint(formats, stretches[^1].End);
        var packer = new FormatPacker(text, () => LayoutOn(text));
        foreach (var key in wanted.Keys) FormatKept(packer, wanted, key, stretches);

        // The edits insert the texts of the changes in their order, and none inserts for two changes.
        var (next, index, end) = (0, 0, 0);
        foreach (var edit in edits)
        {
            for (; edit.Text.Length > 0 && index == end; next++)
            {
                if (stretches[next].Shift is null) (index, end, _) = stretches[next];
            }

            packer.Add(edit, wanted, index);
            index += edit.Text.Length;
        }

        return packer.Finish();
    }

    private static Painting Paint(IEnumerable<TextFormat> formats, int limit)
    {
        var painting = new Painting();
        foreach (var (index, length, key, value) in formats)
        {
            ArgumentNullException.ThrowIfNull(key, nameof(formats));
            ArgumentOutOfRangeException.ThrowIfNegative(index, nameof(formats));
            ArgumentOutOfRangeException.ThrowIfNegative(length, nameof(formats));
            ArgumentOutOfRangeException.ThrowIfGreaterThan(length, limit - index, nameof(formats));
            ReplicatedText.RequireWholeCharacters(key);
            ReplicatedText.RequireWholeCharacters(value ?? "");
            painting.Paint(index, index + length, key, value);
        }

        return painting;
    }

    /// <summary>Formats the characters that the changes keep. A format that spans changes is still one mark.</summary>
    private static void FormatKept(FormatPacker packer, Painting wanted, string key, List<Stretch> stretches)
    {
        var first = 0;
        foreach (var (start, end, value) in wanted.In(key, 0, int.MaxValue))
        {
            while (stretches[first].End <= start) first++;
            var (from, to) = (-1, -1);
            for (var at = first; at < stretches.Count && stretches[at].Start < end; at++)
            {
                if (stretches[at].Shift is not { } shift) continue;
                if (from < 0) from = Math.Max(start, stretches[at].Start) + shift;
                to = Math.Min(end, stretches[at].End) + shift;
            }

            if (from >= 0) packer.Format(from, to, key, value);
        }
    }
}

using System.Collections.Immutable;
using System.Text;
using Formats = System.Collections.Immutable.ImmutableSortedDictionary<string, string>;

namespace Scuttlegen.Crdt.Tests;

/// <summary>What an editor holds: each code unit with its formats, and the last line's newline.</summary>
internal sealed class EditorModel
{
    public static readonly Formats None = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    public List<(char Unit, Formats Formats)> Cells { get; } = [('\n', None)];

    public static EditorModel Of(TextMarks marks, ReplicatedText text)
    {
        var (model, spans) = (new EditorModel(), marks.Spans(text));
        foreach (var (index, part, formats) in spans)
        {
            Assert.Equal(model.Cells.Count - 1, index);
            var own = None.AddRange(formats);
            if (part.Length == 0) model.Cells[^1] = ('\n', own);
            else model.Cells.InsertRange(index, part.Select(unit => (unit, own)));
        }

        Assert.DoesNotContain(spans.Zip(spans.Skip(1)), static pair =>
            pair.First.Formats.SequenceEqual(pair.Second.Formats) && !pair.First.Formats.ContainsKey("block"));
        return model;
    }

    /// <param name="changes">The changes. Inserted characters are unformatted.</param>
    /// <param name="formats">The formats, after the changes.</param>
    /// <param name="mustDiffer">Whether to assert that each format changes each of its characters.</param>
    public void Apply(IEnumerable<TextChange> changes, IEnumerable<TextFormat> formats, bool mustDiffer = false)
    {
        foreach (var (index, deleted, text) in changes.Reverse())
        {
            Cells.RemoveRange(index, deleted);
            Cells.InsertRange(index, text.Select(static unit => (unit, None)));
        }

        foreach (var (index, length, key, value) in formats)
        {
            for (var at = index; at < index + length; at++)
            {
                var (unit, held) = Cells[at];
                var counts = key == "block" ? unit == '\n' : at < Cells.Count - 1;
                Assert.False(mustDiffer && (!counts || held.GetValueOrDefault(key) == value));
                if (counts) Cells[at] = (unit, value is null ? held.Remove(key) : held.SetItem(key, value));
            }
        }
    }

    public override string ToString()
    {
        var (text, last) = (new StringBuilder(), None);
        foreach (var (unit, formats) in Cells)
        {
            if (formats != last && !formats.SequenceEqual(last)) text.Append('{').AppendJoin(' ', last = formats).Append('}');
            text.Append(unit);
        }

        return text.ToString();
    }
}

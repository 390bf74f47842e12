using System.Text;
using Scuttlegen.Wire;

namespace Scuttlegen.Inspector;

/// <summary>
/// An edit of a replicated text or list, read from its released bytes. This package does not refer to the CRDTs, and their JSON shows only
/// what an edit inserts.
/// </summary>
/// <param name="Deleted">The runs of characters or items that it deletes.</param>
/// <param name="Text">The text that it inserts; <see langword="null"/> for a list.</param>
/// <param name="IsMove">Whether it moves an item.</param>
internal sealed record SequenceEdit(List<(ulong Sequence, uint N, uint Count)> Deleted, string? Text, bool IsMove)
{
    public const string TextEdit = "Scuttlegen.Crdt.ReplicatedText.Edit", ShortTextEdit = "Scuttlegen.Crdt.ReplicatedText.ShortEdit";

    public long DeletedCount => Deleted.Sum(static run => (long)run.Count);

    /// <summary>Reads a value; <see langword="null"/> if it is no such edit.</summary>
    public static SequenceEdit? TryRead(Value value)
    {
        var (type, bytes) = value.GetCodec();
        var isText = type is TextEdit or ShortTextEdit;
        var isList = type.StartsWith("Scuttlegen.Crdt.ReplicatedList<", StringComparison.Ordinal)
            && type.EndsWith(">.Edit", StringComparison.Ordinal);
        if (!(isText || isList) || value.Form == ValueForm.Null) return null;

        // An edit begins with its sources, and a short one with two lists of them.
        var reader = new CborReader(bytes.Span);
        reader.ReadArrayHeader();
        for (var lists = type == ShortTextEdit ? 2 : 1; lists > 0; lists--) reader.SkipValue();
        var deleted = new List<(ulong, uint, uint)>();
        for (var runs = reader.ReadArrayHeader() / 4; runs > 0; runs--)
        {
            reader.SkipValue();
            deleted.Add((reader.ReadUInt64(), reader.ReadUInt32(), reader.ReadUInt32()));
        }

        return isText ? new(deleted, reader.ReadString(), IsMove: false) : new(deleted, Text: null, reader.TryReadNull());
    }

    /// <summary>Says what consecutive key strokes do together. A letter that is typed and deleted again is left out.</summary>
    public static string Describe(IEnumerable<(ulong Sequence, SequenceEdit Edit)> strokes)
    {
        var (typed, deleted) = (new List<(ulong Sequence, string Text)>(), 0L);
        foreach (var (sequence, edit) in strokes)
        {
            deleted += edit.DeletedCount;
            foreach (var run in edit.Deleted.Where(static run => run.N == 0))
                deleted -= typed.RemoveAll(key => key.Sequence - run.Sequence < run.Count && IsOneLetter(key.Text));
            typed.Add((sequence, edit.Text!));
        }

        return Describe(string.Concat(typed.Select(static key => key.Text)), deleted);

        static bool IsOneLetter(string text) => text.Length > 0 && Rune.GetRuneAt(text, 0).Utf16SequenceLength == text.Length;
    }

    public static string Describe(string inserted, long deleted) => (inserted.Length, deleted) switch
    {
        (0, 0) => "no change",
        (0, _) => $"deletes {Count(deleted, "character")}",
        (_, 0) => $"inserts “{inserted}”",
        _ => $"replaces {Count(deleted, "character")} with “{inserted}”",
    };

    public static string Count(long count, string thing) => $"{Scalar.Print(count)} {thing}{(count == 1 ? "" : "s")}";
}

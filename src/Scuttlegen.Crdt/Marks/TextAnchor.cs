using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt.Marks;

/// <summary>The kinds of anchors. The numbers are written, so they can never change.</summary>
internal enum AnchorKind : byte
{
    Start = 0,

    /// <summary>Behind all characters, and before the last line's newline.</summary>
    End = 1,

    /// <summary>Behind the last line's newline.</summary>
    AfterEnd = 2,

    /// <summary>Only in edits: before a character that the same action inserts.</summary>
    BeforeNew = 3,
    AfterNew = 4,
    Before = 5,
    After = 6,
}

/// <summary>The place directly before or after a character, or an end of the text. No insertion comes between the two.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="Id">The character. Of a new one, only <see cref="Id.N"/> is set: its offset among the inserted characters.</param>
internal readonly record struct TextAnchor(AnchorKind Kind, Id Id = default) : IComparable<TextAnchor>
{
    public bool IsNew => Kind is AnchorKind.BeforeNew or AnchorKind.AfterNew;

    public static TextAnchor Before(Id id) => new(id.IsNone ? AnchorKind.End : AnchorKind.Before, id);

    public static TextAnchor After(Id id) => new(id.IsNone ? AnchorKind.Start : AnchorKind.After, id);

    public static TextAnchor OfNew(AnchorKind kind, uint offset) => new(kind, new Id(null, 0, offset));

    /// <summary>The order of the bytes: the ends, then by dot and side. It says nothing of the order in a text.</summary>
    public int CompareTo(TextAnchor other)
    {
        var order = Id.IsNone || other.Id.IsNone ? 0 : Id.CompareTo(other.Id);
        return order != 0 ? order : (int)Kind - (int)other.Kind;
    }
}

namespace Scuttlegen.Undo;

/// <summary>
/// A link in the list of the notes that inverses leave. Links point forwards in time, and each recorded update holds the link that was the
/// last one then. So a note is collected once no older update is left.
/// </summary>
internal sealed class NoteChain
{
    private (object Note, NoteChain Link)? _next;

    /// <summary>Whether the note before this link belongs to an inverse that was rejected.</summary>
    public bool IsVoid { get; set; }

    /// <summary>The later links, each with the note before it.</summary>
    public IEnumerable<(object Note, NoteChain Link)> Following()
    {
        for (var link = this; link._next is { } next; link = next.Link) yield return next;
    }

    /// <summary>Appends a note to this link, which must be the last one. Returns the new last link.</summary>
    public NoteChain Append(object note) => (_next = (note, new NoteChain())).Value.Link;
}

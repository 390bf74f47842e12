using Scuttlegen.Crdt;

namespace Scuttlegen.Editors;

/// <summary>A text in a store, as a <see cref="TextExchange"/> uses it.</summary>
internal interface ISharedText
{
    /// <summary>Returns the text as it is now. It is <see langword="null"/> if the state no longer has it.</summary>
    (Document? Document, bool IsReadOnly) Read();

    /// <summary>Dispatches an edit, unless it would have no effect.</summary>
    /// <param name="edit">The edit.</param>
    /// <param name="continues">Whether it belongs to the same change as the previous edit, and so to the same step of undo.</param>
    /// <param name="dot">The dot of the first inserted character.</param>
    /// <param name="stamp">The stamp of the update.</param>
    /// <returns>Why the edit was not dispatched.</returns>
    UnappliedCause? TryDispatch(DocumentEdit edit, bool continues, out Dot dot, out Stamp stamp);

    /// <summary>Reports an edit that was not dispatched.</summary>
    void Refuse(ReplicatedText.Edit edit, UnappliedCause cause);

    void Run(Command command);

    /// <summary>Shows the user's selection to others.</summary>
    void Select(ReplicatedText text, Selection? selection);

    /// <summary>Finds the selections of others.</summary>
    IReadOnlyList<Caret> FindCarets(ReplicatedText text);
}

using System.Collections;
using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Scuttlegen.Undo;

/// <summary>
/// What an inverse knows about the action that it reverses. Use it only during the call of the inverse. The package
/// <c>Scuttlegen.Crdt</c> adds <c>Dot</c>, and <c>Invert</c> for texts, lists, trees, sets and maps.
/// </summary>
/// <typeparam name="TState">The root state.</typeparam>
public sealed class UndoStep<TState>
{
    private readonly RecordedAction<TState> _action;

    internal UndoStep(RecordedUpdate<TState> update, int part, TState now, StepNotes notes)
    {
        _action = update.Actions[part];
        NoteLog = (notes.All, notes.IndexAfter(update.Notes));
        (Stamp, Sequence, Part, Now) = (update.Stamp, update.Sequence, part, now);
    }

    /// <summary>The state directly before the action, as this peer showed it then.</summary>
    public TState Before => _action.Before;

    /// <summary>The state directly after the action, as this peer showed it then.</summary>
    public TState After => _action.After;

    /// <summary>The state to which the inverse will be applied. The later actions of the same step are undone in it.</summary>
    public TState Now { get; }

    /// <summary>The stamp of the action's update.</summary>
    public Stamp Stamp { get; }

    /// <summary>The <see cref="ReplayContext.Sequence"/> of the action.</summary>
    public ulong Sequence { get; }

    /// <summary>The <see cref="ReplayContext.Part"/> of the action.</summary>
    public int Part { get; }

    /// <summary>For the inverses of CRDTs. The sequence and part that the inverse will get. It has the source of the action.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public (ulong Sequence, int Part) Inverse { get; internal init; }

    /// <summary>For the inverses of CRDTs. The notes of the inverses that were dispatched since the action, the oldest first.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public IEnumerable<object> Notes => NoteLog.All.Skip(NoteLog.First);

    /// <summary>
    /// For the inverses of CRDTs. A list that holds the <see cref="Notes"/> from an index on. All inverses of one undo get the same list,
    /// which only grows.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public (IReadOnlyList<object> All, int First) NoteLog { get; }

    internal List<object> NewNotes { get; } = [];

    internal bool IsUnfinished { get; private set; }

    internal string? Loss { get; private set; }

    /// <summary>Gets the value that the action has replaced, unless the value has changed again since.</summary>
    /// <remarks>
    /// Values are compared with <see cref="object.Equals(object)"/>, and arrays item by item. Select the value of a register, not the
    /// register: an undo writes the earlier value with a new stamp.
    /// </remarks>
    /// <param name="select">
    /// Reads the value from a state. If it throws a <see cref="KeyNotFoundException"/>, there is nothing to restore. To restore the absence
    /// of a value, return <see langword="null"/> for it.
    /// </param>
    /// <param name="earlier">The value before the action.</param>
    /// <returns>Whether the action has changed the value, and the value is still the one that it left.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="select"/> is <see langword="null"/>.</exception>
    public bool TryRestore<T>(Func<TState, T> select, [MaybeNullWhen(false)] out T earlier)
    {
        ArgumentNullException.ThrowIfNull(select);
        try
        {
            var (comparer, after) = (StructuralComparisons.StructuralEqualityComparer, select(After));
            earlier = select(Before);
            return !comparer.Equals(earlier, after) && comparer.Equals(after, select(Now));
        }
        catch (KeyNotFoundException)
        {
            earlier = default;
            return false;
        }
    }

    /// <summary>For the inverses of CRDTs. Adds a note to the <see cref="Notes"/> of older actions, if the inverse is dispatched.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="note"/> is <see langword="null"/>.</exception>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void AddNote(object note)
    {
        ArgumentNullException.ThrowIfNull(note);
        NewNotes.Add(note);
    }

    /// <summary>For the inverses of CRDTs. Says that the inverse reverses only a part of the action, so the stack calls it again.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void CallAgain() => IsUnfinished = true;

    /// <summary>
    /// For the inverses of CRDTs. Says that the inverse would remove the work of others. The stack then
    /// refuses it, and returns <paramref name="detail"/> in the cause.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="detail"/> is <see langword="null"/>.</exception>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void ReportLoss(string detail) => Loss = detail ?? throw new ArgumentNullException(nameof(detail));
}

using Scuttlegen.Crdt;
using Scuttlegen.Undo;

namespace Scuttlegen.Editors;

/// <summary>What an application says about the text of an editor. See the parameters of <see cref="SharedEditor{TState}"/>.</summary>
internal sealed record TextBinding<TState>(
    Func<TState, ReplicatedText?> Text, Func<TState, TextMarks?> Marks, Func<ReplicatedText.Edit, TextMarks.Edit?, IGossipAction> Action)
{
    /// <summary>Binds a plain text.</summary>
    public TextBinding(Func<TState, ReplicatedText?> text, Func<ReplicatedText.Edit, IGossipAction> action)
        : this(text, static _ => null, (edit, _) => action(edit))
    {
    }

    public UndoStack<TState>? Undo { get; init; }

    public Func<TState, bool>? ReadOnly { get; init; }

    public Func<PeerId, string?>? NameOf { get; init; }

    public Func<PeerId, int>? HueOf { get; init; }

    public Action<ReplicatedText.Edit, UnappliedCause>? Refused { get; init; }
}

/// <summary>Reads a text from a store, and dispatches its edits.</summary>
/// <param name="store">The store.</param>
/// <param name="carets">The carets in that store.</param>
internal sealed class StoreText<TState>(Store<TState> store, SharedCarets carets) : ISharedText
{
    private const int SearchedUpdates = 1024;

    // Typing without a longer pause is one step of undo.
    private static readonly TimeSpan TypingPause = TimeSpan.FromMilliseconds(500);

    public required TextBinding<TState> Binding { get; set; }

    public (Document? Document, bool IsReadOnly) Read()
    {
        var state = store.State;
        return Binding.Text(state) is { } text
            ? (new Document(text, Binding.Marks(state)), Binding.ReadOnly?.Invoke(state) == true)
            : (null, true);
    }

    public UnappliedCause? TryDispatch(DocumentEdit edit, bool continues, out Dot dot, out Stamp stamp)
    {
        IGossipAction[] action = [Binding.Action(edit.Text, edit.Marks)];
        var (given, refusal) = Binding.Undo?.Write(_ => action, continues ? TimeSpan.MaxValue : TypingPause, mustTakeEffect: true)
            ?? store.Driver.Write(ActionGroup.KindIndex, store.Driver.JoinSynchronous(action), mustTakeEffect: true);
        (dot, stamp) = (default, given);
        if (refusal is not null) return refusal;

        // The update is nearly always the last. If it is not found, as when it has just moved to a new source, any dot that is not in use
        // will do: the next patch replaces these characters by equal ones.
        var update = store.History.Backwards().Take(SearchedUpdates).FirstOrDefault(update => update.Stamp == given);
        dot = update.Stamp == stamp ? new Dot(stamp.Source, update.Sequence, 0) : new Dot(stamp.Source, ulong.MaxValue - stamp.Time, 0);
        return null;
    }

    public void Refuse(ReplicatedText.Edit edit, UnappliedCause cause) => Binding.Refused?.Invoke(edit, cause);

    // If a guard refuses, the text stays as it is, which the user sees.
    public void Run(Command command) => _ = command == Command.Undo ? Binding.Undo?.Undo() : Binding.Undo?.Redo();

    public void Select(ReplicatedText text, Selection? selection) => carets.Select(text, selection);

    public IReadOnlyList<Caret> FindCarets(ReplicatedText text) => carets.Find(text, Binding.NameOf, Binding.HueOf);
}

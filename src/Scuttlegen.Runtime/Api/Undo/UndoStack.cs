using Scuttlegen.Sync;

namespace Scuttlegen.Undo;

/// <summary>
/// Undo and redo for one user in one window. An undo dispatches an ordinary action, the inverse of an earlier one, so guards judge it and
/// other peers apply it like any action. It reverses only what was dispatched through this stack, and keeps the work of others.
/// </summary>
/// <remarks>
/// The stack keeps the last 100 steps, in memory. It forgets all of them when the store's <see cref="Store{TState}.Source"/> changes. Every
/// member may be called from any thread, but not from a reducer, a guard or an inverse.
/// </remarks>
/// <typeparam name="TState">The root state.</typeparam>
public sealed partial class UndoStack<TState>
{
    private const int MaxSteps = 100;

    // One object for each pair of CanUndo and CanRedo, because subscribers are called when the object changes.
    private static readonly object[] Abilities = [0, 1, 2, 3];

    private readonly Store<TState> _store;
    private readonly StoreDriver<TState> _driver;
    private readonly Replica<TState> _replica;
    private readonly Rejections<TState> _rejections;
    private readonly StateSubscribers<int> _subscribers;

    // Keeps the updates of one call together. It is taken before the store's lock. Reading CanUndo does not need it.
    private readonly Lock _calls = new();
    private readonly Inverses<TState> _inverses;
    private NoteChain _notes = new();
    private int _openScopes;

    // How many updates this peer had written when the stack was created. Null after the stack's first dispatch, or after its warning.
    private ulong? _unusedSince;

    // The step that the next action may join, and the reasons why it may.
    private Step? _latest;
    private bool _isLatestInScope;
    private long? _latestJoinableSince;

    // Changing these lists or their steps needs both locks.
    private readonly List<Step> _undo = [], _redo = [];

    /// <summary>Creates an empty stack, which knows only the inverses of the edits of tables. It need not be disposed.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="store"/> is <see langword="null"/>.</exception>
    public UndoStack(Store<TState> store)
    {
        ArgumentNullException.ThrowIfNull(store);
        (_store, _driver) = (store, store.Driver);
        _inverses = new Inverses<TState>(_driver.Table);

        // The sync status remembers which updates were rejected, also after a cut has removed them from the history.
        store.StoreSync.Activate();
        (_replica, _rejections) =
            _driver.Access.Read(static replica => (replica, replica.Context.Modules.OfType<SyncTracker<TState>>().Single().Rejections));
        _unusedSince = _driver.Access.Read(static replica => replica.WrittenCount);
        _subscribers = new StateSubscribers<int>(
            () => Abilities[_driver.Access.Read(_ => (HasStep(_undo) ? 1 : 0) + (HasStep(_redo) ? 2 : 0))],
            new Subscriptions<int>(exception => _driver.Raise(new SubscriberThrew(exception)), Notifier<TState>.MarkAsOnLoop));
    }

    /// <summary>Whether there is a step to undo. A guard may still refuse the undo, and others may have left nothing to reverse.</summary>
    public bool CanUndo => _driver.Access.Read(_ => HasStep(_undo));

    /// <summary>Whether there is a step to redo.</summary>
    public bool CanRedo => _driver.Access.Read(_ => HasStep(_redo));

    /// <summary>Declares the inverse of a kind of action. Redo inverts the inverse, so declare one for its kind too.</summary>
    /// <param name="inverse">
    /// Returns the action that reverses the given one now, or <see langword="null"/> if nothing is left to undo. It runs only on this
    /// device, with the store's lock. It need not be pure, but must not call the store or the stack.
    /// </param>
    /// <returns>This stack.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="inverse"/> is <see langword="null"/>.</exception>
    /// <exception cref="InvalidOperationException">The kind has an inverse already.</exception>
    public UndoStack<TState> For<TAction>(Func<TAction, UndoStep<TState>, IGossipAction?> inverse)
        where TAction : IGossipAction
    {
        ArgumentNullException.ThrowIfNull(inverse);
        lock (_calls)
        {
            return _inverses.TryAdd(typeof(TAction), (action, step) => inverse((TAction)action, step))
                ? this
                : throw new InvalidOperationException($"The action '{typeof(TAction).Name}' has an inverse already.");
        }
    }

#pragma warning disable RS0026 // The compiler never confuses an action, a list and a function.
    /// <summary>
    /// Dispatches an action as a step that can be undone, and forgets the steps to redo. An action that a guard refuses is logged as usual,
    /// and becomes a step only if the authority accepts it.
    /// </summary>
    /// <param name="action">The action.</param>
    /// <param name="joinWithin">
    /// Adds the action to the latest step, if that got its last action at most this long ago, and also with <c>joinWithin</c>. Use it for
    /// typing. The time is that of <see cref="StoreOptions.TimeProvider"/>.
    /// </param>
    /// <returns>The stamp of the update.</returns>
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="joinWithin"/> is negative.</exception>
    /// <exception cref="InvalidOperationException">An action has no inverse. Nothing was logged.</exception>
    /// <exception cref="ActionRefusedException">The store does not log the action, or it must be signed asynchronously.</exception>
    /// <exception cref="StoreBusyException">Too many bytes still wait to be stored.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public Stamp Dispatch(IGossipAction action, TimeSpan joinWithin = default) => Dispatch(_ => [action], joinWithin);

    /// <summary>Makes an action from the current state, and dispatches it as a step that can be undone.</summary>
    /// <param name="prepare">Returns the action.</param>
    /// <param name="joinWithin">As for <see cref="Dispatch(IGossipAction, TimeSpan)"/>.</param>
    /// <inheritdoc cref="Dispatch(IGossipAction, TimeSpan)" path="/returns|/exception"/>
    public Stamp Dispatch(Func<TState, IGossipAction> prepare, TimeSpan joinWithin = default)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        return Dispatch(state => [prepare(state)], joinWithin);
    }

    /// <summary>Dispatches several actions as one update. Their inverses also form one update, as far as they fit into one.</summary>
    /// <param name="actions">The actions; at least one.</param>
    /// <param name="joinWithin">As for <see cref="Dispatch(IGossipAction, TimeSpan)"/>.</param>
    /// <inheritdoc cref="Dispatch(IGossipAction, TimeSpan)" path="/returns|/exception"/>
    public Stamp Dispatch(IEnumerable<IGossipAction> actions, TimeSpan joinWithin = default) => Dispatch(_ => actions, joinWithin);

    /// <summary>Makes several actions from the current state, and dispatches them as one update that can be undone.</summary>
    /// <param name="prepare">Returns the actions; at least one.</param>
    /// <param name="joinWithin">As for <see cref="Dispatch(IGossipAction, TimeSpan)"/>.</param>
    /// <inheritdoc cref="Dispatch(IGossipAction, TimeSpan)" path="/returns|/exception"/>
    public Stamp Dispatch(Func<TState, IEnumerable<IGossipAction>> prepare, TimeSpan joinWithin = default) =>
        Write(prepare, joinWithin, _driver.JudgesAlone(ActionGroup.KindIndex)).StampOrThrow();

    /// <summary>Dispatches an action as a step that can be undone, only if it takes effect now.</summary>
    /// <returns>Why nothing was dispatched, such as a guard; <see langword="null"/> if the update has taken effect.</returns>
    /// <inheritdoc cref="Dispatch(IGossipAction, TimeSpan)" path="/param"/>
    public UnappliedCause? TryDispatch(IGossipAction action, TimeSpan joinWithin = default) => TryDispatch(_ => [action], joinWithin);

    /// <summary>Makes an action from the current state, and dispatches it as a step, only if it takes effect in that state.</summary>
    /// <inheritdoc cref="Dispatch(Func{TState, IGossipAction}, TimeSpan)" path="/param"/>
    /// <inheritdoc cref="TryDispatch(IGossipAction, TimeSpan)" path="/returns"/>
    public UnappliedCause? TryDispatch(Func<TState, IGossipAction> prepare, TimeSpan joinWithin = default)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        return TryDispatch(state => [prepare(state)], joinWithin);
    }

    /// <summary>Makes several actions from the current state, and dispatches them as one step, only if all take effect.</summary>
    /// <inheritdoc cref="Dispatch(Func{TState, IEnumerable{IGossipAction}}, TimeSpan)" path="/param"/>
    /// <inheritdoc cref="TryDispatch(IGossipAction, TimeSpan)" path="/returns"/>
    public UnappliedCause? TryDispatch(Func<TState, IEnumerable<IGossipAction>> prepare, TimeSpan joinWithin = default) =>
        _store.CauseOf(Write(prepare, joinWithin, mustTakeEffect: true));
#pragma warning restore RS0026

    internal WriteResult Write(Func<TState, IEnumerable<IGossipAction>> prepare, TimeSpan joinWithin, bool mustTakeEffect)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        ArgumentOutOfRangeException.ThrowIfLessThan(joinWithin, TimeSpan.Zero);
        return Call(() =>
            WriteAndRecord(state => RequireInverses(prepare(state)), mustTakeEffect, notes: [], update => Push(update, joinWithin)));
    }

    /// <summary>
    /// Lets all actions that are dispatched through this stack form one step, until the result is disposed. They remain separate updates,
    /// which others see at once. Calls may be nested.
    /// </summary>
    public IDisposable BeginStep()
    {
        lock (_calls) _openScopes++;
        return new Scope(() =>
        {
            lock (_calls) _isLatestInScope &= --_openScopes > 0;
        });
    }

    /// <summary>
    /// Calls <paramref name="subscriber"/> after <see cref="CanUndo"/> or <see cref="CanRedo"/> has changed, until the result is disposed.
    /// That includes changes because an update was rejected.
    /// </summary>
    /// <remarks>
    /// There is one call at a time. Calls are posted to the <see cref="SynchronizationContext"/> that is current now, if there is one. If
    /// the subscriber throws, the store raises <see cref="SubscriberThrew"/>.
    /// </remarks>
    /// <exception cref="ArgumentNullException"><paramref name="subscriber"/> is <see langword="null"/>.</exception>
    public IDisposable Subscribe(Action subscriber)
    {
        ArgumentNullException.ThrowIfNull(subscriber);
        _subscribers.SkipCurrentState();
        var own = _subscribers.Subscriptions.Add(_ => subscriber(), Delivery.Captured);
        var rejections = _store.StoreSync.Subscribe(_ => _subscribers.NotifyIfChanged());
        return new Scope(() =>
        {
            own.Dispose();
            rejections.Dispose();
        });
    }

    private T Call<T>(Func<T> call)
    {
        try
        {
            lock (_calls) return call();
        }
        finally
        {
            if (!_subscribers.Subscriptions.IsEmpty) _subscribers.NotifyIfChanged();
        }
    }

    /// <summary>Dispatches an update, and records it before any other update or any subscriber can follow.</summary>
    /// <param name="prepare">Returns the actions.</param>
    /// <param name="mustTakeEffect">Whether an update without effect is refused.</param>
    /// <param name="notes">The notes to keep if the update is dispatched. <paramref name="prepare"/> may fill the list.</param>
    /// <param name="record">Gets the update with the store's lock; <see langword="null"/> if it has no effect.</param>
    private WriteResult WriteAndRecord(
        Func<TState, ActionGroup> prepare, bool mustTakeEffect, List<object> notes, Action<RecordedUpdate<TState>?> record)
    {
        return _driver.Write(ActionGroup.KindIndex, Prepare, mustTakeEffect);

        ActionGroup Prepare(TState state)
        {
            var group = _driver.JoinSynchronous(prepare(state));
            var before = _replica.State;
            return new ActionGroup(group, group.Parts) { Logged = () => Record(before) };
        }

        void Record(TState before)
        {
            foreach (var note in notes) _notes = _notes.Append(note);
            record(RecordedUpdate<TState>.OfLast(_replica, before, _notes));
        }
    }

    private ActionGroup RequireInverses(IEnumerable<IGossipAction> actions)
    {
        var group = _inverses.Kinds.Join(actions);
        return group.FirstOrDefault(action => !_inverses.Has(action))?.GetType().Name is not { } name
            ? group
            : throw new InvalidOperationException(
                $"The action '{name}' has no inverse. Declare one with For<{name}>, or dispatch the action to the store itself.");
    }

    private void Push(RecordedUpdate<TState>? update, TimeSpan joinWithin)
    {
        _unusedSince = null;
        var (time, isJoinable) = (_driver.Options.TimeProvider, joinWithin > TimeSpan.Zero);
        var joins = _isLatestInScope || (isJoinable && _latestJoinableSince is { } since && time.GetElapsedTime(since) <= joinWithin);
        if (!joins || _latest is null) _latest = [];
        (_isLatestInScope, _latestJoinableSince) = (_openScopes > 0, isJoinable ? time.GetTimestamp() : null);
        if (update is null)
        {
            var refused = RecordedUpdate<TState>.OfRefused(_replica, _notes);
            AwaitVerdict(new Removal(_undo, _latest, refused, refused.Actions.Count, Actions: []));
            return;
        }

        if (_latest.Count == 0) Push(_undo, _latest);
        _latest.Add(update);
        FollowVerdicts();
        Discard(_redo);
    }

    private static void Push(List<Step> steps, Step step)
    {
        while (steps.Count >= MaxSteps) steps.RemoveAt(0);
        steps.Add(step);
    }

    private bool HasStep(List<Step> steps) =>
        steps.FindLastIndex(step => step.Exists(MayCount)) >= 0
        || _removals.Exists(gone => gone.Steps == steps && !gone.Step.IsDiscarded && WasWrong(gone) && MayCount(gone.Update));

    /// <summary>Whether an update still has its ids, and is not known to be rejected. Needs the store's lock.</summary>
    private bool MayCount(RecordedUpdate<TState> update) =>
        update.Stamp.Source == _replica.Self && !_rejections.Known.ContainsKey(update.Stamp);

    /// <summary>The updates that one undo reverses, in their order.</summary>
    private sealed class Step : List<RecordedUpdate<TState>>
    {
        /// <summary>Whether its list was cleared, so that it must not come back.</summary>
        public bool IsDiscarded { get; set; }
    }

    private sealed class Scope(Action end) : IDisposable
    {
        private Action? _end = end;

        public void Dispose() => Interlocked.Exchange(ref _end, null)?.Invoke();
    }
}

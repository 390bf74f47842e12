using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Scuttlegen;

/// <content>Dispatches actions. All methods make the same checks, and differ in how they wait, and how they tell of a refusal.</content>
public abstract partial class Store<TState>
{
    /// <summary>
    /// Dispatches several actions as one update. They take effect together, in this order and with nothing in between, or not at all.
    /// Updates that arrive late do not change this.
    /// </summary>
    /// <remarks>
    /// With an authority, the refusal of a guard or the exception of a reducer is only a prediction. So the update is stored, and the
    /// authority decides.
    /// </remarks>
    /// <param name="first">The first action.</param>
    /// <param name="second">The second action.</param>
    /// <param name="more">The other actions.</param>
    /// <returns>The stamp of the update.</returns>
    /// <exception cref="ArgumentNullException">An action is <see langword="null"/>.</exception>
    /// <exception cref="ActionRefusedException">
    /// An action would not take effect, does not belong to this store, or must be signed asynchronously. Nothing was stored.
    /// </exception>
    /// <exception cref="StoreBusyException">Too many bytes still wait to be stored.</exception>
    /// <exception cref="HistoryHaltedException">The history is halted.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public Stamp Dispatch(IGossipAction first, IGossipAction second, params ReadOnlySpan<IGossipAction> more) =>
        Dispatch([first, second, .. more]);

    /// <summary>
    /// Dispatches several actions as one update. A single action is dispatched as usual, so this method also takes an action whose type is
    /// known only at run time: <c>store.Dispatch([action])</c>.
    /// </summary>
    /// <param name="actions">The actions; at least one.</param>
    /// <exception cref="ArgumentException">There is no action.</exception>
    /// <inheritdoc cref="Dispatch(IGossipAction, IGossipAction, ReadOnlySpan{IGossipAction})" path="/remarks|/returns|/exception"/>
    public Stamp Dispatch(IEnumerable<IGossipAction> actions) => DispatchCore(ActionGroup.KindIndex, _driver.JoinSynchronous(actions));

    /// <summary>Makes several actions from the current state, and dispatches them as one update before any other is applied.</summary>
    /// <param name="prepare">Returns the actions; at least one.</param>
    /// <inheritdoc cref="Dispatch(IEnumerable{IGossipAction})" path="/remarks|/returns|/exception"/>
    public Stamp Dispatch(Func<TState, IEnumerable<IGossipAction>> prepare) => DispatchCore(ActionGroup.KindIndex, Joining(prepare));

    /// <summary>
    /// Dispatches an action only if it takes effect now. No other update comes between the check and the dispatch. A refused action is
    /// neither stored nor sent. The cause is a guard, a verifier or a validation attribute, but may also be a mistake: a missing or
    /// oversized value, or an exception of a reducer or signer. The store logs mistakes.
    /// </summary>
    /// <remarks>
    /// A late update of another peer can still overturn a success, unless an authority has confirmed the update. In ASP.NET Core, answer a
    /// refusal with <c>cause.ToProblem(store)</c>: the cause's message is for developers.
    /// </remarks>
    /// <param name="action">The action.</param>
    /// <returns>Why nothing was dispatched, such as a guard; <see langword="null"/> if the update has taken effect.</returns>
    /// <exception cref="ActionRefusedException">An action is not of this store, or must be signed asynchronously.</exception>
    /// <exception cref="StoreBusyException">Too many bytes still wait to be stored.</exception>
    /// <exception cref="HistoryHaltedException">The history is halted.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public UnappliedCause? TryDispatch(IGossipAction action) => TryDispatchCore(_driver.FindSynchronousKind(action), action);

    /// <summary>Dispatches several actions as one update, only if all of them take effect now.</summary>
    /// <param name="actions">The actions, in the order in which they are applied; at least one.</param>
    /// <inheritdoc cref="TryDispatch(IGossipAction)" path="/remarks|/returns|/exception"/>
    public UnappliedCause? TryDispatch(IEnumerable<IGossipAction> actions) =>
        TryDispatchCore(ActionGroup.KindIndex, _driver.JoinSynchronous(actions));

    /// <inheritdoc cref="TryDispatch(IEnumerable{IGossipAction})" path="/summary|/remarks|/returns|/exception"/>
    /// <inheritdoc cref="Dispatch(IGossipAction, IGossipAction, ReadOnlySpan{IGossipAction})" path="/param"/>
    public UnappliedCause? TryDispatch(IGossipAction first, IGossipAction second, params ReadOnlySpan<IGossipAction> more) =>
        TryDispatch([first, second, .. more]);

    /// <summary>Makes an action from the current state, and dispatches it only if it takes effect in that state.</summary>
    /// <param name="prepare">Returns the action.</param>
    /// <inheritdoc cref="TryDispatch(IGossipAction)" path="/remarks|/returns|/exception"/>
    public UnappliedCause? TryDispatch(Func<TState, IGossipAction> prepare) => TryDispatch(Listing(prepare));

    /// <summary>Makes several actions from the current state, and dispatches them as one update only if all take effect.</summary>
    /// <param name="prepare">Returns the actions; at least one.</param>
    /// <inheritdoc cref="TryDispatch(IGossipAction)" path="/remarks|/returns|/exception"/>
    public UnappliedCause? TryDispatch(Func<TState, IEnumerable<IGossipAction>> prepare) =>
        CauseOf(_driver.Write(ActionGroup.KindIndex, Joining(prepare), mustTakeEffect: true));

#pragma warning disable RS0026 // The overloads differ in a required parameter.
    /// <summary>
    /// Dispatches several actions as one update, as <see cref="Dispatch(IEnumerable{IGossipAction})"/> does, and completes when the update
    /// is durable. Actions that are signed asynchronously are signed first.
    /// </summary>
    /// <param name="actions">The actions; at least one.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <returns>The stamp of the update.</returns>
    /// <exception cref="ArgumentException">There is no action, or one is <see langword="null"/>.</exception>
    /// <exception cref="ActionRefusedException">An action would not take effect, or is not of this store. Nothing was stored.</exception>
    /// <exception cref="HistoryHaltedException">The history is halted.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public ValueTask<Stamp> DispatchAsync(IEnumerable<IGossipAction> actions, CancellationToken cancellationToken = default) =>
        _driver.DispatchAsync(_driver.Kinds.Join(actions), cancellationToken);

    /// <summary>Makes several actions from the current state, dispatches them as one update, and completes when that is durable.</summary>
    /// <param name="prepare">Returns the actions; at least one. None of them may be signed asynchronously.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <inheritdoc cref="DispatchAsync(IEnumerable{IGossipAction}, CancellationToken)" path="/returns|/exception"/>
    public ValueTask<Stamp> DispatchAsync(
        Func<TState, IEnumerable<IGossipAction>> prepare, CancellationToken cancellationToken = default) =>
        DispatchCoreAsync(ActionGroup.KindIndex, Joining(prepare), cancellationToken);

    /// <summary>
    /// Does the same as <see cref="TryDispatch(IGossipAction)"/>, and completes when the update is durable. It does not wait for the
    /// network or for an authority.
    /// </summary>
    /// <param name="action">The action.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <returns>Why nothing was dispatched, such as a guard; <see langword="null"/> if the update has taken effect.</returns>
    /// <exception cref="ActionRefusedException">An action is not of this store.</exception>
    /// <exception cref="HistoryHaltedException">The history is halted.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public Task<UnappliedCause?> TryDispatchAsync(IGossipAction action, CancellationToken cancellationToken = default) =>
        TryDispatchAsync([action], cancellationToken);

    /// <summary>Dispatches several actions as one update, only if all of them take effect now. Completes when it is durable.</summary>
    /// <param name="actions">The actions, in the order in which they are applied; at least one.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <inheritdoc cref="TryDispatchAsync(IGossipAction, CancellationToken)" path="/returns|/exception"/>
    public async Task<UnappliedCause?> TryDispatchAsync(
        IEnumerable<IGossipAction> actions, CancellationToken cancellationToken = default) =>
        CauseOf(await _driver.WriteAsync(_driver.Kinds.Join(actions), mustTakeEffect: true, cancellationToken).ConfigureAwait(false));

    /// <summary>Does the same as <see cref="TryDispatch(Func{TState, IGossipAction})"/>, and completes when that is durable.</summary>
    /// <param name="prepare">Returns the action, which must not be signed asynchronously.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <inheritdoc cref="TryDispatchAsync(IGossipAction, CancellationToken)" path="/returns|/exception"/>
    public Task<UnappliedCause?> TryDispatchAsync(Func<TState, IGossipAction> prepare, CancellationToken cancellationToken = default) =>
        TryDispatchAsync(Listing(prepare), cancellationToken);

    /// <summary>Makes several actions from the current state, and dispatches them as one update only if all take effect.</summary>
    /// <param name="prepare">Returns the actions; at least one. None of them may be signed asynchronously.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <inheritdoc cref="TryDispatchAsync(IGossipAction, CancellationToken)" path="/returns|/exception"/>
    public async Task<UnappliedCause?> TryDispatchAsync(
        Func<TState, IEnumerable<IGossipAction>> prepare, CancellationToken cancellationToken = default) => CauseOf(
        await _driver.WriteAsync(ActionGroup.KindIndex, Joining(prepare), mustTakeEffect: true, cancellationToken).ConfigureAwait(false));
#pragma warning restore RS0026

    /// <summary>Returns whether several actions would take effect if they were dispatched together now. Changes nothing.</summary>
    /// <param name="actions">The actions, in order; at least one.</param>
    /// <param name="cause">Why they would have no effect, for example the guard that refuses one of them.</param>
    /// <exception cref="ArgumentException">There is no action.</exception>
    /// <exception cref="ActionRefusedException">One of the actions does not belong to this store.</exception>
    public bool CanDispatch(IEnumerable<IGossipAction> actions, [NotNullWhen(false)] out UnappliedCause? cause) =>
        CanDispatchCore(ActionGroup.KindIndex, _driver.Kinds.Join(actions), out cause);

    /// <summary>Called by generated code. Dispatches an action.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    protected Stamp DispatchCore(int kind, object action) => _driver.Write(kind, action, _driver.JudgesAlone(kind)).StampOrThrow();

    /// <summary>Called by generated code. Dispatches the action that <paramref name="prepare"/> makes from the state.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    protected Stamp DispatchCore<TAction>(int kind, Func<TState, TAction> prepare)
        where TAction : notnull
    {
        ArgumentNullException.ThrowIfNull(prepare);
        return _driver.Write(kind, prepare, _driver.JudgesAlone(kind)).StampOrThrow();
    }

    /// <summary>Called by generated code. Dispatches an action only if it takes effect now.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    protected UnappliedCause? TryDispatchCore(int kind, object action) => CauseOf(_driver.Write(kind, action, mustTakeEffect: true));

    /// <summary>Called by generated code. Dispatches an action, and completes when it is durable.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    protected ValueTask<Stamp> DispatchCoreAsync(int kind, object action, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(action);
        return DispatchCoreAsync(kind, _ => action, cancellationToken);
    }

    /// <summary>
    /// Called by generated code. Dispatches the action that <paramref name="prepare"/> makes from the state, and completes when the action
    /// is durable.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    protected ValueTask<Stamp> DispatchCoreAsync<TAction>(int kind, Func<TState, TAction> prepare, CancellationToken cancellationToken)
        where TAction : notnull
    {
        ArgumentNullException.ThrowIfNull(prepare);
        return WriteResult.StampOrThrowAsync(_driver.WriteAsync(kind, prepare, _driver.JudgesAlone(kind), cancellationToken));
    }

    /// <summary>Called by generated code. Returns whether an action would take effect if it were dispatched now.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    protected bool CanDispatchCore(int kind, object action, [NotNullWhen(false)] out UnappliedCause? cause) =>
        (cause = _driver.FindObstacle(kind, action)) is null;

    /// <summary>Called by generated code for actions that are signed asynchronously.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    protected ValueTask<Stamp> DispatchSignedCoreAsync(int kind, object action, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(action);
        return WriteResult.StampOrThrowAsync(_driver.WriteSignedAsync(kind, action, _driver.JudgesAlone(kind), cancellationToken));
    }

    /// <summary>Describes a refusal for a client.</summary>
    internal Hosting.ClientRefusal DescribeForClient(UnappliedCause cause) => Hosting.ClientRefusal.Of(_driver.Table, cause);

    private static Func<TState, IEnumerable<IGossipAction>> Listing(Func<TState, IGossipAction> prepare)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        return state => [prepare(state)];
    }

    private Func<TState, ActionGroup> Joining(Func<TState, IEnumerable<IGossipAction>> prepare)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        return state => _driver.JoinSynchronous(prepare(state));
    }

    /// <summary>A caller that gets the cause as a value may ignore it, so mistakes are also logged.</summary>
    internal UnappliedCause? CauseOf(WriteResult result)
    {
        if (result.Refusal is { } cause) _driver.RefusalLog.Note(cause);
        return result.Refusal;
    }
}

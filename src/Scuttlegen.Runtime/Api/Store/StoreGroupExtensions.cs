using System.Diagnostics.CodeAnalysis;

namespace Scuttlegen;

/// <summary>Dispatches several actions as one update, and actions whose types are known only at run time.</summary>
/// <remarks>
/// These are extension methods, so that they never take the place of an application's own extension methods of the same names.
/// </remarks>
public static class StoreGroupExtensions
{
    /// <summary>
    /// Dispatches several actions as one update. They take effect together, in this order and with nothing in between, or not at all: if a
    /// guard refuses one of them or a reducer throws, none of them changes anything. Updates that arrive late do not change this.
    /// </summary>
    /// <param name="store">The store.</param>
    /// <param name="first">The first action.</param>
    /// <param name="second">The second action.</param>
    /// <param name="more">The other actions.</param>
    /// <returns>The stamp of the update.</returns>
    /// <exception cref="ArgumentNullException">An action is <see langword="null"/>.</exception>
    /// <exception cref="ActionRefusedException">
    /// One of the actions does not belong to this store, cannot be encoded, must be signed asynchronously, or was refused by its signer or
    /// verifier. Or all of them together are too large for one update. Without an authority or a host,
    /// it is also thrown if a reducer or guard throws.
    /// </exception>
    /// <exception cref="StoreBusyException">Too many bytes still wait to be stored.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public static Stamp Dispatch<TState>(
        this Store<TState> store, IGossipAction first, IGossipAction second, params ReadOnlySpan<IGossipAction> more) =>
        DriverOf(store).Dispatch([first, second, .. more]);

    /// <summary>
    /// Dispatches several actions as one update, as
    /// <see cref="Dispatch{TState}(Store{TState}, IGossipAction, IGossipAction, ReadOnlySpan{IGossipAction})"/> does. A single action is
    /// dispatched as usual. So this method also takes an action whose type is known only at run time: <c>store.Dispatch([action])</c>.
    /// </summary>
    /// <param name="store">The store.</param>
    /// <param name="actions">The actions; at least one.</param>
    /// <returns>The stamp of the update.</returns>
    /// <exception cref="ArgumentException">There is no action.</exception>
    /// <inheritdoc
    ///   cref="Dispatch{TState}(Store{TState}, IGossipAction, IGossipAction, ReadOnlySpan{IGossipAction})" path="/exception"/>
    public static Stamp Dispatch<TState>(this Store<TState> store, IEnumerable<IGossipAction> actions) =>
        DriverOf(store).Dispatch(actions);

    /// <summary>
    /// Makes several actions from the current state, and dispatches them as one update. No other update is reduced between the call of
    /// <paramref name="prepare"/> and the first action.
    /// </summary>
    /// <param name="store">The store.</param>
    /// <param name="prepare">Returns the actions; at least one.</param>
    /// <inheritdoc
    ///   cref="Dispatch{TState}(Store{TState}, IEnumerable{IGossipAction})" path="/*[not(self::summary) and not(self::param)]"/>
    public static Stamp Dispatch<TState>(this Store<TState> store, Func<TState, IEnumerable<IGossipAction>> prepare)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        return DriverOf(store).Dispatch(prepare);
    }

#pragma warning disable RS0026 // The compiler never confuses a list with a function.
    /// <summary>
    /// Dispatches several actions as one update, as <see cref="Dispatch{TState}(Store{TState}, IEnumerable{IGossipAction})"/> does, and
    /// completes when the update is durable. Actions that are signed asynchronously are signed first.
    /// </summary>
    /// <param name="store">The store.</param>
    /// <param name="actions">The actions; at least one.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <returns>The stamp of the update.</returns>
    /// <exception cref="ArgumentException">There is no action, or one is <see langword="null"/>.</exception>
    /// <exception cref="ActionRefusedException">
    /// One of the actions does not belong to this store, cannot be encoded or signed, or was refused by its verifier. Or all of them
    /// together are too large for one update. Without an authority or a host, it is also thrown if a reducer or
    /// guard throws.
    /// </exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public static ValueTask<Stamp> DispatchAsync<TState>(
        this Store<TState> store, IEnumerable<IGossipAction> actions, CancellationToken cancellationToken = default) =>
        DriverOf(store).DispatchAsync(actions, cancellationToken);

    /// <summary>
    /// Makes several actions from the current state, dispatches them as one update, as
    /// <see cref="Dispatch{TState}(Store{TState}, Func{TState, IEnumerable{IGossipAction}})"/> does, and completes when the update is
    /// durable.
    /// </summary>
    /// <param name="store">The store.</param>
    /// <param name="prepare">Returns the actions; at least one. None of them may be signed asynchronously.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <inheritdoc
    ///   cref="DispatchAsync{TState}(Store{TState}, IEnumerable{IGossipAction}, CancellationToken)"
    ///   path="/*[not(self::summary) and not(self::param)]"/>
    public static ValueTask<Stamp> DispatchAsync<TState>(
        this Store<TState> store, Func<TState, IEnumerable<IGossipAction>> prepare, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        return DriverOf(store).DispatchAsync(prepare, cancellationToken);
    }
#pragma warning restore RS0026

    /// <summary>Returns whether several actions would take effect if they were dispatched together now. Changes nothing.</summary>
    /// <param name="store">The store.</param>
    /// <param name="actions">The actions, in order; at least one.</param>
    /// <param name="cause">Why they would have no effect, for example the guard that refuses one of them.</param>
    /// <exception cref="ArgumentException">There is no action.</exception>
    /// <exception cref="ActionRefusedException">One of the actions does not belong to this store.</exception>
    public static bool CanDispatch<TState>(
        this Store<TState> store, IEnumerable<IGossipAction> actions, [NotNullWhen(false)] out UnappliedCause? cause) =>
        (cause = DriverOf(store).FindObstacle(actions)) is null;

    /// <summary>Dispatches the members that the user has changed in a form, if any. They then follow the stored row again.</summary>
    /// <returns>
    /// Why the store would refuse them, such as a unique index. Nothing was logged then, and the form keeps the changes.
    /// <see langword="null"/> if they were dispatched.
    /// </returns>
    /// <exception cref="ActionRefusedException">The store has no table of this row with <c>[EditedBy]</c>.</exception>
    public static UnappliedCause? Save<TState, TKey, TRow>(this Store<TState> store, Tables.RowForm<TKey, TRow> form)
        where TKey : notnull
        where TRow : class, Tables.IRow<TRow> => SaveForm(store, form, isConditional: false);

    /// <summary>
    /// Does the same as <see cref="Save"/>, unless someone else has changed one of these members since the user began to change it. The
    /// cause is then a <see cref="Tables.BrokenRule"/> with the rule <c>IsUnchanged</c>. If the other change arrives later, the update
    /// is rejected with that cause.
    /// </summary>
    /// <inheritdoc cref="Save"/>
    public static UnappliedCause? SaveIfUnchanged<TState, TKey, TRow>(this Store<TState> store, Tables.RowForm<TKey, TRow> form)
        where TKey : notnull
        where TRow : class, Tables.IRow<TRow> => SaveForm(store, form, isConditional: true);

    /// <summary>
    /// Does the same as <see cref="Save"/>, and completes when the update is durable on this device. It does not wait for the network.
    /// The form counts as modified until then, and keeps the changes that the user makes meanwhile.
    /// </summary>
    /// <param name="store">The store.</param>
    /// <param name="form">The form.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <inheritdoc cref="Save" path="/returns|/exception"/>
    /// <exception cref="StoreFaultedException">The storage has failed. The form keeps the changes.</exception>
    public static Task<UnappliedCause?> SaveAsync<TState, TKey, TRow>(
        this Store<TState> store, Tables.RowForm<TKey, TRow> form, CancellationToken cancellationToken = default)
        where TKey : notnull
        where TRow : class, Tables.IRow<TRow> => SaveFormAsync(store, form, isConditional: false, cancellationToken);

    /// <summary>Does the same as <see cref="SaveIfUnchanged"/>, and completes when the update is durable on this device.</summary>
    /// <inheritdoc cref="SaveAsync" path="/param|/returns|/exception"/>
    public static Task<UnappliedCause?> SaveIfUnchangedAsync<TState, TKey, TRow>(
        this Store<TState> store, Tables.RowForm<TKey, TRow> form, CancellationToken cancellationToken = default)
        where TKey : notnull
        where TRow : class, Tables.IRow<TRow> => SaveFormAsync(store, form, isConditional: true, cancellationToken);

    private static async Task<UnappliedCause?> SaveFormAsync<TState, TKey, TRow>(
        Store<TState> store, Tables.RowForm<TKey, TRow> form, bool isConditional, CancellationToken cancellationToken)
        where TKey : notnull
        where TRow : class, Tables.IRow<TRow>
    {
        ArgumentNullException.ThrowIfNull(form);
        if (!form.IsModified) return null;
        IGossipAction[] update = [isConditional ? form.PreparePatchIfUnchanged() : form.PreparePatch()];
        if (store.CanDispatch(update, out var cause))
            await form.SaveAsync(() => store.DispatchAsync(update, cancellationToken).AsTask()).ConfigureAwait(false);
        return cause;
    }

    private static UnappliedCause? SaveForm<TState, TKey, TRow>(Store<TState> store, Tables.RowForm<TKey, TRow> form, bool isConditional)
        where TKey : notnull
        where TRow : class, Tables.IRow<TRow>
    {
        ArgumentNullException.ThrowIfNull(form);
        if (!form.IsModified) return null;
        IGossipAction[] update = [isConditional ? form.PreparePatchIfUnchanged() : form.PreparePatch()];
        if (store.CanDispatch(update, out var cause)) form.Save(() => store.Dispatch(update));
        return cause;
    }

    private static StoreDriver<TState> DriverOf<TState>(Store<TState> store)
    {
        ArgumentNullException.ThrowIfNull(store);
        return store.Driver;
    }
}

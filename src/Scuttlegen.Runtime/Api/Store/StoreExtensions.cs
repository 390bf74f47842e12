using Scuttlegen.Wire;

namespace Scuttlegen.Extensions;

/// <summary>Further methods of stores. The package imports their namespace.</summary>
public static class StoreExtensions
{
#pragma warning disable RS0026 // The overloads differ in a required parameter.
    /// <summary>
    /// Dispatches an action only if it takes effect now, and completes when its update is durable. No other update comes between the
    /// check and the dispatch. A refused action is neither stored nor sent. The cause is a guard or a verifier, but may also be a mistake:
    /// a missing or oversized value, or an exception of a reducer or signer. The store logs mistakes.
    /// </summary>
    /// <remarks>
    /// A late update of another peer can still overturn a success, unless an authority has confirmed the update. This call does not
    /// wait for that. It also refuses an action with a default <c>ImmutableArray</c>, as in a request that omits the array. In
    /// ASP.NET Core, answer a refusal with <c>cause.ToProblem(store)</c>: the cause's message is for developers.
    /// </remarks>
    /// <param name="store">The store.</param>
    /// <param name="action">The action.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <returns>Why the action was refused, such as a guard; <see langword="null"/> if it has taken effect.</returns>
    /// <exception cref="ActionRefusedException">The action is not of this store, or its asynchronous signer has failed.</exception>
    /// <exception cref="HistoryHaltedException">The history is halted.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public static Task<UnappliedCause?> TryDispatchAsync<TState>(
        this Store<TState> store, IGossipAction action, CancellationToken cancellationToken = default) =>
        store.TryDispatchAsync([action], cancellationToken);

    /// <summary>
    /// Dispatches several actions as one update, only if all of them take effect now. Otherwise it is like the overload for one action.
    /// </summary>
    /// <param name="store">The store.</param>
    /// <param name="actions">The actions, in the order in which they are applied.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <returns>Why one of the actions was refused; <see langword="null"/> if all have taken effect.</returns>
    /// <exception cref="ArgumentException">There is no action.</exception>
    /// <exception cref="ActionRefusedException">An action is not of this store, or its asynchronous signer has failed.</exception>
    /// <exception cref="HistoryHaltedException">The history is halted.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public static async Task<UnappliedCause?> TryDispatchAsync<TState>(
        this Store<TState> store, IEnumerable<IGossipAction> actions, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(store);

        // Each action is encoded once for the check, and once for the log.
        LazySequences.KeepForCall();
        var update = new ActionGroup(store.Driver.Kinds.Join(actions).Parts) { RefusesDefaultArrays = true };
        var refusal = await CheckedDispatch.RunAsync(store.Driver, update, cancellationToken).ConfigureAwait(false);
        if (refusal is not null) store.Driver.RefusalLog.Note(refusal);
        return refusal;
    }

    /// <summary>Describes a refusal for a client.</summary>
    internal static Hosting.ClientRefusal ForClient<TState>(Store<TState> store, UnappliedCause cause) =>
        Hosting.ClientRefusal.Of(store.Driver.Table, cause);
}

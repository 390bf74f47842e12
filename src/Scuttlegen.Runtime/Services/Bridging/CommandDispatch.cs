using Scuttlegen.Monitoring;

namespace Scuttlegen.Bridging;

/// <summary>Makes the action of one new command, dispatches it, and adds its receipt.</summary>
internal sealed class CommandDispatch<TState>(
    StoreDriver<TState> driver, ActionKinds<TState> kinds, CommandReceipts receipts, CommandReceipt receipt)
{
    private ActionGroup? _action;
    private TState? _preparedFrom, _appliedTo;

    /// <summary>The action's kind, if the state has changed between making and dispatching the action.</summary>
    public string? StaleKind => IsSame(_preparedFrom, _appliedTo) ? null : _action!.Parts[0].KindName;

    /// <summary>Guards would judge a command by a state that lacks updates. A halted store refuses by itself.</summary>
    public void ThrowIfUnhealthy()
    {
        if (driver.GetHealth() is { Halt: null, Problems: [{ Severity: ProblemSeverity.Unhealthy } problem, ..] })
            throw new StoreBusyException($"The store is unhealthy: {problem.Name}.");
    }

    /// <summary>Completes when the update is durable or refused.</summary>
    public async Task<WriteResult> RunAsync(Func<TState, IGossipAction> prepare, bool preparesUnderLock)
    {
        if (!preparesUnderLock) _action = Prepare(driver.State);
        try
        {
            if (FindSignedKind() is null)
                return await driver.WriteAsync(ActionGroup.KindIndex, GetUnderLock, mustTakeEffect: true, default).ConfigureAwait(false);
        }
        catch (ActionRefusedException) when (FindSignedKind() is not null)
        {
            // Only the function's result shows that an asynchronous signer is needed. The lock is released for it.
        }

        return await driver.WriteAsync(_action!, mustTakeEffect: true, CancellationToken.None).ConfigureAwait(false);

        ActionGroup GetUnderLock(TState state)
        {
            ThrowIfUnhealthy();
            _action ??= Prepare(state);
            return FindSignedKind() is { } kind ? throw new ActionRefusedException(kind, "The action must be signed first.") : _action;
        }

        ActionGroup Prepare(TState state)
        {
            _preparedFrom = state;
            return new ActionGroup(kinds.Join([prepare(state)]).Parts) { Logged = AddReceipt };
        }
    }

    private static bool IsSame(TState? one, TState? other) => typeof(TState).IsValueType ? Equals(one, other) : ReferenceEquals(one, other);

    private string? FindSignedKind() => _action is null ? null : kinds.FindKindSignedAsynchronously(_action);

    // The driver calls this under the lock, before it publishes the new state.
    private void AddReceipt()
    {
        receipts.Add(receipt);
        _appliedTo = driver.State;
    }
}

using Scuttlegen.Monitoring;

namespace Scuttlegen.Bridging;

/// <summary>Makes the action of one new command, dispatches it, and adds its receipt.</summary>
internal sealed class CommandDispatch<TState>(
    StoreDriver<TState> driver, ActionKinds<TState> kinds, CommandReceipts receipts, CommandReceipt receipt)
{
    private ActionGroup? _action;
    private TState? _preparedFrom, _appliedTo;

    public UnappliedCause? Refusal { get; private set; }

    /// <summary>The action's kind, if the state has changed between making and dispatching the action.</summary>
    public string? StaleKind => IsSame(_preparedFrom, _appliedTo) ? null : _action!.Parts[0].KindName;

    /// <summary>Guards would judge a command by a state that lacks updates. A halted store refuses by itself.</summary>
    public void ThrowIfUnhealthy()
    {
        if (driver.GetHealth() is { Halt: null, Problems: [{ Severity: ProblemSeverity.Unhealthy } problem, ..] })
            throw new StoreBusyException($"The store is unhealthy: {problem.Name}.");
    }

    /// <summary>Completes when the update is durable.</summary>
    public async Task RunAsync(Func<TState, IGossipAction> prepare, bool preparesUnderLock)
    {
        if (!preparesUnderLock) _action = Prepare(driver.State);
        try
        {
            if (FindSignedKind() is null)
            {
                await driver.DispatchAsync(ActionGroup.KindIndex, GetUnderLock, CancellationToken.None).ConfigureAwait(false);
                return;
            }
        }
        catch (ActionRefusedException) when (FindSignedKind() is not null)
        {
            // Only the function's result shows that an asynchronous signer is needed. The lock is released for it.
        }

        await driver.DispatchJoinedAsync(_action!, CancellationToken.None).ConfigureAwait(false);

        ActionGroup GetUnderLock(TState state)
        {
            ThrowIfUnhealthy();
            _action ??= Prepare(state);
            return FindSignedKind() is { } kind ? throw new ActionRefusedException(kind, "The action must be signed first.") : _action;
        }

        ActionGroup Prepare(TState state)
        {
            _preparedFrom = state;
            return new ActionGroup(kinds.Join([prepare(state)]).Parts) { Judged = Note };
        }
    }

    /// <summary>Whether the action was refused because it does not fit into an update.</summary>
    public bool IsTooLarge()
    {
        if (Refusal is not { Reason: UnappliedReason.NotLogged }) return false;
        try
        {
            var part = _action!.Parts[0];
            new ActionEncoder<TState>(driver.Table).Encode(part.Kind, part.Action);
            return false;
        }
        catch (ActionRefusedException refused)
        {
            // The encoder's only other refusal carries the exception of a codec.
            return refused.InnerException is null;
        }
    }

    private static bool IsSame(TState? one, TState? other) => typeof(TState).IsValueType ? Equals(one, other) : ReferenceEquals(one, other);

    private string? FindSignedKind() => _action is null ? null : kinds.FindKindSignedAsynchronously(_action);

    // The driver calls this under the lock, before it publishes the new state.
    private void Note(UnappliedCause? cause)
    {
        if (cause is null) receipts.Add(receipt);
        Refusal = cause;
        _appliedTo = driver.State;
    }
}

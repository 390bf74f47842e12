namespace Scuttlegen;

/// <content>Dispatches several actions as one update, and actions whose types are known only at run time.</content>
internal sealed partial class StoreDriver<TState>
{
    private readonly ActionKinds<TState> _kinds;

    public ActionKinds<TState> Kinds => _kinds;

    /// <summary>Writes several actions as one update, after their asynchronous signers. Completes when it is durable or refused.</summary>
    public ValueTask<WriteResult> WriteAsync(ActionGroup group, bool mustTakeEffect, CancellationToken cancellationToken) =>
        _kinds.FindKindSignedAsynchronously(group) is null
            ? WriteAsync(ActionGroup.KindIndex, _ => group, mustTakeEffect, cancellationToken)
            : WriteSignedAsync(ActionGroup.KindIndex, group, mustTakeEffect, cancellationToken);

    /// <summary>Writes an update as a store's <c>DispatchAsync</c> does.</summary>
    /// <exception cref="ActionRefusedException">The update is refused.</exception>
    public ValueTask<Stamp> DispatchAsync(ActionGroup group, CancellationToken cancellationToken) =>
        WriteResult.StampOrThrowAsync(WriteAsync(group, JudgesAlone(ActionGroup.KindIndex), cancellationToken));

    /// <summary>Joins several actions into one update, for callers that cannot wait for asynchronous signers.</summary>
    /// <exception cref="ActionRefusedException">One of the actions has to be signed asynchronously.</exception>
    public ActionGroup JoinSynchronous(IEnumerable<IGossipAction> actions)
    {
        var group = actions is ActionGroup { Tag.MaxSize: > 0 } tagged ? tagged : _kinds.Join(actions);
        return _kinds.FindKindSignedAsynchronously(group) is { } kind ? throw NeedsWaiting(kind) : group;
    }

    /// <summary>Finds the kind of one action, for callers that cannot wait for an asynchronous signer.</summary>
    /// <exception cref="ActionRefusedException">The action is not of this store, or has to be signed asynchronously.</exception>
    public int FindSynchronousKind(IGossipAction action)
    {
        var part = _kinds.ToPart(action);
        return _kinds.IsSignedAsynchronously(part) ? throw NeedsWaiting(part.KindName) : part.Kind;
    }

    private static ActionRefusedException NeedsWaiting(string kind) =>
        new(kind, $"The action '{kind}' is signed asynchronously. Call DispatchAsync, and pass the actions themselves.");

    /// <summary>Calls the asynchronous signers of several actions, one after the other.</summary>
    private async Task<ActionGroup> SignAllAsync(ActionGroup group, long wallClock, CancellationToken cancellationToken)
    {
        var parts = group.Parts.ToBuilder();
        for (var i = 0; i < parts.Count; i++)
        {
            if (!_kinds.IsSignedAsynchronously(parts[i])) continue;
            var signed = await SignAsync(parts[i].Kind, parts[i].Action, wallClock, cancellationToken).ConfigureAwait(false);
            parts[i] = parts[i] with { Action = (IGossipAction)signed };
        }

        return new ActionGroup(group, parts.MoveToImmutable());
    }
}

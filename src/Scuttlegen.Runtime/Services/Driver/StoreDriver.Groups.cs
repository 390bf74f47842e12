namespace Scuttlegen;

/// <content>Dispatches several actions as one update, and actions whose types are known only at run time.</content>
internal sealed partial class StoreDriver<TState>
{
    private readonly ActionKinds<TState> _kinds;

    public ActionKinds<TState> Kinds => _kinds;

    public Stamp Dispatch(IEnumerable<IGossipAction> actions) => Dispatch(ActionGroup.KindIndex, JoinSynchronous(actions));

    public Stamp Dispatch(Func<TState, IEnumerable<IGossipAction>> prepare) =>
        Dispatch(ActionGroup.KindIndex, state => JoinSynchronous(prepare(state)));

    public ValueTask<Stamp> DispatchAsync(IEnumerable<IGossipAction> actions, CancellationToken cancellationToken) =>
        DispatchJoinedAsync(_kinds.Join(actions), cancellationToken);

    public ValueTask<Stamp> DispatchJoinedAsync(ActionGroup group, CancellationToken cancellationToken) =>
        _kinds.FindKindSignedAsynchronously(group) is null
            ? DispatchAsync(ActionGroup.KindIndex, _ => group, cancellationToken)
            : DispatchSignedAsync(ActionGroup.KindIndex, group, cancellationToken);

    public ValueTask<Stamp> DispatchAsync(Func<TState, IEnumerable<IGossipAction>> prepare, CancellationToken cancellationToken) =>
        DispatchAsync(ActionGroup.KindIndex, state => JoinSynchronous(prepare(state)), cancellationToken);

    public UnappliedCause? FindObstacle(IEnumerable<IGossipAction> actions) => FindObstacle(ActionGroup.KindIndex, _kinds.Join(actions));

    /// <summary>Joins several actions into one update, for callers that cannot wait for asynchronous signers.</summary>
    /// <exception cref="ActionRefusedException">One of the actions has to be signed asynchronously.</exception>
    private ActionGroup JoinSynchronous(IEnumerable<IGossipAction> actions)
    {
        var group = actions is ActionGroup { Tag.MaxSize: > 0 } tagged ? tagged : _kinds.Join(actions);
        return _kinds.FindKindSignedAsynchronously(group) is not { } kind
            ? group
            : throw new ActionRefusedException(
                kind,
                $"The action '{kind}' is signed asynchronously. Call DispatchAsync, and pass the actions themselves.");
    }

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

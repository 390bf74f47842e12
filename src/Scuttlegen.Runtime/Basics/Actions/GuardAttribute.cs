namespace Scuttlegen;

/// <summary>
/// Marks a static method <c>bool Method(TState state, TAction action)</c> or
/// <c>bool Method(TState state, TAction action, ReplayContext context)</c> as a guard of one action. <c>TState</c> is the root state of a
/// store or the type of one of its slices. If the guard returns <see langword="false"/>, the whole update changes nothing. To
/// say why, return an <see cref="Sync.IReason"/> instead, or <see langword="null"/> to let the update pass.
/// </summary>
/// <remarks>
/// A guard sees the state before the update, at the update's place in the order. It runs on every peer, and runs again when an update that
/// arrived late makes the peer replay its history. So it must be as pure and deterministic as a reducer. An update takes effect only if all
/// guards of its action return <see langword="true"/>. If a guard throws, the update changes nothing, as if a reducer had thrown, and
/// <see cref="ReducerThrew"/> reports it.
/// </remarks>
[AttributeUsage(AttributeTargets.Method, Inherited = false)]
public sealed class GuardAttribute : Attribute
{
    /// <summary>The property of the root state that this guard gets. Needed only if two slices have the same type.</summary>
    public string? Slice { get; init; }

    /// <summary>
    /// The first version of the application (<see cref="GossipStoreAttribute.Version"/>) whose updates this guard judges. The guard does
    /// not judge the updates of earlier versions, so adding it does not change their effect. Default 1: the guard judges all updates.
    /// </summary>
    public int Since { get; init; } = 1;

    /// <summary>
    /// The last version of the application whose updates this guard judges. By default, it also judges those of all later versions.
    /// </summary>
    public int Until { get; init; } = int.MaxValue;
}

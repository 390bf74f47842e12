namespace Scuttlegen;

/// <summary>
/// Marks a static method <c>TState Method(TState state, TAction action)</c> or
/// <c>TState Method(TState state, TAction action, ReplayContext context)</c> as the reducer of one action. <c>TState</c> is the root state
/// of a store, or the type of one of its slices (the properties of the root state).
/// </summary>
/// <remarks>
/// A reducer runs on every peer, and runs again when an update that arrived late makes the peer replay its history. It must always return
/// the same state for the same arguments, so it must be pure and deterministic. The analyzers check this while you type. Instead of one
/// action, a reducer may take an interface, a base class or <see langword="object"/>. Then it is called for every gossiped action of that
/// type. The random values that it draws from the <see cref="ReplayContext"/> depend on the names of the method, its type and its slice.
/// After a rename, <see cref="DrawsAsAttribute"/> keeps the values the same.
/// </remarks>
[AttributeUsage(AttributeTargets.Method, Inherited = false)]
public sealed class ReducerAttribute : Attribute
{
    /// <summary>The property of the root state that this reducer serves. Needed only if two slices have the same type.</summary>
    public string? Slice { get; init; }

    /// <summary>
    /// The first version of the application (<see cref="GossipStoreAttribute.Version"/>) whose updates this method reduces. Default 1, the
    /// first version of all. To change a reducer from version n on, add a new method with <c>Since = n</c>. Keep the former method for the
    /// updates of earlier versions, and set its <see cref="Until"/> to n − 1.
    /// </summary>
    /// <remarks>
    /// Also raise <see cref="GossipStoreAttribute.Version"/> to the value of this property. If an owner of the store has raised
    /// <see cref="AccessControl.MinimumVersion"/>, updates of versions below that minimum are reduced as if the minimum version had written
    /// them.
    /// </remarks>
    public int Since { get; init; } = 1;

    /// <summary>
    /// The last version of the application whose updates this method reduces. By default, it also reduces those of all later versions.
    /// </summary>
    public int Until { get; init; } = int.MaxValue;

    /// <summary>
    /// Declares that updates of this action may be applied in any order. Then an update that arrives late can be applied to the current
    /// state, without a replay. All reducers of the action must declare this.
    /// </summary>
    /// <remarks>
    /// <para>A reducer may declare this only if all of the following holds:</para>
    /// <list type="bullet">
    /// <item><description>No guard judges its action.</description></item>
    /// <item><description>It cannot throw.</description></item>
    /// <item><description>
    /// Each write is a join. A join combines the old value with a value that does not depend on the state, and several joins give the same
    /// result in any order. Examples are a sum, a maximum, and an element added to a set. In a dictionary whose keys are sources, a reducer
    /// may also set the entry of the update's own source to a value that does not depend on the state.
    /// </description></item>
    /// <item><description>
    /// No other reducer, root-level ones included, reads or writes the same members, except by such joins.
    /// </description></item>
    /// </list>
    /// <para>
    /// The rule SCUT5001 reports a reducer for which this is not proven. If the declaration is wrong, peers diverge. So suppress the rule
    /// only with a proof of your own.
    /// </para>
    /// <para>
    /// Despite this declaration, late updates of the action are replayed if one of its reducers has ever thrown. They are also replayed if
    /// another action reads or writes the same slices, and that action has a guard or has a reducer that does not declare
    /// <see cref="Commutes"/>. If the generator cannot tell which slices an action uses, it assumes that the action uses all of them.
    /// </para>
    /// </remarks>
    public bool Commutes { get; init; }
}

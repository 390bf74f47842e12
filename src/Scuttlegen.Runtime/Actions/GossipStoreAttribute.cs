namespace Scuttlegen;

/// <summary>
/// Marks a <c>partial</c> class as the store of a root state. The generator derives the class from <see cref="Store{TState}"/>, and adds
/// typed <c>Dispatch</c> methods, <c>OpenAsync</c> and a registration for dependency injection.
/// </summary>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class GossipStoreAttribute : Attribute
{
    /// <summary>Creates the attribute.</summary>
    /// <param name="state">
    /// The root state: one type with reducers of its own, or a record whose properties (slices) have types with reducers.
    /// </param>
    public GossipStoreAttribute(Type state) => State = state;

    /// <summary>The type of the root state.</summary>
    public Type State { get; }

    /// <summary>
    /// The store's name. Only peers whose stores have the same name and the same <see cref="StoreOptions.Room"/> find each other. The
    /// default is the class's simple name.
    /// </summary>
    public string? Name { get; init; }

    /// <summary>
    /// The version of the application's reducers and guards, from 1 on; 1 is the default. Every update names the version that wrote it. If
    /// a new reducer or guard must not apply to earlier updates, raise the version, and set <see cref="ReducerAttribute.Since"/> or
    /// <see cref="GuardAttribute.Since"/> to it.
    /// </summary>
    public int Version { get; init; } = 1;

    /// <summary>
    /// The version of the state's layout, from 1 on. The default 0 means that the layout has no version. It may then change freely, but the
    /// log cannot be cut (<c>CutAsync</c>): a cut log begins with a snapshot of the state, and later builds must be able to read this
    /// snapshot.
    /// </summary>
    /// <remarks>
    /// Members with a default may be appended under the same version. For any other change of the state, or of a type in it, raise the
    /// version and write a migration: <see cref="StateMigrationAttribute"/>.
    /// </remarks>
    public int StateVersion { get; init; }

    /// <summary>
    /// Whether one peer, usually a server, puts the updates in order and accepts or rejects each for good
    /// (<see cref="StoreOptions.IsAuthority"/>). The state then consists of the confirmed updates, followed by a prediction for the pending
    /// ones. The default is <see langword="false"/>: all updates stand in stamp order, and a late one can change any later result.
    /// </summary>
    /// <remarks>An existing store can be switched on. It cannot be switched off again.</remarks>
    public bool HasAuthority { get; init; }

    /// <summary>
    /// Whether updates are ordered by the millisecond in which they were written, so that the later of two offline edits wins. An update
    /// still comes after all updates that its author had seen. The default is <see langword="false"/>: a peer that has written many updates
    /// can then win against a later edit.
    /// </summary>
    /// <remarks>
    /// An existing store can be switched on. It cannot be switched off again. Peers whose build lacks the switch, and keepers of 0.2.0,
    /// need a <see cref="StoreOptions.MaxClockLead"/> of <c>100_000UL &lt;&lt; 30</c>. An update waits while it is more than some 12 hours
    /// ahead of the receiver's clock. In an encrypted room, anybody who sees a batch learns when it was written.
    /// </remarks>
    public bool OrdersByClock { get; init; }

    /// <summary>
    /// Whether each action of the store must declare who may dispatch it (<see cref="People.DispatchedByAttribute"/>). The default is
    /// <see langword="false"/>: every writer may then dispatch an action that no guard restricts, even an answer of the server.
    /// </summary>
    public bool RequireRights { get; init; }
}

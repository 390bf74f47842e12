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
    /// log cannot be compacted (<c>CutAsync</c>): a compacted log begins with a snapshot of the state, and later builds must be able to
    /// read this snapshot.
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
    /// still comes after all updates that its author had seen. Without it, a peer that has written many updates can win against a later
    /// edit. The default is <see langword="true"/>. A store with an authority has it by default only if its log was written with it.
    /// </summary>
    /// <remarks>
    /// An existing store can be switched on. It cannot be switched off again. Peers whose build lacks the switch need a
    /// <see cref="StoreOptions.MaxClockLead"/> of <c>100_000UL &lt;&lt; 30</c>. An update waits while it is more than about 12 hours
    /// ahead of the receiver's clock. Anybody who sees a batch learns when it was written, so an encrypted store must set this property.
    /// </remarks>
    public bool OrdersByClock { get; init; }

    /// <summary>
    /// Whether each action of the store must declare who may dispatch it (<see cref="People.DispatchedByAttribute"/>). The default is
    /// <see langword="false"/>: every writer may then dispatch an action that no guard restricts, even an answer of the server.
    /// </summary>
    public bool RequireRights { get; init; }

    /// <summary>
    /// The first <see cref="Version"/> whose updates are also checked by the rights and validation rules that an earlier release missed or
    /// misread. Each of them is a build error until this is set. Set it to 1 in a store without stored updates.
    /// Otherwise raise <see cref="Version"/> and set it to that, so that logged updates keep their effect.
    /// </summary>
    /// <remarks>
    /// The default 0 means no version. In a store with an authority it means all versions, because verdicts are final there.
    /// </remarks>
    public int AllRulesSince { get; init; }

    /// <summary>
    /// The first <see cref="Version"/> whose refused edits keep their places in texts and lists, so that revoking a writer does not hide
    /// what others typed beside that writer's text. For a store with an <c>AccessControl</c> and without an authority. Set it to 1 in a
    /// store without stored updates. Otherwise raise <see cref="Version"/> and set it to that, so that logged updates keep their effect.
    /// </summary>
    /// <remarks>The default 0 means no version.</remarks>
    public int KeepsPlacesSince { get; init; }

    /// <summary>
    /// The first <see cref="StateVersion"/> that is written as with <see cref="GossipActionAttribute.AllMembers"/>. Set it to 1 if the
    /// state has no released version. The default 0 means no version.
    /// </summary>
    public int AllMembersSince { get; init; }
}

namespace Scuttlegen;

/// <summary>
/// Marks an action that every peer may write, even one without a role. An example is a request to join. <see cref="AccessControl"/> does
/// not refuse such an action, unless its author's key was removed (<see cref="People.DeviceRemoved"/>). A guard of your own may refuse it.
/// </summary>
public interface IOpenAction;

/// <summary>
/// An owner gives a peer a role, in place of its previous one. The update takes effect only if, at its place in the order, its author is an
/// owner and <paramref name="Peer"/> is not. To replace the role of an owner, revoke it first (<see cref="AccessRevoked"/>).
/// </summary>
/// <param name="Peer">
/// The peer that gets the role. Its id is the <see cref="Source.Peer"/> of its <see cref="Store{TState}.Source"/>. For a person with
/// devices, pass the <see cref="People.Person.Id"/>: an update that names a device changes nothing.
/// </param>
/// <param name="Role">
/// <see cref="AccessRole.Reader"/>, <see cref="AccessRole.Writer"/> or <see cref="AccessRole.Owner"/>. An update with any other value
/// changes nothing.
/// </param>
[GossipAction("access.granted")]
public sealed partial record AccessGranted(PeerId Peer, AccessRole Role) : IOpenAction;

/// <summary>
/// Takes a peer's role away. The peer then has <see cref="AccessRole.None"/>, even if the default role is a higher one. The update takes
/// effect only if, at its place in the order, its author is an owner. If <paramref name="Peer"/> is an owner too, it must have got that
/// role from the author, directly or through other owners (<see cref="AccessControl.IsAbove"/>). As an exception to both conditions, any
/// peer may give up a role that an owner gave it. The root owner keeps its role until it makes another peer the root owner
/// (<see cref="OwnershipTransferred"/>).
/// </summary>
/// <param name="Peer">
/// The peer or person whose role is taken away. An update that names a device changes nothing: use <see cref="People.DeviceRemoved"/>.
/// </param>
/// <param name="KeepGrants">
/// Whether the roles that the revoked peer gave to others remain. If <see langword="false"/>, the default, they are taken away, too. If
/// such a role made another peer an owner, the roles that this owner gave are also taken away, and so on. The revoked owner can still write
/// updates that come before the revocation in the order, by giving them an earlier logical time. Roles that it gives in such updates are
/// taken away, too. If <see langword="true"/>, the roles remain, and count as given by the owner from which the revoked peer had its role.
/// The same holds for the devices that the revoked owners added: if <see langword="false"/>, they are removed for good. Has no effect if
/// the revoked peer is not an owner.
/// </param>
[GossipAction("access.revoked")]
public sealed partial record AccessRevoked(PeerId Peer, bool KeepGrants = false) : IOpenAction;

/// <summary>
/// An owner hands its ownership over to another peer, for example to a new device or a new key. <paramref name="To"/> becomes an owner in
/// the author's place, and the roles that the author gave count as given by <paramref name="To"/>. The author becomes a writer. The update
/// takes effect only if, at its place in the order, its author is an owner and <paramref name="To"/> is not.
/// </summary>
/// <param name="To">The peer that becomes an owner. It must not be a key that was added to a person, or removed.</param>
[GossipAction("access.transferred")]
public sealed partial record OwnershipTransferred(PeerId To) : IOpenAction;

/// <summary>
/// An owner retires the reducers and guards of earlier versions of the application. Normally an update is applied with the reducers and
/// guards of the version that wrote it. But if a version before <paramref name="Version"/> wrote an update that follows this action in the
/// order, those of <paramref name="Version"/> are used, whenever the update arrives. This action takes effect only if, at its place in the
/// order, its author is an owner and it raises the minimum version.
/// </summary>
/// <remarks>
/// A store has this action if it is at version 2 or later (<see cref="GossipStoreAttribute.Version"/>), or has reducers or guards for such
/// a version. Other stores keep the update, and ignore it until they are upgraded.
/// </remarks>
/// <param name="Version">
/// The new <see cref="AccessControl.MinimumVersion"/>. If the author runs an earlier version of the application than this, the author's
/// version is used instead.
/// </param>
[GossipAction("access.minimumVersionRaised")]
public sealed partial record MinimumVersionRaised(int Version) : IOpenAction;

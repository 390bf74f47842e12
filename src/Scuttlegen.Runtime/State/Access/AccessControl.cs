using System.Collections.Immutable;
using Scuttlegen.People;

namespace Scuttlegen;

/// <summary>
/// Decides which peers may write. To use it, give the root state a property of this type. Then a gossiped update takes effect only if its
/// author is a writer or an owner <em>at the update's place in the order</em>. Otherwise the update changes nothing on any peer. To give
/// and take roles, dispatch <see cref="AccessGranted"/>, <see cref="AccessRevoked"/> and <see cref="OwnershipTransferred"/>. Every peer may
/// write actions that are marked <see cref="IOpenAction"/>.
/// </summary>
/// <remarks>
/// <para>
/// The first owner is the one that the store's <see cref="Genesis"/> names. All peers open the store with the same genesis. Owners form a
/// tree: each owner is below the one that made it an owner. Only owners above it can revoke it. So two owners can never revoke each other.
/// Revoking an owner also takes away all roles that it gave, unless <see cref="AccessRevoked.KeepGrants"/> is set.
/// </para>
/// <para>
/// All peers make the same decisions, because the roles are part of the state. If a revocation arrives late, the updates after it in the
/// order become no-ops. An update whose place is before the revocation takes effect, even if it arrives later. So a revoked peer can still
/// write updates that take effect. To do so, it begins a new <see cref="Source.Incarnation"/>, and gives its updates logical times before
/// the revocation. Nothing in the log distinguishes these updates from honest ones of a peer that was offline. But the revoked peer cannot
/// do more than its former role allowed: a former writer can write, but not give roles. See <c>docs/explanation/security.md</c> for what
/// an owner can do about it.
/// </para>
/// <para>
/// Roles belong to persons. A key is its own person, until an owner adds it to another one (<see cref="DeviceAdded"/>). Authors are known
/// by their <see cref="PeerId"/>s, so roles are only safe with signatures. In a store that accepts unsigned updates, anybody can write as
/// the owner.
/// </para>
/// <para>
/// Immutable, compared by value. Looking up a role takes O(log n) for n devices and peers with roles. Revoking an owner takes O(n) for each
/// owner that is revoked with it.
/// </para>
/// </remarks>
public sealed partial class AccessControl : IEquatable<AccessControl>
{
    private static readonly ImmutableSortedDictionary<PeerId, AccessGrant> NoGrants = ImmutableSortedDictionary<PeerId, AccessGrant>.Empty;

    private readonly PeopleTable _people;

    // Null until the store keeps places.
    private readonly RefusedPlaces? _places;

    private AccessControl(
        PeerId? rootOwner,
        AccessRole defaultRole,
        ImmutableSortedDictionary<PeerId, AccessGrant> grants,
        PeopleTable people,
        RefusedPlaces? places,
        int minimumVersion = 1)
    {
        _people = people;
        _places = places;
        MinimumVersion = minimumVersion;
        RootOwner = rootOwner;
        DefaultRole = defaultRole;
        Grants = grants;
    }

    /// <summary>The value before the genesis is applied. No peer has a role, and none can be given one.</summary>
    public static AccessControl Initial { get; } = new(null, AccessRole.None, NoGrants, PeopleTable.Empty, places: null);

    /// <summary>
    /// The owner above all others: the one that the genesis names, or its successor after an <see cref="OwnershipTransferred"/>.
    /// <see langword="null"/> before the genesis is applied.
    /// </summary>
    public PeerId? RootOwner { get; }

    /// <summary>The role of every peer to which no owner gave a role: <see cref="Genesis.DefaultRole"/>.</summary>
    public AccessRole DefaultRole { get; }

    /// <summary>
    /// The peers to which an owner gave a role, and those whose role was taken away, in the order of their ids. The root owner is not among
    /// them.
    /// </summary>
    public ImmutableSortedDictionary<PeerId, AccessGrant> Grants { get; }

    /// <summary>
    /// The lowest version of the application (<see cref="GossipStoreAttribute.Version"/>) whose reducers and guards still apply; 1 until an
    /// owner raises it with <see cref="MinimumVersionRaised"/>. After that action in the order, updates that an earlier version wrote are
    /// treated as if the minimum version had written them.
    /// </summary>
    public int MinimumVersion { get; }

    /// <summary>
    /// The role of <paramref name="peer"/>, which is a key or a person's id. A device has the role of its person, but is at most a writer.
    /// A removed key has <see cref="AccessRole.None"/>.
    /// </summary>
    public AccessRole RoleOf(PeerId peer)
    {
        if (!_people.Devices.TryGetValue(peer, out var device)) return OwnRoleOf(peer);
        var role = device.IsRemoved ? AccessRole.None : OwnRoleOf(device.Person);
        return role == AccessRole.Owner ? AccessRole.Writer : role;
    }

    /// <summary>The role of the update's author.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="context"/> is <see langword="null"/>.</exception>
    public AccessRole RoleOf(ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return RoleOf(context.Source.Peer);
    }

    /// <summary>
    /// Whether updates of <paramref name="peer"/> take effect. Check this before you dispatch, because updates without effect are logged
    /// all the same.
    /// </summary>
    public bool MayWrite(PeerId peer) => RoleOf(peer) >= AccessRole.Writer;

    /// <summary>
    /// Whether the update's author is a writer or an owner. Use it in guards of actions marked <see cref="IOpenAction"/>.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="context"/> is <see langword="null"/>.</exception>
    public bool MayWrite(ReplayContext context) => RoleOf(context) >= AccessRole.Writer;

    /// <summary>Whether <paramref name="peer"/> is an owner.</summary>
    public bool IsOwner(PeerId peer) => RoleOf(peer) == AccessRole.Owner;

    /// <summary>Whether the update's author is an owner. Use it in guards of actions that only owners may write.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="context"/> is <see langword="null"/>.</exception>
    public bool IsOwner(ReplayContext context) => RoleOf(context) == AccessRole.Owner;

    /// <summary>
    /// Whether both peers are owners, and <paramref name="junior"/> got this role from <paramref name="senior"/> or from an owner below
    /// <paramref name="senior"/>. No owner is above itself.
    /// </summary>
    public bool IsAbove(PeerId senior, PeerId junior)
    {
        // The loop ends at the root owner, because there are no cycles. Only a peer that is not an owner can be made an owner, and no owner
        // is below such a peer. So a new owner is never above the owner that gave it the role.
        while (junior != RootOwner && Grants.TryGetValue(junior, out var grant) && grant.Role == AccessRole.Owner)
        {
            if (grant.By == senior) return true;
            junior = grant.By;
        }

        return false;
    }

    /// <summary>Whether both values have the same root owner, default role, grants, minimum version, persons and devices.</summary>
    public bool Equals(AccessControl? other) =>
        ReferenceEquals(this, other)
        || (other is not null
            && RootOwner == other.RootOwner
            && DefaultRole == other.DefaultRole
            && MinimumVersion == other.MinimumVersion
            && Grants.Count == other.Grants.Count
            && Grants.SequenceEqual(other.Grants)
            && _people.HasSameEntries(other._people)
            && (_places?.HasSameEntries(other._places) ?? other._places is null));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as AccessControl);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(RootOwner, DefaultRole, Grants.Count);

    /// <summary>The role of a person, whether or not its id is a removed key.</summary>
    private AccessRole OwnRoleOf(PeerId person) =>
        person == RootOwner ? AccessRole.Owner
        : Grants.TryGetValue(person, out var grant) ? grant.Role
        : DefaultRole;

    private AccessControl With(ImmutableSortedDictionary<PeerId, AccessGrant> grants, PeopleTable? people = null) =>
        new(RootOwner, DefaultRole, grants, people ?? _people, _places, MinimumVersion);

    /// <summary>
    /// Describes the value for people: the root owner, the default role, the number of <see cref="Grants"/>, a minimum version that was
    /// raised, and the number of <see cref="Persons"/> if there are any.
    /// </summary>
    public override string ToString() =>
        RootOwner is { } owner
            ? $"owner {owner.ToString("S", null)}, others {DefaultRole}, {Grants.Count} with a role of their own"
                + (MinimumVersion > 1 ? $", minimum version {MinimumVersion}" : "")
                + (Persons.IsEmpty ? "" : $", persons: {Persons.Count}")
            : "before the genesis";
}

/// <summary>The last change of a peer's role.</summary>
/// <param name="Role">The role since this change; <see cref="AccessRole.None"/> if it was taken away.</param>
/// <param name="By">
/// The owner that gave the role, or the peer that took it away. If an owner hands over to a successor (<see cref="OwnershipTransferred"/>),
/// the roles that it gave count as given by the successor. If the role is that of an owner, this is the owner directly above.
/// </param>
public readonly record struct AccessGrant(AccessRole Role, PeerId By);

using System.ComponentModel;
using Scuttlegen.People;

namespace Scuttlegen;

/// <content>The guards and reducers. The store calls them.</content>
public sealed partial class AccessControl
{
    /// <summary>Sets the root owner and the default role, which come from the genesis.</summary>
    [Reducer]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static AccessControl Begin(AccessControl state, Genesis genesis)
    {
        ArgumentNullException.ThrowIfNull(genesis);
        return new(genesis.Owner, genesis.DefaultRole, NoGrants, PeopleTable.Empty, places: null);
    }

    /// <summary>
    /// Whether the author may write this update. The author must be a writer or an owner, unless the action is an
    /// <see cref="IOpenAction"/>. A removed key may write nothing. The store calls this guard for every gossiped action.
    /// </summary>
    [Guard]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static bool IsAllowed(AccessControl state, object action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(context);
        return action is IOpenAction ? !state.IsRemoved(context.Source.Peer) : state.MayWrite(context);
    }

    /// <summary>
    /// Whether the author may give this role to this peer. The author must be an owner, the peer must not be one, and the role must be
    /// reader, writer or owner. A device has no role of its own, and a removed key cannot become an owner.
    /// </summary>
    [Guard]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static bool MayGrant(AccessControl state, AccessGranted action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);
        return action.Role is AccessRole.Reader or AccessRole.Writer or AccessRole.Owner
            && state.IsOwner(context)
            && !state.IsOwner(action.Peer)
            && !state._people.WasAdded(action.Peer)
            && !(action.Role == AccessRole.Owner && state.IsRemoved(action.Peer));
    }

    /// <summary>
    /// Whether the author may take this peer's role away. An owner may revoke the owners below it (<see cref="IsAbove"/>), and any peer
    /// that is not an owner. Any peer may give up a role that an owner gave it. A device has no role of its own to take away.
    /// </summary>
    [Guard]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static bool MayRevoke(AccessControl state, AccessRevoked action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);
        ArgumentNullException.ThrowIfNull(context);
        var (author, peer) = (context.Source.Peer, action.Peer);
        if (state._people.WasAdded(peer)) return false;

        // A peer can give up only a role that an owner gave it. Each revocation leaves an entry in the state. If peers without such a role
        // could revoke themselves, anybody could fill the state with entries of new peers.
        if (author == peer) return state.Grants.TryGetValue(peer, out var own) && own.Role != AccessRole.None;
        return state.IsOwner(peer) ? state.IsAbove(author, peer) : state.IsOwner(author);
    }

    /// <summary>
    /// Whether the author may pass its place as an owner to this peer. The author must be an owner, and the peer must not be one, nor a
    /// device or a removed key.
    /// </summary>
    [Guard]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static bool MayTransfer(AccessControl state, OwnershipTransferred action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);

        // Refuse the default id, because it belongs to no peer.
        return state.IsOwner(context) && !state.IsOwner(action.To) && action.To != default && !state._people.Devices.ContainsKey(action.To);
    }

    /// <summary>Gives a role.</summary>
    [Reducer]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static AccessControl Grant(AccessControl state, AccessGranted action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);
        ArgumentNullException.ThrowIfNull(context);
        return state.With(state.Grants.SetItem(action.Peer, new AccessGrant(action.Role, context.Source.Peer)));
    }

    /// <summary>
    /// Takes a role away. If the peer is an owner, the roles that it gave are taken away too, and the devices that it added are removed.
    /// With <see cref="AccessRevoked.KeepGrants"/> they remain instead, and count as given by the owner directly above the peer.
    /// </summary>
    [Reducer]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static AccessControl Revoke(AccessControl state, AccessRevoked action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);
        ArgumentNullException.ThrowIfNull(context);
        var (author, peer) = (context.Source.Peer, action.Peer);
        var remaining = state.IsOwner(peer)
            ? action.KeepGrants ? state.Inherit(peer, state.Grants[peer].By) : state.RevokeGrantsOf(peer, author)
            : state;
        return remaining.With(remaining.Grants.SetItem(peer, new AccessGrant(AccessRole.None, author)));
    }

    /// <summary>
    /// Passes the author's place as an owner to another peer. The roles that the author gave then count as given by that peer, and the
    /// author becomes a writer.
    /// </summary>
    [Reducer]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static AccessControl Transfer(AccessControl state, OwnershipTransferred action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);
        ArgumentNullException.ThrowIfNull(context);
        var (author, to) = (context.Source.Peer, action.To);
        var inherited = state.Inherit(author, to);
        var grants = inherited.Grants;

        // A root owner has no entry among the grants, so remove the entry of a peer that becomes the root owner.
        var isRoot = author == state.RootOwner;
        grants = isRoot ? grants.Remove(to) : grants.SetItem(to, new AccessGrant(AccessRole.Owner, state.Grants[author].By));
        grants = grants.SetItem(author, new AccessGrant(AccessRole.Writer, to));
        return new(isRoot ? to : state.RootOwner, state.DefaultRole, grants, inherited._people, state._places, state.MinimumVersion);
    }

    /// <summary>Whether the author is an owner, and the action would raise the minimum version.</summary>
    [Guard(Since = 2)]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static bool MayRaiseMinimumVersion(AccessControl state, MinimumVersionRaised action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        return state.IsOwner(context) && MinimumAfter(action, context) > state.MinimumVersion;
    }

    /// <summary>
    /// Raises the minimum version. A store has this action only if it is at version 2 or later, or has reducers or guards for such a
    /// version.
    /// </summary>
    [Reducer(Since = 2)]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static AccessControl RaiseMinimumVersion(AccessControl state, MinimumVersionRaised action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        return new(state.RootOwner, state.DefaultRole, state.Grants, state._people, state._places, MinimumAfter(action, context));
    }

    private static int MinimumAfter(MinimumVersionRaised action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(action);
        ArgumentNullException.ThrowIfNull(context);

        // Limit the minimum to the author's version. Otherwise it could name a future version. An upgrade to that version would then apply
        // its new reducers and guards to updates that are in the log already, and so change the state.
        return Math.Min(action.Version, context.Version);
    }

    /// <summary>Returns a copy in which the roles and devices from <paramref name="from"/> count as from <paramref name="to"/>.</summary>
    private AccessControl Inherit(PeerId from, PeerId to)
    {
        var grants = Grants;
        foreach (var (peer, grant) in Grants)
        {
            if (grant.Role != AccessRole.None && grant.By == from) grants = grants.SetItem(peer, grant with { By = to });
        }

        return With(grants, _people.Inherit(from, to));
    }

    /// <summary>
    /// Returns a copy without the roles that <paramref name="owner"/> gave. If <paramref name="owner"/> made another peer an owner, the
    /// roles that this new owner gave are taken away too, and so on. <paramref name="author"/> is recorded as the peer that took them away.
    /// The devices that these owners added are removed. Otherwise a revoked owner could keep writing, as a device of another person.
    /// </summary>
    private AccessControl RevokeGrantsOf(PeerId owner, PeerId author)
    {
        var grants = Grants;
        foreach (var (peer, grant) in Grants)
        {
            if (grant.Role != AccessRole.None && (grant.By == owner || IsAbove(owner, grant.By)))
                grants = grants.SetItem(peer, new AccessGrant(AccessRole.None, author));
        }

        var people = _people;
        foreach (var (key, device) in _people.Devices)
        {
            if (!device.IsRemoved && (device.By == owner || IsAbove(owner, device.By))) people = people.Remove(key, author);
        }

        return With(grants, people);
    }
}

using System.ComponentModel;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <content>Keeps the places of refused edits: see <see cref="GossipStoreAttribute.KeepsPlacesSince"/>.</content>
public sealed partial class AccessControl
{
    /// <summary>For generated code. Lets the next update's edits refer to the places in a state.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static void OfferPlaces(AccessControl state, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(context);
        context.RefusedPlaces = state._places is { IsEmpty: false } places ? places : null;
    }

    /// <summary>
    /// For generated code. Lets the edits of all versions keep their places from now on. A version that keeps places does this when it
    /// changes a role, because the revoked writer may still run an older build.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static AccessControl BeginKeepingPlaces(AccessControl state)
    {
        ArgumentNullException.ThrowIfNull(state);
        return state._places is null ? state.With(RefusedPlaces.Empty) : state;
    }

    /// <summary>For generated code. Adds the places of a refused action, if its author may write or has had a role.</summary>
    /// <param name="state">The roles before the update.</param>
    /// <param name="entry">The action.</param>
    /// <param name="context">The context of the replay.</param>
    /// <param name="places">The places of its edit; <see langword="null"/> if it inserts nothing.</param>
    /// <param name="isOfKeepingVersion">Whether its version keeps places. Older ones do so once the keeping has begun.</param>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static AccessControl KeepPlaces(
        AccessControl state, in LogEntry entry, ReplayContext context, byte[]? places, bool isOfKeepingVersion)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(context);

        if ((state._places ?? (isOfKeepingVersion ? RefusedPlaces.Empty : null)) is not { } kept) return state;

        // A store takes a new update that changes the state for one that is not refused.
        if (places is null || context.IsWriting) return state;
        context.Enter(in entry, reducer: "");

        // The places stay for good, so strangers must leave none.
        if (!HasGrant(state, context.Source.Peer)) return state;
        return state.With(kept.Add(context.Source, context.Sequence, context.Part, places));
    }

    /// <summary>For generated code. Whether a key's person was given a role, has lost one, or may write.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static bool HasGrant(AccessControl state, PeerId peer)
    {
        ArgumentNullException.ThrowIfNull(state);
        var person = state.PersonOf(peer).Id;
        return state.Grants.ContainsKey(person) || state.RootOwner == person || state.DefaultRole == AccessRole.Writer;
    }

    private AccessControl With(RefusedPlaces places) => new(RootOwner, DefaultRole, Grants, _people, places, MinimumVersion);
}

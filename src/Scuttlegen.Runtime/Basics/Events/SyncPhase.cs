namespace Scuttlegen.Sync;

/// <summary>
/// How far a store is in sync with other peers. If several phases apply, the status has the first of these. Actions can be dispatched in
/// every phase.
/// </summary>
public enum SyncPhase
{
    /// <summary>The server refuses this user or device, or the state says that this peer's key was removed or lost its role.</summary>
    LockedOut,

    /// <summary>The server wants the user to sign in, or to sign in again.</summary>
    SignedOut,

    /// <summary>
    /// This build cannot read an accepted update or the snapshot of the log, or an owner requires a later version. Without an authority,
    /// the updates of all writers count as accepted.
    /// </summary>
    UpgradeRequired,

    /// <summary>Neither a peer with another key nor an archive answers. With an authority, no answer of the authority arrives.</summary>
    Offline,

    /// <summary>This peer is still comparing, fetching or applying what the other side has.</summary>
    CatchingUp,

    /// <summary>
    /// The other side answers, but this peer cannot follow it, or its updates are not decided. <see cref="SyncStatus.Cause"/> says why.
    /// </summary>
    Stalled,

    /// <summary>This peer has all that the other side last reported. Updates of its own may still be pending.</summary>
    UpToDate,
}

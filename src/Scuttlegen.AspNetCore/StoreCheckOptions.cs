namespace Scuttlegen.AspNetCore;

/// <summary>Says when a health check reports a store as degraded or unhealthy.</summary>
public sealed record StoreCheckOptions
{
    /// <summary>
    /// How many other peers must be present. Default 0, because a server may be the only peer until somebody connects. For a server that
    /// belongs to a cluster, set it to 1. If browsers or users' stores connect to that server, also set <see cref="PeerFilter"/>. At
    /// least 0.
    /// </summary>
    public int MinPeers { get; init; }

    /// <summary>
    /// Says which peers count for <see cref="MinPeers"/>, for example those that have the name of a server
    /// (<see cref="StoreOptions.PeerName"/>). Default <see langword="null"/>: all peers count, also browsers and the stores of users.
    /// </summary>
    public Func<PeerInfo, bool>? PeerFilter { get; init; }

    /// <summary>How long the storage may take to write updates. Default 5 s. More than 0.</summary>
    public TimeSpan StoringTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The store is unhealthy once it has not synced for this long (<see cref="Sync.StoreSync.TimeSinceSync"/>). Choose several heartbeat
    /// intervals at least. Default <see langword="null"/>: it may be offline for any time. More than 0.
    /// </summary>
    public TimeSpan? SyncTimeout { get; init; }

    /// <summary>
    /// Whether the store is unhealthy until it has synced once (<see cref="Sync.SyncStatus.HasSynced"/>). Its storage remembers that, so it
    /// can restart offline. Default <see langword="null"/>: only if it has opened with an empty log, has an archive or dials a peer, and
    /// has not just created its invitation.
    /// </summary>
    public bool? RequiresFirstSync { get; init; }

    /// <summary>
    /// How long a copy or a restored backup is unhealthy while it has not caught up (<see cref="Sync.StoreSync.TimeSinceRestore"/>).
    /// After that, it is degraded until it has. Default <see langword="null"/>: the check ignores restores. At least 0.
    /// </summary>
    public TimeSpan? RestoreTimeout { get; init; }

    /// <summary>
    /// How long the health check ignores an unreachable archive. A cluster of NATS needs some seconds to elect a leader.
    /// Default 0. At least 0.
    /// </summary>
    public TimeSpan ArchiveGracePeriod { get; init; }

    /// <summary>Whether the store is unhealthy while its role does not let it write. Default <see langword="false"/>.</summary>
    public bool RequiresWriteAccess { get; init; }
}

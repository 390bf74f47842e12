namespace Scuttlegen.Sync;

/// <summary>Why a store is stalled, offline or limited, for a page to put into its own words. Later versions may add causes.</summary>
public enum SyncCause
{
    // Heartbeats carry these numbers, so they never change.

    /// <summary>The phase says all that is known.</summary>
    None = 0,

    /// <summary>The server decides nothing for now, for example after a restore. It may also lack updates.</summary>
    ServerPaused = 1,

    /// <summary>The server has reached a limit of open rooms, connections or memory.</summary>
    ServerFull = 2,

    /// <summary>The server cannot serve the room, for example because its disk is full or its database is down.</summary>
    ServerFailure = 3,

    /// <summary>The room has reached the size that its server allows. The store may be up to date nevertheless.</summary>
    RoomFull = 4,

    /// <summary>The clocks of two peers differ by many hours, or did when an update was written. Check their dates.</summary>
    Clock = 5,

    /// <summary>This key's updates have had no verdict for 30 seconds.</summary>
    NoVerdict = 6,

    /// <summary>This peer lacks a room key.</summary>
    MissingRoomKey = 7,

    /// <summary>The snapshot with which the log begins is lost, unusable or not here yet.</summary>
    MissingSnapshot = 8,

    /// <summary>The history is halted (<see cref="StoreHealth.Halt"/>).</summary>
    Halted = 9,

    /// <summary>This device or its user has written faster than the server allows. Pending updates wait for their turn.</summary>
    Throttled = 10,

    /// <summary>The server cannot read some rows from its database. They may be old, or in a stalled store missing.</summary>
    MirrorFailure = 11,

    /// <summary>Pending updates wait for a decision that fails on the server. Its operator can see why.</summary>
    DecisionFailure = 12,

    /// <summary>The host takes no pending updates, because this user may now only read.</summary>
    ReadOnly = 13,

    /// <summary>One of this peer's <see cref="Quotas"/>, such as the limit of sources, keeps out the updates of a writer.</summary>
    Quota = 14,

    /// <summary>This peer cannot take a writer's updates from the archive, for example because an entry is missing or damaged.</summary>
    Archive = 15,
}

using Scuttlegen.Sync;
using static Scuttlegen.Monitoring.ProblemSeverity;
using static Scuttlegen.Sync.SyncPhase;

namespace Scuttlegen.Monitoring;

/// <summary>
/// All that can be wrong with an open store. The sync status, health, health check, metrics and log derive from this list. If several
/// conditions give the same phase, the first one gives its cause.
/// </summary>
internal enum StoreCondition
{
    Forbidden,
    Revoked,
    Unauthenticated,
    Fault,
    BelowMinimumVersion,
    UnreadableUpdates,
    LaterWriter,
    Halted,
    LockedSnapshot,
    UnreadableSnapshot,
    LockedConfirmations,
    LostSnapshot,
    LockedUpdates,
    ClockBehind,
    AuthorityPaused,
    NoBeginning,
    ServerStalled,
    ReadOnly,
    Muted,
    StampsAhead,
    Throttled,
    DecisionFails,
    NoVerdict,
    WriterOverQuota,
    WriterMuted,
    ArchiveNotTaken,
    ArchiveHasLaterEntry,
    MirrorFails,
    RoomFull,
    NoOwner,
    NoRole,
    DeviceOverQuota,
    UpgradeAdvised,
    Diverged,
    DirectFramesRefused,
    ArchiveFails,
    BridgeFails,
    CutFails,
    BackupFails,
    EvidenceKept,
    PoisonUpdate,
    Disconnected,
}

/// <summary>How a condition is shown. <c>ConditionTests</c> has the reason for each place that ignores one.</summary>
internal readonly struct ConditionRule(string name, ProblemSeverity severity, SyncPhase? phase, SyncCause cause = SyncCause.None)
{
    /// <summary>Its label in metrics.</summary>
    public string Name => name;

    /// <summary>Its effect on the health check. A new cause of <see cref="Unhealthy"/> needs an option.</summary>
    public ProblemSeverity Severity { get; } = severity;

    /// <summary>The phase that it gives; <see langword="null"/> if the phase ignores it.</summary>
    public SyncPhase? Phase => phase;

    /// <summary>The cause that goes with the phase.</summary>
    public SyncCause Cause => cause;

    /// <summary>Whether the state lacks data that other peers have, so that the first sync is not complete.</summary>
    public bool LacksData { get; init; }

    /// <summary>Whether a wait for the store to be up to date lasts while the condition holds.</summary>
    public bool HoldsWaits { get; init; } = true;

    public bool IsLogged { get; init; } = severity > Notice;

    /// <summary>Whether it is logged as an error, and not as a warning.</summary>
    public bool IsError { get; init; }

    /// <summary>Whether the metric of problems counts it.</summary>
    public bool IsCounted { get; init; } = true;

    public static ConditionRule Of(StoreCondition condition) => condition switch
    {
        StoreCondition.Forbidden => new("access", Degraded, LockedOut),
        StoreCondition.Revoked => new("access", Degraded, LockedOut),
        StoreCondition.Unauthenticated => new("access", Degraded, SignedOut),
        StoreCondition.Fault => new("fault", Unhealthy, phase: null),
        StoreCondition.BelowMinimumVersion => new("upgrade", Unhealthy, UpgradeRequired) { LacksData = true },
        StoreCondition.UnreadableUpdates => new("upgrade", Degraded, UpgradeRequired) { LacksData = true },
        StoreCondition.LaterWriter => new("upgrade", Degraded, UpgradeRequired) { LacksData = true },
        StoreCondition.Halted => new("halt", Unhealthy, Stalled, SyncCause.Halted) { LacksData = true },
        StoreCondition.LockedSnapshot => new("key", Degraded, Stalled, SyncCause.MissingRoomKey) { LacksData = true },
        StoreCondition.UnreadableSnapshot => new("cut", Unhealthy, Stalled, SyncCause.MissingSnapshot) { LacksData = true },
        StoreCondition.LockedConfirmations => new("key", Degraded, Stalled, SyncCause.MissingRoomKey) { LacksData = true },
        StoreCondition.LostSnapshot => new("cut", Unhealthy, Stalled, SyncCause.MissingSnapshot) { LacksData = true },
        StoreCondition.LockedUpdates => new("key", Degraded, Stalled, SyncCause.MissingRoomKey) { LacksData = true },
        StoreCondition.ClockBehind => new("clock", Degraded, Stalled, SyncCause.Clock) { LacksData = true },
        StoreCondition.AuthorityPaused => new("authority", Unhealthy, Stalled, SyncCause.ServerPaused),
        StoreCondition.NoBeginning => new("cut", Degraded, Stalled, SyncCause.MissingSnapshot) { LacksData = true },
        StoreCondition.ServerStalled => new("server", Degraded, Stalled, SyncCause.ServerFailure),
        StoreCondition.ReadOnly => new("access", Degraded, Stalled, SyncCause.ReadOnly),
        StoreCondition.Muted => new("clock", Degraded, Stalled, SyncCause.Clock),
        StoreCondition.StampsAhead => new("clock", Degraded, Stalled, SyncCause.Clock),
        StoreCondition.Throttled => new("server", Notice, Stalled, SyncCause.Throttled) { IsCounted = false },
        StoreCondition.DecisionFails => new("server", Degraded, Stalled, SyncCause.DecisionFailure),
        StoreCondition.NoVerdict => new("server", Degraded, Stalled, SyncCause.NoVerdict),
        StoreCondition.WriterOverQuota => new("quota", Degraded, Stalled, SyncCause.Quota) { LacksData = true },
        StoreCondition.WriterMuted => new("clock", Degraded, Stalled, SyncCause.Clock),
        StoreCondition.ArchiveNotTaken => new("archive", Degraded, Stalled, SyncCause.Archive) { LacksData = true },
        StoreCondition.ArchiveHasLaterEntry => new("archive", Degraded, Stalled, SyncCause.Archive) { HoldsWaits = false },
        StoreCondition.MirrorFails => new("server", Degraded, UpToDate, SyncCause.MirrorFailure),
        StoreCondition.RoomFull => new("server", Degraded, UpToDate, SyncCause.RoomFull),
        StoreCondition.NoOwner => new("access", Degraded, phase: null) { IsError = true },
        StoreCondition.NoRole => new("access", Degraded, phase: null),
        StoreCondition.DeviceOverQuota => new("quota", Degraded, phase: null),
        StoreCondition.UpgradeAdvised => new("upgrade", Degraded, phase: null),
        StoreCondition.Diverged => new("divergence", Degraded, phase: null),
        StoreCondition.DirectFramesRefused => new("access", Degraded, phase: null),
        StoreCondition.ArchiveFails => new("archive", Degraded, phase: null),
        StoreCondition.BridgeFails => new("bridge", Degraded, phase: null),
        StoreCondition.CutFails => new("compaction", Degraded, phase: null),
        StoreCondition.BackupFails => new("backup", Degraded, phase: null),
        StoreCondition.EvidenceKept => new("erasure", Notice, phase: null) { IsLogged = true, IsCounted = false },
        StoreCondition.PoisonUpdate => new("poison", Degraded, phase: null) { IsCounted = false },
        StoreCondition.Disconnected => new("disconnection", Notice, phase: null),
        _ => throw new ArgumentOutOfRangeException(nameof(condition), condition, "The condition has no rule."),
    };
}

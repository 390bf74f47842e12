using Microsoft.Extensions.Logging;
using Scuttlegen.Monitoring;
using Scuttlegen.Sync;
using Scuttlegen.Upgrades;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Writes events to the application's log. Each type of event has an id there, so that operators can filter the log. An id never changes,
/// and is never given to another message. The ids of other messages are in <see cref="StoreLog"/>.
/// </summary>
internal static class EventLog
{
    private static readonly Dictionary<Type, (int Id, LogLevel Level)> Entries = new()
    {
        // Peers and the network.
        [typeof(PeerJoined)] = (1001, LogLevel.Information),
        [typeof(PeerLeft)] = (1002, LogLevel.Information),
        [typeof(TransportConnected)] = (1003, LogLevel.Information),
        [typeof(TransportDisconnected)] = (1004, LogLevel.Warning),
        [typeof(TransportTooNarrow)] = (1005, LogLevel.Warning),
        [typeof(FramesLost)] = (1006, LogLevel.Warning),
        [typeof(FrameRefused)] = (1007, LogLevel.Warning),
        [typeof(PeerBlocked)] = (1008, LogLevel.Warning),
        [typeof(ArchiveReached)] = (1009, LogLevel.Information),
        [typeof(ArchiveFailed)] = (1010, LogLevel.Warning),
        [typeof(DirectFramesRefused)] = (1031, LogLevel.Warning),

        // Whether updates take effect.
        [typeof(UpdateRefused)] = (1021, LogLevel.Warning),
        [typeof(UpdateNoLongerRefused)] = (1022, LogLevel.Information),
        [typeof(ReducerThrew)] = (1023, LogLevel.Error),
        [typeof(UpdateVoided)] = (1024, LogLevel.Warning),
        [typeof(UnknownKind)] = (1025, LogLevel.Warning),
        [typeof(UpdatesUndecryptable)] = (1026, LogLevel.Warning),
        [typeof(BodyVoided)] = (1027, LogLevel.Warning),
        [typeof(AdmissionThrew)] = (1028, LogLevel.Error),
        [typeof(UpdatesInDoubt)] = (1030, LogLevel.Warning),

        // Peers that differ.
        [typeof(DivergenceDetected)] = (1041, LogLevel.Error),
        [typeof(PeerRulesDiffer)] = (1042, LogLevel.Warning),
        [typeof(CommutationBroken)] = (1043, LogLevel.Error),
        [typeof(StateNotHashed)] = (1044, LogLevel.Warning),
        [typeof(DivergenceTraced)] = (1045, LogLevel.Error),
        [typeof(DivergenceNotTraced)] = (1046, LogLevel.Warning),
        [typeof(UpgradeNeeded)] = (1047, LogLevel.Warning),

        // Copied and restored storages.
        [typeof(IncarnationChanged)] = (1051, LogLevel.Warning),
        [typeof(ForkDetected)] = (1052, LogLevel.Warning),
        [typeof(FeedFrozen)] = (1053, LogLevel.Warning),
        [typeof(UpdatesReissued)] = (1054, LogLevel.Warning),
        [typeof(UpdatesWithdrawn)] = (1055, LogLevel.Warning),

        // Cuts of the log.
        [typeof(LogCut)] = (1061, LogLevel.Information),
        [typeof(UpdatesFollowCut)] = (1062, LogLevel.Information),
        [typeof(CutNotReadable)] = (1063, LogLevel.Warning),
        [typeof(SnapshotLacksUpdates)] = (1064, LogLevel.Warning),
        [typeof(UpdatesLeftBehind)] = (1065, LogLevel.Warning),
        [typeof(BeginningMissing)] = (1066, LogLevel.Warning),
        [typeof(SnapshotSuspect)] = (1067, LogLevel.Warning),
        [typeof(CutMissing)] = (1068, LogLevel.Error),

        // Failures of this store.
        [typeof(SubscriberThrew)] = (1071, LogLevel.Error),
        [typeof(HistoryHalted)] = (1072, LogLevel.Error),
        [typeof(AppendFailed)] = (1073, LogLevel.Error),
        [typeof(StoreFaulted)] = (1074, LogLevel.Critical),

        // The confirmed order.
        [typeof(ConfirmationsLost)] = (1081, LogLevel.Error),
        [typeof(AuthorityPaused)] = (1082, LogLevel.Error),
        [typeof(PoisonUpdateRejected)] = (1083, LogLevel.Error),
    };

    /// <summary>The names of all events.</summary>
    public static IEnumerable<string> Names => Entries.Keys.Select(static type => type.Name);

    /// <summary>Writes an event.</summary>
    /// <param name="logger">The log.</param>
    /// <param name="happened">The event.</param>
    /// <param name="exception">An exception whose stack trace helps to find the cause.</param>
    public static void Write(ILogger logger, StoreEvent happened, Exception? exception = null)
    {
        var (id, level) = Entries[happened.GetType()];
        if (IsHarmless(happened)) level = LogLevel.Information;
        exception ??= (happened as ReducerThrew)?.Exception;
        logger.Log(level, new EventId(id, happened.GetType().Name), exception, "{Event}", happened.Message);
    }

    private static bool IsHarmless(StoreEvent happened) =>
        happened is TransportDisconnected { IsFailure: false } or DirectFramesRefused { HasEnded: true }
            or FeedFrozen { UpdatesRemoved: 0 };
}

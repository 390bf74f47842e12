using Microsoft.Extensions.Logging;

namespace Scuttlegen.Sync;

/// <summary>The log messages about the sync status. Never change the id of a message.</summary>
internal static partial class SyncLog
{
    private const string WhoMeets = "Peers meet only if their stores have the same Name, the same Room and one shared Genesis.";

    [LoggerMessage(1140, LogLevel.Warning, "The stored sync status cannot be read under the key '{Key}', and is left out: {Reason}")]
    public static partial void StatusNotRead(this ILogger logger, string key, string reason);

    [LoggerMessage(1141, LogLevel.Warning, "The sync status was not stored. The store tries again later: {Reason}")]
    public static partial void StatusNotStored(this ILogger logger, string reason);

    [LoggerMessage(1142, LogLevel.Warning, "The search for this peer's refused updates has failed. The store tries again later: {Reason}")]
    public static partial void RefusalsNotFound(this ILogger logger, string reason);

    [LoggerMessage(
        1143,
        LogLevel.Warning,
        "The store ends with {Count} of its own updates only in memory. No peer or archive has answered, so they are lost unless one was "
        + "listening. Add UseSqlite to keep them here, or an archive for peers that come later. To wait for a peer, call "
        + "Sync.WhenUpToDateAsync. " + WhoMeets)]
    public static partial void OnlyCopyDropped(this ILogger logger, ulong count);

    [LoggerMessage(
        1144,
        LogLevel.Warning,
        "The first sync needs an answer from another peer or an archive, and is still awaited. {Detail} "
        + "If this peer may be alone, give its transport an archive, or cancel the wait. " + WhoMeets)]
    public static partial void FirstSyncAwaited(this ILogger logger, string detail);

    [LoggerMessage(
        1139,
        LogLevel.Warning,
        "The peer {Source:S} has the same key as this one, so it does not count for syncing, and waits may be slow or end too early. "
        + "Give each instance its own key, or set SyncsWithSameKey on all of them.")]
    public static partial void SameKeyMet(this ILogger logger, Source source);

    [LoggerMessage(1148, LogLevel.Error, "The store has a serious problem ({Problem}): {Detail}")]
    public static partial void SeriousProblemBegan(this ILogger logger, string problem, string detail);

    [LoggerMessage(1145, LogLevel.Warning, "The store has a problem ({Problem}): {Detail}")]
    public static partial void ProblemBegan(this ILogger logger, string problem, string detail);

    [LoggerMessage(1146, LogLevel.Information, "This problem ({Problem}) has ended: {Detail}")]
    public static partial void ProblemEnded(this ILogger logger, string problem, string detail);

    [LoggerMessage(1147, LogLevel.Warning, "Cut {Number} may hide refusals of this peer's updates. The check has failed: {Reason}")]
    public static partial void CutNotReviewed(this ILogger logger, uint number, string reason);
}

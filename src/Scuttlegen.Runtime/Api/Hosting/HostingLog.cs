using Microsoft.Extensions.Logging;

namespace Scuttlegen.Hosting;

/// <summary>The log messages of the stores on a host. Never change the id of a message.</summary>
internal static partial class HostingLog
{
    [LoggerMessage(1160, LogLevel.Error, "The effect '{Effect}' has failed. It is tried again in {Seconds} s.")]
    public static partial void EffectFailed(this ILogger logger, Exception exception, string effect, double seconds);

    [LoggerMessage(1161, LogLevel.Information, "Its stored updates are being applied. It opens when that is done.")]
    public static partial void RoomFolds(this ILogger logger);

    [LoggerMessage(1162, LogLevel.Information, "Its stored updates were applied in {Seconds:0.0} s.")]
    public static partial void RoomFolded(this ILogger logger, double seconds);

    [LoggerMessage(1163, LogLevel.Error, "The effect '{Effect}' has missed {Updates} updates, which are no longer in the log.")]
    public static partial void EffectMissedUpdates(this ILogger logger, string effect, ulong updates);

    [LoggerMessage(1164, LogLevel.Warning, "{Effect} skips the action with the key {Key}, as SkipAsync has asked.")]
    public static partial void WorkSkipped(this ILogger logger, string effect, string key);

    [LoggerMessage(
        1169,
        LogLevel.Warning,
        "The mirror's query could not read an edited '{Row}' by its key. A conditional patch may conflict with its author's earlier edit.")]
    public static partial void EditNotReadBack(this ILogger logger, Exception exception, string row);

    [LoggerMessage(1165, LogLevel.Error, "{Work} has failed. It is tried again in {Seconds} s.")]
    public static partial void WorkFailed(this ILogger logger, Exception exception, string work, double seconds);

    [LoggerMessage(1166, LogLevel.Information, "The database had decided the update {Stamp}. The log has that verdict now.")]
    public static partial void DecisionRecovered(this ILogger logger, Stamp stamp);

    [LoggerMessage(
        1167,
        LogLevel.Error,
        "The effect '{Effect}' has left out the answer '{Kind}' for the update {Stamp}, because an earlier attempt had dispatched it. "
        + "A later answer may have undone it. Check the room, and call SkipAsync with the key {Key}. "
        + "In the effect, pass 'again' to DispatchAsync.")]
    public static partial void AnswerLeftOut(this ILogger logger, string effect, string kind, Stamp stamp, string key);
}

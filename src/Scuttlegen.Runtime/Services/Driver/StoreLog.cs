using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>
/// The log messages of a store, apart from those for its events (<see cref="EventLog"/>). Never change the id of a message.
/// </summary>
internal static partial class StoreLog
{
    /// <summary>
    /// At the previous opening, the process ended while it applied the stored updates, perhaps because one of them killed it.
    /// </summary>
    [LoggerMessage(1101, LogLevel.Error, "{Reason}")]
    public static partial void ReplayCrashed(this ILogger logger, string reason);

    [LoggerMessage(
        1102,
        LogLevel.Warning,
        "The storage cannot note that a replay began or ended, so a crash during a replay may go unnoticed: {Reason}")]
    public static partial void ReplayNotNoted(this ILogger logger, string reason);

    [LoggerMessage(
        1103,
        LogLevel.Warning,
        "The store cannot read or write the last sequence that it has used, "
        + "so it may not notice when its storage is restored from a backup: {Reason}")]
    public static partial void MarkNotKept(this ILogger logger, string reason);

    /// <summary>The log was not cut, although the options say that a cut is due. The message says why.</summary>
    [LoggerMessage(1107, LogLevel.Warning, "{Reason}")]
    public static partial void CutRefused(this ILogger logger, string reason);

    [LoggerMessage(1108, LogLevel.Error, "The log was not cut. The store tries it again in {Interval}.")]
    public static partial void CutFailed(this ILogger logger, Exception exception, TimeSpan interval);

    [LoggerMessage(1109, LogLevel.Warning, "The transport failed to send. Other peers get the updates later.")]
    public static partial void SendingFailed(this ILogger logger, Exception exception);

    [LoggerMessage(
        1110, LogLevel.Warning, "This peer could not join the transport under its new source {Source}. The store tries again.")]
    public static partial void RejoiningFailed(this ILogger logger, Exception exception, Source source);

    [LoggerMessage(
        1111,
        LogLevel.Information,
        "The newest updates were not sent before the store closed: {Reason} Other peers get them after it is opened again.")]
    public static partial void ClosedUnsent(this ILogger logger, string reason);

    [LoggerMessage(1112, LogLevel.Warning, "The store or its link to the transport did not close cleanly: {Reason}")]
    public static partial void ClosingFailed(this ILogger logger, string reason);

    [LoggerMessage(1113, LogLevel.Error, "A subscriber to events threw.")]
    public static partial void EventSubscriberThrew(this ILogger logger, Exception exception);

    [LoggerMessage(
        1114, LogLevel.Error, "A listener of metrics or traces threw. Later exceptions of this store's listeners are not logged.")]
    public static partial void ListenerThrew(this ILogger logger, Exception exception);

    /// <summary>A reducer has written a value twice with one stamp, and its second write was lost. A store logs this once.</summary>
    [LoggerMessage(1115, LogLevel.Warning, "{Reason}")]
    public static partial void WriteLost(this ILogger logger, string reason);

    [LoggerMessage(
        1116,
        LogLevel.Warning,
        "The process ends before the store has stored or sent its last updates. Dispose the store before, with 'await using'.")]
    public static partial void NotFlushedAtExit(this ILogger logger);

    [LoggerMessage(
        1117,
        LogLevel.Warning,
        "The genesis makes other peers readers, but the state has no roles, so everybody may write. "
        + "Give the state a property of the type AccessControl.")]
    public static partial void RolesIgnored(this ILogger logger);

    [LoggerMessage(
        1118,
        LogLevel.Warning,
        "The store is disposed, so its new subscriber is never called. Do not return a store from the scope of its 'await using'.")]
    public static partial void SubscribedAfterDisposal(this ILogger logger);

    [LoggerMessage(
        1119,
        LogLevel.Warning,
        "A subscriber dispatches in each call, which calls it again. Subscribe with a selector, or make that change in the reducer.")]
    public static partial void SubscriberTriggersItself(this ILogger logger);

    [LoggerMessage(
        1121,
        LogLevel.Warning,
        "Undo has nothing to reverse, because all actions were dispatched to the store itself. Call Dispatch of the UndoStack instead.")]
    public static partial void UndoStackBypassed(this ILogger logger);

    [LoggerMessage(
        1120,
        LogLevel.Warning,
        "The store is registered twice for the room '{Room}'. The last registration that sets options counts. "
        + "To replace a registration, first call RemoveAll for the store.")]
    public static partial void RegisteredTwice(this ILogger logger, string room);

    [LoggerMessage(1124, LogLevel.Warning, "The record of layouts cannot be read or stored, so changed actions may go unnoticed: {Reason}")]
    public static partial void LayoutsNotKept(this ILogger logger, string reason);

    [LoggerMessage(
        1126,
        LogLevel.Warning,
        "Some updates ({Count}) may exist only on this disk: the other side has not confirmed them. Keep it, and open the store again.")]
    public static partial void ClosedWithPending(this ILogger logger, int count);

    [LoggerMessage(
        1132, LogLevel.Warning, "The snapshot passes over unreadable updates of peer {Author}, which had no right to write them.")]
    public static partial void UnreadablePassedOver(this ILogger logger, PeerId author);

    [LoggerMessage(
        1195,
        LogLevel.Information,
        "The store replays its log with the code that Hot Reload has edited. The analyzers check that code only in the next build.")]
    public static partial void CodeReloaded(this ILogger logger);
}

using System.Net;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Streams;

/// <summary>The messages of connections. Operators filter by their ids, so an id never changes, and is never given to another message.</summary>
internal static partial class StreamLog
{
    [LoggerMessage(2001, LogLevel.Information, "Listening on {Address}")]
    public static partial void Listening(this ILogger logger, IPEndPoint address);

    [LoggerMessage(2002, LogLevel.Warning, "A connection was not accepted: {Reason}")]
    public static partial void ConnectionNotAccepted(this ILogger logger, string reason);

    /// <summary>A peer could not be dialed, or this peer could not listen. It tries again.</summary>
    [LoggerMessage(2003, LogLevel.Information, "{Reason}")]
    public static partial void DialingFailed(this ILogger logger, string reason);

    [LoggerMessage(2004, LogLevel.Information, "Connected to {Remote}")]
    public static partial void Connected(this ILogger logger, string remote);

    [LoggerMessage(2005, LogLevel.Information, "Connection to {Remote} ended ({Reason}): {Message}")]
    public static partial void ConnectionEnded(this ILogger logger, string remote, StreamEndReason reason, string message);

    /// <summary>A peer has connected that has no store in common with this one.</summary>
    [LoggerMessage(2006, LogLevel.Information, "{Reason}")]
    public static partial void StrangerConnected(this ILogger logger, string reason);

    [LoggerMessage(2007, LogLevel.Warning, "Frames dropped on the way to {Remote} so far: {Dropped}; {Reason}")]
    public static partial void FramesDropped(this ILogger logger, string remote, long dropped, string reason);

    [LoggerMessage(
        2008, LogLevel.Warning, "The stream to {Remote} took neither cancelling nor disposing within {Patience}; left behind")]
    public static partial void StreamLeftBehind(this ILogger logger, string remote, TimeSpan patience);

    [LoggerMessage(2009, LogLevel.Debug, "Disposing the stream to {Remote} failed")]
    public static partial void DisposingFailed(this ILogger logger, Exception exception, string remote);

    [LoggerMessage(2010, LogLevel.Warning, "A receiver has not returned from a call for {Patience}; left without waiting any longer")]
    public static partial void ReceiverHangs(this ILogger logger, TimeSpan patience);

    [LoggerMessage(
        2011, LogLevel.Error, "A receiver threw, which it must not; the transport goes on. Calls that failed so far: {Failures}")]
    public static partial void ReceiverThrew(this ILogger logger, Exception exception, long failures);

    [LoggerMessage(2012, LogLevel.Warning, "The room '{Room}' was not synced in the background. It is tried again in a minute.")]
    public static partial void RoomNotSynced(this ILogger logger, Exception exception, string room);

    [LoggerMessage(2013, LogLevel.Error, "A handler of an event threw. The room set goes on.")]
    public static partial void HandlerThrew(this ILogger logger, Exception exception);

    [LoggerMessage(2014, LogLevel.Warning, "The summary of the room '{Room}' was not stored.")]
    public static partial void SummaryNotStored(this ILogger logger, Exception exception, string room);

    [LoggerMessage(2020, LogLevel.Warning, "Data of the room '{Room}' was not erased. It is tried again within five minutes online.")]
    public static partial void RoomNotErased(this ILogger logger, Exception exception, string room);

    [LoggerMessage(
        2021, LogLevel.Warning, "The room '{Room}' is deleted or lost, but has unsent work. Set SaveUnsentWork, or call ForgetAsync.")]
    public static partial void RoomKept(this ILogger logger, string room);

    [LoggerMessage(2023, LogLevel.Warning, "The room '{Room}' is new to this device, so it opens only when the host answers. {Reason}")]
    public static partial void FirstOpeningWaits(this ILogger logger, string room, string reason);

    [LoggerMessage(2022, LogLevel.Warning, "Another tab has asked this one to close rooms, and that has failed.")]
    public static partial void TabNotClosed(this ILogger logger, Exception exception);
}

using Microsoft.Extensions.Logging;

namespace Scuttlegen.Nats;

/// <summary>
/// The messages of connections to NATS. Operators filter by their ids, so an id never changes, and is never given to another message.
/// </summary>
internal static partial class NatsLog
{
    [LoggerMessage(3001, LogLevel.Information, "Connected to NATS at {Addresses}: {Server}")]
    public static partial void Connected(this ILogger logger, string addresses, string server);

    /// <summary>There is no connection to NATS. The transport tries again.</summary>
    [LoggerMessage(3002, LogLevel.Warning, "{Reason}")]
    public static partial void Disconnected(this ILogger logger, string reason);

    [LoggerMessage(3003, LogLevel.Error, "Unexpected failure of the connection to NATS at {Addresses}")]
    public static partial void ConnectionFailed(this ILogger logger, Exception exception, string addresses);

    [LoggerMessage(3004, LogLevel.Warning, "NATS at {Addresses} says: {Error}")]
    public static partial void ServerReportsError(this ILogger logger, string addresses, string error);

    [LoggerMessage(3005, LogLevel.Information, "NATS at {Addresses} repeated its errors {Times} times")]
    public static partial void ErrorsRepeated(this ILogger logger, string addresses, long times);

    [LoggerMessage(3006, LogLevel.Debug, "Could not subscribe to store {Store}")]
    public static partial void SubscribingFailed(this ILogger logger, Exception exception, StoreId store);

    [LoggerMessage(3007, LogLevel.Debug, "Could not unsubscribe from {Subject}")]
    public static partial void UnsubscribingFailed(this ILogger logger, Exception exception, string subject);

    [LoggerMessage(3008, LogLevel.Debug, "The server at {Server} still does not answer")]
    public static partial void ServerSilent(this ILogger logger, Exception exception, ServerAddress server);

    /// <summary>A frame is longer than the server allows, and was dropped.</summary>
    [LoggerMessage(3009, LogLevel.Error, "{Reason}")]
    public static partial void FrameTooLong(this ILogger logger, string reason);

    [LoggerMessage(3010, LogLevel.Debug, "A frame was dropped while the connection to NATS broke")]
    public static partial void FrameDropped(this ILogger logger, Exception exception);

    [LoggerMessage(3011, LogLevel.Error, "A frame of {Length} bytes could not be taken")]
    public static partial void FrameNotTaken(this ILogger logger, Exception exception, long length);

    /// <summary>Frames were dropped, because the store takes them more slowly than they arrive.</summary>
    [LoggerMessage(3012, LogLevel.Warning, "{Reason}")]
    public static partial void InboxFull(this ILogger logger, string reason);

    [LoggerMessage(3013, LogLevel.Warning, "A receiver has not returned from a call for {Timeout}; left without waiting any longer")]
    public static partial void ReceiverHangs(this ILogger logger, TimeSpan timeout);

    [LoggerMessage(
        3014, LogLevel.Error, "A receiver threw, which it must not; the transport goes on. Calls that failed so far: {Failures}")]
    public static partial void ReceiverThrew(this ILogger logger, Exception exception, long failures);

    [LoggerMessage(3015, LogLevel.Warning, "The connection to NATS at {Addresses} did not close within {Timeout}")]
    public static partial void ClosingTimedOut(this ILogger logger, string addresses, TimeSpan timeout);

    [LoggerMessage(3016, LogLevel.Debug, "The NATS client did not close cleanly")]
    public static partial void ClosingFailed(this ILogger logger, Exception exception);

    [LoggerMessage(3017, LogLevel.Warning, "The bridge at {Subject} has a problem. {Problem}")]
    public static partial void BridgeFails(this ILogger logger, string subject, string problem);

    [LoggerMessage(3018, LogLevel.Warning, "The bridge at {Subject} dropped a request, because {Reason}. Dropped so far: {Count}")]
    public static partial void RequestDropped(this ILogger logger, string subject, string reason, long count);

    [LoggerMessage(3019, LogLevel.Error, "The application's code for {Subject} threw. Failures of this bridge so far: {Count}")]
    public static partial void EndpointThrew(this ILogger logger, Exception exception, string subject, long count);

    [LoggerMessage(3020, LogLevel.Debug, "The bridge at {Subject} could not send a reply")]
    public static partial void ReplyLost(this ILogger logger, Exception exception, string subject);

    [LoggerMessage(
        3022, LogLevel.Information, "Nats:Archive is null or empty, so the archive is on. To turn it off, set Nats:Archive to false.")]
    public static partial void ArchiveSettingIsBlank(this ILogger logger);
}

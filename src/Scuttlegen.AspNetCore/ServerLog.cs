using Microsoft.Extensions.Logging;

namespace Scuttlegen.AspNetCore;

/// <summary>
/// The messages of the endpoints. Operators filter by their ids, so an id never changes, and is never given to another message.
/// </summary>
internal static partial class ServerLog
{
    [LoggerMessage(4002, LogLevel.Warning, "A connection was not accepted: {Reason}")]
    public static partial void ConnectionNotAccepted(this ILogger logger, string reason);

    [LoggerMessage(4003, LogLevel.Warning, "Signalling with a page ended: {Reason}")]
    public static partial void SignallingEnded(this ILogger logger, string reason);

    [LoggerMessage(
        4005,
        LogLevel.Warning,
        "No probe was answered while '{Store}' opened, because it was resolved before the server started. "
        + "Let hosted services take IStoreOpener, and await it in ExecuteAsync.")]
    public static partial void OpenedBeforeListening(this ILogger logger, string store);
}

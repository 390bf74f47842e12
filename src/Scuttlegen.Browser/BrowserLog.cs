using Microsoft.Extensions.Logging;

namespace Scuttlegen.Browser;

/// <summary>The messages of this package. An id never changes, and is never given to another message.</summary>
internal static partial class BrowserLog
{
    /// <summary>This page cannot connect with others over WebRTC.</summary>
    [LoggerMessage(5001, LogLevel.Error, "{Reason}")]
    public static partial void ConnectingFailed(this ILogger logger, string reason);

    [LoggerMessage(5002, LogLevel.Warning, "A page was not connected: {Reason}")]
    public static partial void PageNotConnected(this ILogger logger, string reason);

    [LoggerMessage(5003, LogLevel.Warning, "FetchIceServers failed, so this attempt uses only IceServers: {Reason}")]
    public static partial void IceServersNotFetched(this ILogger logger, Exception exception, string reason);

    [LoggerMessage(
        5004,
        LogLevel.Warning,
        "The browser has not granted persistent storage. It may delete the database '{Database}' and the signing key without asking.")]
    public static partial void StorageNotPersistent(this ILogger logger, string database);
}

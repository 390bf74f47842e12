using Microsoft.Extensions.Logging;

namespace Scuttlegen.AspNetCore;

/// <summary>The messages of <see cref="WebSocketGate"/>. <c>Scuttlegen.Rooms</c> compiles this file, too. Never change an id.</summary>
internal static partial class GateLog
{
    [LoggerMessage(
        4001,
        LogLevel.Warning,
        "A page of {Origin} was not let in. The header Host is '{Host}'. If a proxy has changed it, let the proxy pass it on with its "
        + "port. Or add the origin to AllowedOrigins, or to the PublicAddresses of a host of rooms.")]
    public static partial void OriginRefused(this ILogger logger, string origin, string? host);

    [LoggerMessage(
        4006,
        LogLevel.Warning,
        "A page of {Origin} was not let in, because its user is not signed in, and '{Host}' is no name of this machine. If that is your "
        + "site, add the name to the setting AllowedHosts, or the origin to AllowedOrigins. The command-line tool takes it as --origin.")]
    public static partial void HostRefused(this ILogger logger, string origin, string host);

    [LoggerMessage(4004, LogLevel.Information, "The sign-in of {Remote} has expired, so the connection is closed.")]
    public static partial void SignInExpired(this ILogger logger, string remote);
}

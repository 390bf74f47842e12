using Microsoft.Extensions.Logging;

namespace Scuttlegen.Bridging;

/// <summary>The log messages of the store's side of a bridge.</summary>
internal static partial class BridgingLog
{
    [LoggerMessage(
        1149,
        LogLevel.Warning,
        "A bridge made '{Kind}' from an outdated state. Set ScuttlegenCheckLevel to 0.7. If its signer is asynchronous, add a guard.")]
    public static partial void PreparedFromOutdatedState(this ILogger logger, string kind);
}

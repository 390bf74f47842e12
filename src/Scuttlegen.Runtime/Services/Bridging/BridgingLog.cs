using Microsoft.Extensions.Logging;

namespace Scuttlegen.Bridging;

/// <summary>The log messages of the store's side of a bridge.</summary>
internal static partial class BridgingLog
{
    [LoggerMessage(
        1149,
        LogLevel.Warning,
        "A bridge made '{Kind}' from an outdated state, because its signer is asynchronous. Add a guard.")]
    public static partial void PreparedFromOutdatedState(this ILogger logger, string kind);
}

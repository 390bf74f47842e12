using Microsoft.Extensions.Logging;

namespace Scuttlegen.Editors;

/// <summary>The log messages of this package. Never change the id of a message.</summary>
internal static partial class EditorsLog
{
    [LoggerMessage(6001, LogLevel.Warning, "A text box shows no carets: {Reason}")]
    public static partial void CaretsNotShown(this ILogger logger, string reason);

    [LoggerMessage(
        6002, LogLevel.Warning, "A text box has sent changes that do not fit its text. They were dropped, and the box is reloaded.")]
    public static partial void BoxReloaded(this ILogger logger);

    [LoggerMessage(6003, LogLevel.Debug, "A text box was not reached: {Reason}")]
    public static partial void BoxNotReached(this ILogger logger, string reason);
}

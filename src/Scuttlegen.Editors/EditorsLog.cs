using Microsoft.Extensions.Logging;

namespace Scuttlegen.Editors;

/// <summary>The log messages of this package.</summary>
internal static partial class EditorsLog
{
    [LoggerMessage(EventId = 1, Level = LogLevel.Warning, Message = "A text box shows no carets: {Reason}")]
    public static partial void CaretsNotShown(this ILogger logger, string reason);

    [LoggerMessage(
        EventId = 2,
        Level = LogLevel.Warning,
        Message = "A text box has sent changes that do not fit its text. They were dropped, and the box loads the text again.")]
    public static partial void BoxReloaded(this ILogger logger);

    [LoggerMessage(EventId = 3, Level = LogLevel.Debug, Message = "A text box was not reached: {Reason}")]
    public static partial void BoxNotReached(this ILogger logger, string reason);
}

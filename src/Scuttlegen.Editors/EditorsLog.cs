using Microsoft.Extensions.Logging;

namespace Scuttlegen.Editors;

/// <summary>The log messages of this package. Never change the id of a message.</summary>
internal static partial class EditorsLog
{
    [LoggerMessage(6001, LogLevel.Warning, "An editor shows no carets: {Reason}")]
    public static partial void CaretsNotShown(this ILogger logger, string reason);

    [LoggerMessage(
        6002, LogLevel.Warning, "An editor has sent changes that do not fit its text. They were dropped, and the editor is reloaded.")]
    public static partial void EditorReloaded(this ILogger logger);

    [LoggerMessage(6003, LogLevel.Debug, "An editor was not reached: {Reason}")]
    public static partial void EditorNotReached(this ILogger logger, string reason);
}

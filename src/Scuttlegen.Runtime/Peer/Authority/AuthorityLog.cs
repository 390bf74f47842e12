using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>The log messages about an authority's stored values. Never change the id of a message.</summary>
internal static partial class AuthorityLog
{
    [LoggerMessage(1150, LogLevel.Warning, "The confirmed state was not stored, so the next build may go unchecked: {Reason}")]
    public static partial void ConfirmedStateNotKept(this ILogger logger, string reason);

    [LoggerMessage(1151, LogLevel.Warning, "The authority's waits for missing or unreadable updates may begin again: {Reason}")]
    public static partial void WaitsNotKept(this ILogger logger, string reason);

    [LoggerMessage(1152, LogLevel.Warning, "The note that the authority's storage was restored is not deleted yet: {Reason}")]
    public static partial void RestoreNoteNotDeleted(this ILogger logger, string reason);
}

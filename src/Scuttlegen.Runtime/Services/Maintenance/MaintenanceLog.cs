using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>The log messages about automatic compaction and backups. Never change the id of a message.</summary>
internal static partial class MaintenanceLog
{
    [LoggerMessage(1180, LogLevel.Warning, "The versions of absent writers may be unknown after a restart: {Reason}")]
    public static partial void WriterVersionsNotKept(this ILogger logger, string reason);

    [LoggerMessage(1181, LogLevel.Information, "The log was backed up to '{Path}'.")]
    public static partial void BackupMade(this ILogger logger, string path);

    [LoggerMessage(1182, LogLevel.Error, "A backup was not made, or an old one not deleted. The store tries again in {Interval}.")]
    public static partial void BackupFailed(this ILogger logger, Exception exception, TimeSpan interval);
}

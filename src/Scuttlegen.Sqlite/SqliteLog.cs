using Microsoft.Extensions.Logging;

namespace Scuttlegen.Sqlite;

/// <summary>The log messages of the SQLite storage. Never change the id of a message.</summary>
internal static partial class SqliteLog
{
    [LoggerMessage(
        7001,
        LogLevel.Warning,
        "UseSqlite takes a path, not a connection string, so the file's name begins with '{Keyword}'. "
        + "Pass only the path. To keep the data, also rename the files of that name while the store is closed.")]
    public static partial void ConnectionStringAsPath(this ILogger logger, string keyword);

    [LoggerMessage(
        7002, LogLevel.Warning, "An index of the log '{Path}' was damaged ({Damage}), and was rebuilt. Nothing is lost. Check that disk.")]
    public static partial void IndexRebuilt(this ILogger logger, string path, string damage);

    [LoggerMessage(7003, LogLevel.Warning, "The local values of the log '{Path}' are damaged, so some may be missing. {Reason}")]
    public static partial void ValuesDamaged(this ILogger logger, string path, string reason);
}

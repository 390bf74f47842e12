using Microsoft.Extensions.Logging;
using Scuttlegen.Sqlite;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>Configures <see cref="StoreOptions"/> to keep the store in a SQLite file.</summary>
public static class SqliteStoreOptionsExtensions
{
    private static readonly string[] ConnectionKeywords = ["Data Source=", "DataSource=", "Filename="];

    /// <summary>
    /// Keeps the store in a SQLite file of its own, which is created if it is missing. To share a file, also pass a name.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="path">The file, absolute or relative to the current folder of this moment. Its folder must exist when the store opens.</param>
    /// <exception cref="ArgumentException"><paramref name="path"/> is empty, names a folder, or is no path.</exception>
    /// <exception cref="PlatformNotSupportedException">This is a page in a browser.</exception>
    public static StoreOptions UseSqlite(this StoreOptions options, string path)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (OperatingSystem.IsBrowser())
        {
            throw new PlatformNotSupportedException(
                "UseSqlite does not work in a browser. There, use UseIndexedDb of the package Scuttlegen.Browser.");
        }

        // Checked here, where the mistake is, and not when the store opens.
        var full = new SqliteFeedStorage(path).Path;
        return UseFile(options, path, logger => new SqliteFeedStorage(full) { Logger = logger });
    }

    /// <summary>Keeps the store in a SQLite file that it shares with other stores of this process, such as all rooms of a user.</summary>
    /// <param name="options">The store's options.</param>
    /// <param name="path">The file, which is created if it is missing. Its folder must exist when the store opens.</param>
    /// <param name="name">The name of the store in the file. Each store and each room needs one of its own.</param>
    /// <param name="movedFrom">
    /// The path of the file that this store had for itself before, if any. Opening moves its content in, and deletes it.
    /// </param>
    /// <exception cref="ArgumentException">The name is empty, a path is not that of a file, or both paths are the same.</exception>
    /// <exception cref="PlatformNotSupportedException">This is a page in a browser.</exception>
    public static StoreOptions UseSqlite(this StoreOptions options, string path, string name, string? movedFrom = null)
    {
        options = options.UseSqlite(path);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        var full = Path.GetFullPath(path);
        var former = movedFrom is null ? null : new SqliteFeedStorage(movedFrom).Path;
        if (former == full) throw new ArgumentException($"A log cannot move into its own file '{path}'.", nameof(movedFrom));
        return UseFile(options, path, logger => new NamedLog(full, name, former) { Logger = logger });
    }

    /// <summary>
    /// Keeps the store in a log that the caller holds too, to back it up while the store is open
    /// (<see cref="SqliteFeedStorage.BackupAsync"/>). The store opens and disposes it.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="log">The log. One store at a time.</param>
    public static StoreOptions UseSqlite(this StoreOptions options, SqliteFeedStorage log)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(log);
        return options with
        {
            StorageFactory = final =>
            {
                log.Logger = LoggerOf(final);
                return log;
            },
        };
    }

    // A connection string is a valid file name, and stores have been kept under such names. So it only gets a warning.
    private static StoreOptions UseFile(StoreOptions options, string path, Func<ILogger, IFeedStorage> create) => options with
    {
        StorageFactory = final =>
        {
            var keyword = Array.Find(ConnectionKeywords, word => path.StartsWith(word, StringComparison.OrdinalIgnoreCase));
            if (keyword is not null) LoggerOf(final).ConnectionStringAsPath(keyword);
            return create(LoggerOf(final));
        },
    };

    private static ILogger LoggerOf(StoreOptions options) => options.LoggerFactory.CreateLogger("Scuttlegen.Sqlite");
}

using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Scuttlegen.Sqlite;

/// <summary>Turns SQLite's result codes into what a user can act on.</summary>
internal static class SqliteErrors
{
    public static FeedStorageException ToException(int resultCode, sqlite3 database, string path)
    {
        var words = raw.sqlite3_errmsg(database).utf8_to_string();
        return ToException(new SqliteException(words, resultCode & 0xff, resultCode), path);
    }

    public static FeedStorageException ToException(SqliteException cause, string path) => cause.SqliteErrorCode switch
    {
        raw.SQLITE_BUSY or raw.SQLITE_LOCKED => InUse(path, cause),
        raw.SQLITE_NOTADB => NotALog(path, "is no SQLite database, or its beginning is overwritten", cause),
        raw.SQLITE_CORRUPT or raw.SQLITE_ERROR => Damaged(path, cause.Message, cause),
        raw.SQLITE_CONSTRAINT => Damaged(path, $"what is to be written stands there already, written by something else ({cause.Message})", cause),
        raw.SQLITE_FULL => new(
            FeedStorageError.Full, path, $"There is no room to write to the log '{path}': free some space on its disk, then open the store again.", cause),
        _ => new(
            FeedStorageError.Unavailable,
            path,
            $"The log '{path}' cannot be opened, read or written (SQLite: {cause.Message}, {cause.SqliteExtendedErrorCode}): see that its folder exists, that this process may write file and folder, and that the disk is sound.",
            cause),
    };

    public static FeedStorageException Refused(string path, Exception cause) => new(
        FeedStorageError.Unavailable,
        path,
        $"The log '{path}' cannot be opened: {cause.Message} Its folder must exist, and this process must be allowed to write there.",
        cause);

    public static FeedStorageException InUse(string path, Exception? cause) => new(
        FeedStorageError.InUse,
        path,
        $"The log '{path}' is open already, in this process or in another. A log belongs to one open store at a time: close the other, or give each a path of its own.",
        cause);

    public static FeedStorageException UnreadableWhileClosed(string path, Exception cause) => new(
        FeedStorageError.Unavailable,
        path,
        $"The closed log '{path}' cannot be read together with its write-ahead log. Open the store again, and read its History.",
        cause);

    public static FeedStorageException Missing(string path) => new(
        FeedStorageError.Unavailable, path, $"There is no log '{path}'.");

    public static FeedStorageException NotALog(string path, string why, Exception? cause = null) => new(
        FeedStorageError.NotALog, path, $"The file '{path}' is no Scuttlegen log: it {why}. Nothing in it was changed; give the store another path. If it was this store's log, see {nameof(SqliteFeedStorage)}.{nameof(SqliteFeedStorage.RecoverAsync)}.", cause);

    public static FeedStorageException Removed(string path, string file) => new(
        FeedStorageError.Removed,
        path,
        $"The file '{file}' was deleted, moved or replaced while the log '{path}' was open, so what is written no longer reaches it. "
        + $"{nameof(SqliteFeedStorage)}.{nameof(SqliteFeedStorage.BackupAsync)} still saves what the store holds, until it is disposed. "
        + "Then put the file back, or begin with a new one, which gets all that peers hold.");

    public static FeedStorageException BackupExists(string path) => new(
        FeedStorageError.Unavailable,
        path,
        $"There is a file '{path}' already, and a backup overwrites nothing: delete the file, or choose another name.");

    public static FeedStorageException Intruded(string path) => new(
        FeedStorageError.InUse,
        path,
        $"Another program has opened the log '{path}' while the store writes to it, which can lose updates. Close that program, then open "
        + $"the store again. To look into a log, make a copy with {nameof(SqliteFeedStorage)}.{nameof(SqliteFeedStorage.BackupAsync)}.");

    public static string OtherStoreAdvice =>
        "If the store's class was renamed, keep its data with Name = \"OldClassName\" in [GossipStore]. "
        + "A log with an owner needs its own invitation, and Genesis.Create returns a new one at each call. "
        + "A log that was written without an owner cannot get one: open it with WithoutOwner() in place of UseInvitation or Genesis. "
        + "To move its state to a store with an owner, call ExportStateAsync and Genesis.CreateFrom, "
        + "and open a new file with both StoreOptions.Genesis and Beginning.";

    public static FeedStorageException OtherStore(string path, StoreId? held, StoreId wanted) => new(
        FeedStorageError.OtherStore,
        path,
        $"The log '{path}' holds {(held is { } known && known != wanted ? $"store {known}" : "another store")}, not {wanted}: "
        + $"another store, another room, or one with another genesis wrote it. {OtherStoreAdvice} "
        + "Give other stores and rooms a path of their own.");

    public static FeedStorageException NewerFormat(string path, long version) => new(
        FeedStorageError.NewerFormat,
        path,
        $"The log '{path}' has format {version}, written by a newer version of Scuttlegen.Sqlite; this one reads up to "
        + $"{LogFile.CutFormatVersion}. Update the package.");

    public static FeedStorageException Damaged(string path, string what, Exception? cause = null) => new(
        FeedStorageError.Damaged,
        path,
        $"The log '{path}' is damaged: {what}. Recover what is intact with {nameof(SqliteFeedStorage)}.{nameof(SqliteFeedStorage.RecoverAsync)}, which keeps the file as it is beside the new one, or restore a backup; other peers give back what they hold.",
        cause);

    public static FeedStorageException IndexNotRebuilt(string path, FeedStorageException cause) => new(
        cause.Error,
        path,
        $"An index of the log '{path}' is damaged. No update is lost: the store rebuilds the index once this is mended. {cause.Message}",
        cause);

    /// <summary>The log was cut, but could not be written anew without the forgotten updates.</summary>
    public static FeedStorageException NotForgotten(FeedStorageException cause) => new(
        cause.Error,
        cause.Path,
        $"Parts of forgotten updates are still in the files of the log '{cause.Path}'. The next opening of the store removes them, "
        + $"once the cause is gone. {cause.Message}",
        cause);

    /// <summary>The same of a log that a write-ahead log lay beside when it was opened: that may be another's.</summary>
    public static FeedStorageException DamagedBesideLog(FeedStorageException damaged) => new(
        damaged.Error,
        damaged.Path,
        $"{damaged.Message} If the file is a backup that was put back, delete '{damaged.Path}-wal' instead: "
        + "that is the write-ahead log of the file that was here before.",
        damaged.InnerException);
}

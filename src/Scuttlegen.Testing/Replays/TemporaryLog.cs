using Scuttlegen.Runtime;
using Scuttlegen.Sqlite;

namespace Scuttlegen.Testing;

/// <summary>Replays a temporary copy of a log. No other class may use <c>Scuttlegen.Sqlite</c>, which a test project may lack.</summary>
internal static class TemporaryLog
{
    public static (HistoryInspection History, ulong CutHash) Replay<TState>(
        LogLocation log, ReplayTable<TState> table, StoreOptions options, Predicate<string> mayBeUnknown)
    {
        if (Type.GetType("Scuttlegen.Sqlite.SqliteFeedStorage, Scuttlegen.Sqlite") is null)
            throw new InvalidOperationException("A replay test reads a SQLite log. Add the package Scuttlegen.Sqlite to the test project.");
        var folder = Directory.CreateTempSubdirectory("scuttlegen-replay-");
        try
        {
            var copy = Path.Combine(folder.FullName, Path.GetFileName(log.File));
            var original = File.ResolveLinkTarget(log.File, returnFinalTarget: true)?.FullName ?? log.File;
            CopyContent(original, copy);
            if (File.Exists($"{original}-wal")) CopyContent($"{original}-wal", $"{copy}-wal");
            return ReadAsync(copy, log.Name, table, options, mayBeUnknown).GetAwaiter().GetResult();
        }
        catch (Exception failure) when (failure is IOException or InvalidDataException)
        {
            throw new InvalidOperationException($"The log '{log.File}' cannot be replayed. {Explain(failure, table.StoreName)}", failure);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    // File.Copy would make the copy of a read-only file read-only too.
    private static void CopyContent(string from, string to)
    {
        using var source = new FileStream(from, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        using var target = File.Create(to);
        source.CopyTo(target);
    }

    private static async Task<(HistoryInspection History, ulong CutHash)> ReadAsync<TState>(
        string copy, string? name, ReplayTable<TState> table, StoreOptions options, Predicate<string> mayBeUnknown)
    {
        options = name is null ? options.UseSqlite(copy) : options.UseSqlite(copy, name);
        var storage = options.StorageFactory(options);
        await using (storage.ConfigureAwait(false))
        {
            return await HistoryInspection.ReadAsync(table, options, storage, mayBeUnknown).ConfigureAwait(false);
        }
    }

    private static string Explain(Exception failure, string store) => failure switch
    {
        FeedStorageException { Error: FeedStorageError.OtherStore } =>
            $"It does not belong to the store '{store}' with this room and genesis. "
            + "Pass those of the log: o => o with { Room = \"…\", Genesis = Genesis.Parse(\"…\") }. "
            + "If several stores share the file, pass the argument 'name'. "
            + "If the store was renamed, keep its old name with [GossipStore(Name = \"…\")].",
        InvalidDataException =>
            $"{failure.Message}\nIf the log is encrypted, pass its keys: o => o.UseRoomKey(key). "
            + "If an action was renamed, changed or removed, restore its kind and members. "
            + "If you have retired it on purpose, delete the recording and run the test again. "
            + "If the state of a compacted log has changed, raise StateVersion and add a [StateMigration].",
        _ => $"{failure.Message}\nUse a backup, or copy the log and its -wal file while no store has it open.",
    };
}

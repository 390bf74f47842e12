using Microsoft.Extensions.Logging;

namespace Scuttlegen.Sqlite;

/// <summary>
/// A file that the stores of one process share. It is a log without batches, whose values hold the logs of those stores. So locks,
/// checksums, backups and recovery are those of any log.
/// </summary>
internal sealed class SharedFile
{
    /// <summary>The key that is there while erased data may still be in the file. The keys of logs have a slash.</summary>
    public const string RemainsKey = "remains";

    private static readonly Dictionary<string, SharedFile> Open = [];
    private static readonly SemaphoreSlim OpeningTurn = new(1);

    private readonly HashSet<string> _names = [];

    private SharedFile(SqliteFeedStorage storage, Source epoch) => (Storage, Epoch) = (storage, epoch);

    /// <summary>The store that such a file names as its own.</summary>
    public static StoreId Store { get; } = StoreId.Create("scuttlegen shared 1", "");

    public SqliteFeedStorage Storage { get; }

    /// <summary>Changes when the file was copied or recovered.</summary>
    public Source Epoch { get; }

    /// <summary>Reserves a name in the file, and opens the file if this is the first one.</summary>
    /// <exception cref="FeedStorageException">The name is in use, or the file cannot be opened.</exception>
    public static async Task<SharedFile> EnterAsync(string path, string name, ILogger logger, CancellationToken cancellationToken)
    {
        await OpeningTurn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            if (!Open.TryGetValue(path, out var file)) file = Open[path] = await OpenAsync(path, logger).ConfigureAwait(false);
            return file._names.Add(name) ? file : throw new FeedStorageException(
                FeedStorageError.InUse, path, $"The log '{name}' in '{path}' is open already. Give each store a name of its own.");
        }
        finally
        {
            OpeningTurn.Release();
        }
    }

    /// <summary>Releases a name, and closes the file after the last one.</summary>
    public async Task LeaveAsync(string name)
    {
        await OpeningTurn.WaitAsync().ConfigureAwait(false);
        try
        {
            _names.Remove(name);
            if (_names.Count == 0 && Open.Remove(Storage.Path)) await Storage.DisposeAsync().ConfigureAwait(false);
        }
        finally
        {
            OpeningTurn.Release();
        }
    }

    /// <summary>Runs one transaction, on another thread than the caller's.</summary>
    public Task<T> UseAsync<T>(Func<KeyValueTable, T> use, CancellationToken cancellationToken) => Task.Run(
        () => Storage.Use(table =>
        {
            T result = default!;
            table.InTransaction(() => result = use(new KeyValueTable(Storage.File)));
            return result;
        }),
        cancellationToken);

    /// <summary>Writes the file again if it may hold erased data.</summary>
    public void RemoveRemains() => Storage.Use(_ =>
    {
        var values = new KeyValueTable(Storage.File);
        if (!values.Read(RemainsKey, static _ => true)) return;
        new LogRewrite(Storage.File).Run();
        values.Delete(RemainsKey);
    });

    private static bool MayHideUpdates(LogFile file)
    {
        try
        {
            return new KeyValueTable(file).HidesValues();
        }
        catch (FeedStorageException failure) when (failure.Error == FeedStorageError.Damaged)
        {
            // Such damage is not silent: the log that needs these pages reports it, and the other logs still open.
            return false;
        }
    }

    private static async Task<SharedFile> OpenAsync(string path, ILogger logger)
    {
        var storage = new SqliteFeedStorage(path) { Logger = logger };
        var epoch = await storage.OpenAsync(Store).ConfigureAwait(false);
        try
        {
            // Here, a value that seems to be missing may hold updates. The next ones would then take its key.
            if (storage.ValueDamage is { } damage && storage.Use(_ => MayHideUpdates(storage.File))) throw damage;

            // Recording another source also notes in which file the log is.
            var isNew = !storage.Use(_ => new KeyValueTable(storage.File).Exists);
            if (isNew || await storage.DetectCopyAsync().ConfigureAwait(false) is not null)
                await storage.RecordAsync(epoch = Source.NewIncarnation(epoch.Peer), []).ConfigureAwait(false);
            return new SharedFile(storage, epoch);
        }
        catch
        {
            await storage.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }
}

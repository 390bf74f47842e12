using System.Runtime.CompilerServices;
using System.Runtime.InteropServices.JavaScript;
using Microsoft.Extensions.Logging;
using Scuttlegen.Storage;

namespace Scuttlegen.Browser;

/// <summary>Keeps a store's feeds in IndexedDB, in a log that all tabs share. The transactions are in <c>indexedDb.js</c>.</summary>
/// <param name="database">The name of the database.</param>
/// <param name="name">The name of the log in it; empty if the store has the database for itself.</param>
/// <param name="movedFrom">The database whose content moves in, if any.</param>
/// <param name="logger">Is told if the browser may evict the database.</param>
internal sealed class IndexedDbStorage(string database, string name, string? movedFrom, ILogger logger)
    : IFeedStorage, ISavedStates, ISharedStorage
{
    // A database may hold a thousand rooms, and one warning is enough.
    private static readonly HashSet<string> AskedToPersist = [];

    private JSObject? _log;

    public event EventHandler? Appended;

    public event EventHandler<string>? Heard;

    private JSObject Log => _log ?? throw new InvalidOperationException($"The database '{database}' is not open.");

    public async ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default)
    {
        if (_log is not null) throw IndexedDbErrors.OpenAlready(database);
        await IndexedDbModule.LoadAsync(cancellationToken).ConfigureAwait(false);
        var id = new byte[StoreId.Size];
        store.CopyTo(id);
        var source = ToHex(Source.NewIncarnation(PeerId.NewRandom()));
        var opening = IndexedDbModule.OpenAsync(database, name, movedFrom, Convert.ToHexStringLower(id), source, Receive);
        _log = await Try(opening).ConfigureAwait(false);

        // The browser may ask the user, so the store does not wait for the answer.
        if (AskedToPersist.Add(database)) _ = AskForPersistenceAsync();
        return ToSource(_log.GetPropertyAsString("self")!);
    }

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => Try(IndexedDbModule.BeginReplayAsync(Log));

    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default) => Try(IndexedDbModule.EndReplayAsync(Log));

    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default) =>
        ReadPagesAsync(() => IndexedDbModule.ReadAsync(Log, withCovered: true), cancellationToken);

    public IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default) =>
        ReadPagesAsync(() => IndexedDbModule.ReadAsync(Log, withCovered: false), cancellationToken);

    public IAsyncEnumerable<StoredBatch> ReadNewAsync(CancellationToken cancellationToken = default) =>
        ReadPagesAsync(() => IndexedDbModule.ReadNewAsync(Log), cancellationToken);

    public async ValueTask<IReadOnlyList<Source>> ListOpenSourcesAsync(CancellationToken cancellationToken = default) =>
        Array.ConvertAll(ToLines(await Try(IndexedDbModule.ListOpenSourcesAsync(Log)).ConfigureAwait(false)), ToSource);

    public async ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) => Array.ConvertAll(
        ToLines(await Try(IndexedDbModule.ReadProofsAsync(Log)).ConfigureAwait(false)),
        static line => new StoredProof(ToSource(line.Split(' ')[0]), Convert.FromHexString(line.Split(' ')[1])));

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default)
    {
        var lines = proofs.Select(static proof => $"{ToHex(proof.Source)} {Convert.ToHexStringLower(proof.Record.Span)}");
        return Try(IndexedDbModule.RecordAsync(Log, ToHex(self), string.Join('\n', lines)));
    }

    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default) =>
        batches.Count == 0 ? default : Try(IndexedDbModule.AppendAsync(Log, BatchRecord.Write(batches)));

    public async ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) =>
        await ReadBytesAsync(IndexedDbModule.ReadCutAsync(Log)).ConfigureAwait(false) is { } bytes ? StoredCutBytes.Read(bytes) : null;

    public ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default)
    {
        var lines = forgotten.Select(static feed => $"{ToHex(feed.Key)} {feed.Value}");
        return Try(IndexedDbModule.WriteCutAsync(Log, StoredCutBytes.Write(cut), string.Join('\n', lines)));
    }

    public async ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) =>
        await ReadBytesAsync(IndexedDbModule.ReadStateAsync(Log)).ConfigureAwait(false);

    public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default) =>
        Try(IndexedDbModule.WriteStateAsync(Log, state.ToArray()));

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        return ReadBytesAsync(IndexedDbModule.GetAsync(Log, key));
    }

    public async ValueTask<IReadOnlyDictionary<string, byte[]>> ReadValuesAsync(
        string prefix, CancellationToken cancellationToken = default)
    {
        if (prefix is not "") IKeyValueStorage.CheckKey(prefix);
        using var all = await Try(IndexedDbModule.GetAllAsync(Log, prefix)).ConfigureAwait(false);
        var lengths = all.GetPropertyAsByteArray("lengths")!;
        var rest = all.GetPropertyAsByteArray("bytes").AsSpan();
        var values = new Dictionary<string, byte[]>();
        foreach (var key in ToLines(all.GetPropertyAsString("keys")!))
        {
            var length = BitConverter.ToInt32(lengths, values.Count * sizeof(int));
            values.Add(key, rest[..length].ToArray());
            rest = rest[length..];
        }

        return values;
    }

    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        IKeyValueStorage.CheckValue(value);
        return Try(IndexedDbModule.PutAsync(Log, key, value.ToArray()));
    }

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        return Try(IndexedDbModule.RemoveAsync(Log, key));
    }

    public async ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default)
    {
        if (prefix is not "") IKeyValueStorage.CheckKey(prefix);
        return ToLines(await Try(IndexedDbModule.ListKeysAsync(Log, prefix)).ConfigureAwait(false));
    }

    public void Broadcast(string message) => IndexedDbModule.Announce(Log, message);

    public async ValueTask<IAsyncDisposable> LockAsync(string lockName, CancellationToken cancellationToken = default)
    {
        var taking = IndexedDbModule.LockAsync(Log, lockName);
        try
        {
            await Try(taking.WaitAsync(cancellationToken)).ConfigureAwait(false);
            return new WebLock(taking);
        }
        catch (OperationCanceledException)
        {
            _ = WebLock.ReleaseAsync(taking);
            throw;
        }
    }

    public async ValueTask DeleteAsync(CancellationToken cancellationToken = default)
    {
        if (_log is not null) throw IndexedDbErrors.OpenAlready(database);
        await IndexedDbModule.LoadAsync(cancellationToken).ConfigureAwait(false);
        await Try(IndexedDbModule.EraseAsync(database, name, movedFrom)).ConfigureAwait(false);
    }

    public async ValueTask DisposeAsync()
    {
        using var log = _log;
        _log = null;
        if (log is not null) await Try(IndexedDbModule.CloseAsync(log)).ConfigureAwait(false);
    }

    private static string[] ToLines(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private static Source ToSource(string hex) => new(Convert.FromHexString(hex));

    private static string ToHex(Source source)
    {
        Span<byte> bytes = stackalloc byte[Source.Size];
        source.CopyTo(bytes);
        return Convert.ToHexStringLower(bytes);
    }

    private void Receive(string? message)
    {
        if (message is null) Appended?.Invoke(this, EventArgs.Empty);
        else Heard?.Invoke(this, message);
    }

    private ValueTask Try(Task call) => new(IndexedDbErrors.Try(database, call));

    private ValueTask<T> Try<T>(Task<T> call) => new(IndexedDbErrors.Try(database, call));

    private async ValueTask<byte[]?> ReadBytesAsync(Task<JSObject> call)
    {
        using var result = await Try(call).ConfigureAwait(false);
        return result.GetPropertyAsByteArray("bytes");
    }

    private async IAsyncEnumerable<StoredBatch> ReadPagesAsync(
        Func<Task<JSObject>> read, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var list = await Try(read()).ConfigureAwait(false);
        while (IndexedDbModule.NextPage(list) is { Length: > 0 } page)
        {
            cancellationToken.ThrowIfCancellationRequested();
            foreach (var batch in BatchRecord.Read(page)) yield return batch;
        }
    }

    private async Task AskForPersistenceAsync()
    {
        if (!await IndexedDbModule.PersistAsync().ConfigureAwait(false)) logger.StorageNotPersistent(database);
    }

    private sealed class WebLock(Task<JSObject> taken) : IAsyncDisposable
    {
        public static async Task ReleaseAsync(Task<JSObject> taking)
        {
            using var held = await taking.ConfigureAwait(false);
            await IndexedDbModule.UnlockAsync(held).ConfigureAwait(false);
        }

        public ValueTask DisposeAsync() => new(ReleaseAsync(taken));
    }
}

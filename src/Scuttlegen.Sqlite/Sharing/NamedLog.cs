using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Storage;

namespace Scuttlegen.Sqlite;

/// <summary>The storage of one store in a <see cref="SharedFile"/>.</summary>
/// <param name="path">The full path of the file.</param>
/// <param name="name">The store's name in it.</param>
/// <param name="movedFrom">The full path of the log that moves in, if any.</param>
internal sealed partial class NamedLog(string path, string name, string? movedFrom)
    : IFeedStorage, ISavedStates, ICopyAware, IHighWaterMarks
{
    private const string Head = "head", Replays = "replays", Proofs = "proof/", Values = "value/";

    // The head that any log of the file has written last. A log whose head was lost to damage takes its peer from there.
    private const string LastHead = "head";
    private const int RecordsPerRead = 64;

    private readonly string _prefix = Uri.EscapeDataString(name) + "/";
    private SharedFile? _file;
    private StoreId _store;
    private Source _self;

    // The file's epoch when the log got its source.
    private Source _epoch;

    /// <inheritdoc cref="SqliteFeedStorage.Logger"/>
    public ILogger Logger { get; init; } = NullLogger.Instance;

    private SharedFile Shared => _file ?? throw new InvalidOperationException($"The log '{name}' in '{path}' is not open.");

    public async ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default)
    {
        _file = await SharedFile.EnterAsync(path, name, Logger, cancellationToken).ConfigureAwait(false);
        _store = store;
        try
        {
            var hasHead = await UseAsync(TryReadHead, cancellationToken).ConfigureAwait(false);
            if (File.Exists(movedFrom)) await MoveInAsync(movedFrom, takesSource: !hasHead, cancellationToken).ConfigureAwait(false);
            else if (!hasHead) await ChangeAsync(Create, cancellationToken).ConfigureAwait(false);
            if (_epoch != Shared.Epoch) await ChangeAsync(static log => log.MarkGaps(), cancellationToken).ConfigureAwait(false);
            return _self;
        }
        catch
        {
            await DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => UseAsync(
        static log =>
        {
            var before = log.Read(Replays) is [var count] ? count : 0;
            log.Write(Replays, new[] { byte.CreateSaturating(before + 1) });
            return before;
        },
        cancellationToken);

    public async ValueTask EndReplayAsync(CancellationToken cancellationToken = default)
    {
        await ChangeAsync(static log => log.Delete(Replays), cancellationToken).ConfigureAwait(false);
        Shared.RemoveRemains();
    }

    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default) =>
        ReadAsync(withCovered: true, cancellationToken);

    public IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default) =>
        ReadAsync(withCovered: false, cancellationToken);

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) =>
        UseAsync<IReadOnlyList<StoredProof>>(
            static log => log.List(Proofs).ConvertAll(key => new StoredProof(Source.Parse(key[Proofs.Length..], null), log.Read(key))),
            cancellationToken);

    public async ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default)
    {
        var epoch = self == _self ? _epoch : Shared.Epoch;
        await ChangeAsync(
            log =>
            {
                WriteHead(log, self, epoch);
                foreach (var proof in proofs) log.Write(Proofs + proof.Source, proof.Record);
            },
            cancellationToken).ConfigureAwait(false);
        (_self, _epoch) = (self, epoch);
    }

    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default) =>
        batches.Count == 0 ? default : ChangeAsync(log => log.Append(batches), cancellationToken);

    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) =>
        UseAsync(static log => log.ReadCut(withSnapshot: true), cancellationToken);

    public async ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default)
    {
        await ChangeAsync(log => log.WriteCut(cut, forgotten), cancellationToken).ConfigureAwait(false);
        Shared.RemoveRemains();
    }

    public ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) =>
        UseAsync<ReadOnlyMemory<byte>>(static log => log.Read(LogValues.State), cancellationToken);

    public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default) =>
        ChangeAsync(
            log =>
            {
                // It is written to the write-ahead log, and later to the file.
                LogSpace.Require(Shared.Storage.File.Path, 2L * state.Length, "The saved state");
                log.Write(LogValues.State, state);
            },
            cancellationToken);

    public ValueTask<string?> DetectCopyAsync(CancellationToken cancellationToken = default) =>
        new(_epoch == Shared.Epoch ? null : $"the file '{path}' was copied or recovered");

    public ValueTask<ulong> ReadMarkAsync(Source source, CancellationToken cancellationToken = default) =>
        Shared.Storage.ReadMarkAsync(source, cancellationToken);

    public ValueTask WriteMarkAsync(Source source, ulong sequence, CancellationToken cancellationToken = default) =>
        Shared.Storage.WriteMarkAsync(source, sequence, cancellationToken);

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        return UseAsync(log => log.Read(Values + key), cancellationToken);
    }

    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        IKeyValueStorage.CheckValue(value);
        return ChangeAsync(log => log.Write(Values + key, value), cancellationToken);
    }

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        return ChangeAsync(log => log.Delete(Values + key), cancellationToken);
    }

    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default)
    {
        if (prefix is not "") IKeyValueStorage.CheckKey(prefix);
        return UseAsync<IReadOnlyList<string>>(
            log => log.List(Values + prefix).ConvertAll(static key => key[Values.Length..]), cancellationToken);
    }

    // Many logs may be deleted in a row, so their remains stay until a caller asks, or until the next opening.
    public async ValueTask DeleteAsync(CancellationToken cancellationToken = default)
    {
        _file = await SharedFile.EnterAsync(path, name, Logger, cancellationToken).ConfigureAwait(false);
        await using var leaving = this.ConfigureAwait(false);
        if (File.Exists(movedFrom)) SqliteFeedStorage.Delete(movedFrom);
        await ChangeAsync(
            static log =>
            {
                log.List("").ForEach(log.Delete);
                log.Table.Write(SharedFile.RemainsKey, default);
            },
            cancellationToken).ConfigureAwait(false);
    }

    public async ValueTask RemoveRemainsAsync(CancellationToken cancellationToken = default)
    {
        await ChangeAsync(static log => log.Table.Write(SharedFile.RemainsKey, default), cancellationToken).ConfigureAwait(false);
        Shared.RemoveRemains();
    }

    public ValueTask DisposeAsync() => new(Interlocked.Exchange(ref _file, null)?.LeaveAsync(name) ?? Task.CompletedTask);

    private async IAsyncEnumerable<StoredBatch> ReadAsync(bool withCovered, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var keys = await UseAsync(log => log.ListRecords(withCovered), cancellationToken).ConfigureAwait(false);
        foreach (var some in keys.Chunk(RecordsPerRead))
        {
            var batches = await UseAsync(log => some.SelectMany(log.ReadRecord).ToList(), cancellationToken).ConfigureAwait(false);
            foreach (var batch in batches) yield return batch;
        }
    }

    // A head is the source, the epoch, and the id of the store.
    private bool TryReadHead(LogValues log)
    {
        if (log.Read(Head) is not { } head) return false;
        if (new StoreId(head.AsSpan(2 * Source.Size)) is var held && held != _store)
        {
            throw new FeedStorageException(
                FeedStorageError.OtherStore,
                path,
                $"The log '{name}' in '{path}' holds store {held}, not {_store}. {SqliteErrors.OtherStoreAdvice} "
                + "Give other stores and rooms a log of their own.");
        }

        _self = new Source(head.AsSpan(0, Source.Size));
        _epoch = new Source(head.AsSpan(Source.Size, Source.Size));
        return true;
    }

    private void WriteHead(LogValues log, Source self, Source epoch)
    {
        var head = new byte[(2 * Source.Size) + StoreId.Size];
        self.CopyTo(head);
        epoch.CopyTo(head.AsSpan(Source.Size));
        _store.CopyTo(head.AsSpan(2 * Source.Size));
        log.Write(Head, head);
        log.Table.Write(LastHead, head);
    }

    private void Create(LogValues log)
    {
        var peer = log.Table.Read<PeerId?>(LastHead, static head => new PeerId(head[..PeerId.Size]));
        _self = Source.NewIncarnation(peer ?? PeerId.NewRandom());
        _epoch = Shared.Epoch;
        WriteHead(log, _self, _epoch);
        log.MarkGaps();
    }

    private ValueTask<T> UseAsync<T>(Func<LogValues, T> use, CancellationToken cancellationToken) =>
        new(Shared.UseAsync(table => use(new LogValues(table, _prefix)), cancellationToken));

    private async ValueTask ChangeAsync(Action<LogValues> change, CancellationToken cancellationToken) => await UseAsync(
        log =>
        {
            change(log);
            return true;
        },
        cancellationToken).ConfigureAwait(false);
}

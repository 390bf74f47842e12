using Scuttlegen.Sqlite;

namespace Scuttlegen.Tests;

/// <summary>A log in a file that counts the batches that a store reads from it.</summary>
internal sealed class CountingStorage(string path) : IFeedStorage, ISavedStates, IBatchLookup
{
    private readonly SqliteFeedStorage _log = new(path);
    private int _read;

    /// <summary>How many batches were read at the opening.</summary>
    public int Loaded { get; private set; }

    /// <summary>How many batches were read because the store needed them.</summary>
    public int ReadAgain => _read;

    public long End => _log.End;

    public ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default) =>
        _log.OpenAsync(store, cancellationToken);

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => _log.BeginReplayAsync(cancellationToken);

    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default) => _log.EndReplayAsync(cancellationToken);

    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default) =>
        CountAsync(_log.ReadAsync(cancellationToken));

    public IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default) =>
        CountAsync(_log.ReadAfterCutAsync(cancellationToken));

    public IAsyncEnumerable<StoredBatch> ReadAfterAsync(long end, CancellationToken cancellationToken = default) =>
        CountAsync(_log.ReadAfterAsync(end, cancellationToken));

    public IReadOnlyList<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence)
    {
        var batches = _log.Read(source, firstSequence, lastSequence);
        Interlocked.Add(ref _read, batches.Count);
        return batches;
    }

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) =>
        _log.ReadProofsAsync(cancellationToken);

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default) =>
        _log.RecordAsync(self, proofs, cancellationToken);

    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default) =>
        _log.AppendAsync(batches, cancellationToken);

    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) => _log.ReadCutAsync(cancellationToken);

    public ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default) =>
        _log.WriteCutAsync(cut, forgotten, cancellationToken);

    public ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) =>
        _log.ReadStateAsync(cancellationToken);

    public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default) =>
        _log.WriteStateAsync(state, cancellationToken);

    public ValueTask NoteEndAsync(ReadOnlyMemory<byte> state, long end, CancellationToken cancellationToken = default) =>
        _log.NoteEndAsync(state, end, cancellationToken);

    public ValueTask<long?> FindEndAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default) =>
        _log.FindEndAsync(state, cancellationToken);

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default) =>
        _log.ReadValueAsync(key, cancellationToken);

    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default) =>
        _log.WriteValueAsync(key, value, cancellationToken);

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default) =>
        _log.DeleteValueAsync(key, cancellationToken);

    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default) =>
        _log.ListKeysAsync(prefix, cancellationToken);

    public ValueTask DeleteAsync(CancellationToken cancellationToken = default) => ((IFeedStorage)_log).DeleteAsync(cancellationToken);

    public ValueTask DisposeAsync() => _log.DisposeAsync();

    private async IAsyncEnumerable<StoredBatch> CountAsync(IAsyncEnumerable<StoredBatch> batches)
    {
        await foreach (var batch in batches)
        {
            Loaded++;
            yield return batch;
        }
    }
}

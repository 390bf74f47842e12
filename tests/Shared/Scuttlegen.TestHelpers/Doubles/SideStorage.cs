using Scuttlegen.Storage;

namespace Scuttlegen.Tests;

/// <summary>A storage in memory whose side store counts writes, and can fail.</summary>
internal sealed class SideStorage(PeerId? peer = null) : IFeedStorage, ICutStorage, IKeyValueStorage
{
    private readonly InMemoryFeedStorage _inner = peer is { } id ? new(id) : new();
    private int _writes;

    /// <summary>How often a value was to be written or deleted.</summary>
    public int Writes => Volatile.Read(ref _writes);

    /// <summary>All writes of values after this many fail.</summary>
    public int FailsAfter { get; set; } = int.MaxValue;

    /// <summary>The source of another storage, if this one is to be its clone.</summary>
    public Source? CloneOf { get; init; }

    /// <summary>Called before the storage opens.</summary>
    public Func<Task>? Opening { get; set; }

    /// <summary>Called before batches are appended.</summary>
    public Func<Task>? Appending { get; set; }

    /// <summary>Called before a value is written.</summary>
    public Func<Task>? Writing { get; set; }

    /// <summary>Called after keys were listed, before the caller gets them.</summary>
    public Func<ValueTask>? Listed { get; set; }

    public async ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        if (Writing is { } writing) await writing();
        await Write().WriteValueAsync(key, value, cancellationToken);
    }

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default) =>
        Write().DeleteValueAsync(key, cancellationToken);

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default) =>
        _inner.ReadValueAsync(key, cancellationToken);

    public async ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default)
    {
        var keys = await _inner.ListKeysAsync(prefix, cancellationToken);
        if (Listed is { } listed) await listed();
        return keys;
    }

    public async ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default)
    {
        await (Opening?.Invoke() ?? Task.CompletedTask);
        var own = await _inner.OpenAsync(store, cancellationToken);
        return CloneOf ?? own;
    }

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => _inner.BeginReplayAsync(cancellationToken);

    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default) => _inner.EndReplayAsync(cancellationToken);

    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default) => _inner.ReadAsync(cancellationToken);

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) =>
        _inner.ReadProofsAsync(cancellationToken);

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default) =>
        _inner.RecordAsync(self, proofs, cancellationToken);

    public async ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
    {
        if (Appending is not null) await Appending();
        await _inner.AppendAsync(batches, cancellationToken);
    }

    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) => _inner.ReadCutAsync(cancellationToken);

    public ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default) =>
        _inner.WriteCutAsync(cut, forgotten, cancellationToken);

    public IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default) =>
        ((ICutStorage)_inner).ReadAfterCutAsync(cancellationToken);

    public ValueTask DisposeAsync() => _inner.DisposeAsync();

    private InMemoryFeedStorage Write() =>
        Interlocked.Increment(ref _writes) > FailsAfter ? throw new IOException("The disk is full.") : _inner;
}

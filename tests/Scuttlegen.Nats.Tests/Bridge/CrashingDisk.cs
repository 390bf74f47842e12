using Scuttlegen.Storage;

namespace Scuttlegen.Nats.Tests.Bridge;

internal enum Crash
{
    None,
    BeforeAppending,
    AfterAppending,
}

/// <summary>A storage that fails around the appending of batches, and keeps all that it has stored until then.</summary>
internal sealed class CrashingDisk : IFeedStorage, IKeyValueStorage
{
    private readonly InMemoryFeedStorage _inner = new();

    public Crash Crash { get; set; }

    public async ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken)
    {
        if (Crash != Crash.BeforeAppending) await _inner.AppendAsync(batches, cancellationToken);
        if (Crash != Crash.None) throw new IOException("The power is cut.");
    }

    public ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken) =>
        _inner.OpenAsync(store, cancellationToken);

    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken) =>
        _inner.ReadAsync(cancellationToken);

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken) =>
        _inner.ReadProofsAsync(cancellationToken);

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken) =>
        _inner.RecordAsync(self, proofs, cancellationToken);

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken) =>
        _inner.ReadValueAsync(key, cancellationToken);

    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken) =>
        _inner.WriteValueAsync(key, value, cancellationToken);

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken) =>
        _inner.DeleteValueAsync(key, cancellationToken);

    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken) =>
        _inner.ListKeysAsync(prefix, cancellationToken);

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken) => _inner.BeginReplayAsync(cancellationToken);

    public ValueTask EndReplayAsync(CancellationToken cancellationToken) => _inner.EndReplayAsync(cancellationToken);

    public ValueTask DisposeAsync() => _inner.DisposeAsync();
}

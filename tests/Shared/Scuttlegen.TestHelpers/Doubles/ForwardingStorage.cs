namespace Scuttlegen.Tests;

/// <summary>Passes each call on to another storage, by default one in memory. A test overrides the calls that it cares about.</summary>
public class ForwardingStorage(IFeedStorage? inner = null) : IFeedStorage
{
    protected IFeedStorage Inner { get; } = inner ?? new InMemoryFeedStorage();

    public virtual ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default) =>
        Inner.OpenAsync(store, cancellationToken);

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => Inner.BeginReplayAsync(cancellationToken);

    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default) => Inner.EndReplayAsync(cancellationToken);

    public virtual IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default) =>
        Inner.ReadAsync(cancellationToken);

    public virtual IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default) =>
        Inner.ReadAfterCutAsync(cancellationToken);

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) =>
        Inner.ReadProofsAsync(cancellationToken);

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default) =>
        Inner.RecordAsync(self, proofs, cancellationToken);

    public virtual ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default) =>
        Inner.AppendAsync(batches, cancellationToken);

    public virtual ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) =>
        Inner.ReadCutAsync(cancellationToken);

    public virtual ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default) =>
        Inner.WriteCutAsync(cut, forgotten, cancellationToken);

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default) =>
        Inner.ReadValueAsync(key, cancellationToken);

    public virtual ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default) =>
        Inner.WriteValueAsync(key, value, cancellationToken);

    public virtual ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default) =>
        Inner.DeleteValueAsync(key, cancellationToken);

    public virtual ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default) =>
        Inner.ListKeysAsync(prefix, cancellationToken);

    public ValueTask DeleteAsync(CancellationToken cancellationToken = default) => Inner.DeleteAsync(cancellationToken);

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return Inner.DisposeAsync();
    }
}

using System.Runtime.CompilerServices;

namespace Scuttlegen.Cuts.Tests;

/// <summary>A storage as applications wrote it before logs could be cut.</summary>
internal class OldDisk(PeerId? peer = null) : IFeedStorage
{
    protected InMemoryFeedStorage Inner { get; } = new(peer ?? PeerId.NewRandom());

    public ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default) =>
        Inner.OpenAsync(store, cancellationToken);

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => Inner.BeginReplayAsync(cancellationToken);

    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default) => Inner.EndReplayAsync(cancellationToken);

    public async IAsyncEnumerable<StoredBatch> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await foreach (var batch in Inner.ReadAsync(cancellationToken)) yield return batch;
    }

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) =>
        Inner.ReadProofsAsync(cancellationToken);

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default) =>
        Inner.RecordAsync(self, proofs, cancellationToken);

    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default) =>
        Inner.AppendAsync(batches, cancellationToken);

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return Inner.DisposeAsync();
    }
}

/// <summary>A storage that calls a function before it writes a cut.</summary>
internal class CutDisk(PeerId? peer = null) : OldDisk(peer), ICutStorage
{
    public Func<Task>? WritingCut { get; set; }

    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) => Inner.ReadCutAsync(cancellationToken);

    public IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default) =>
        Inner.ReadAfterCutAsync(cancellationToken);

    public async ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default)
    {
        if (WritingCut is { } writing) await writing();
        await Inner.WriteCutAsync(cut, forgotten, cancellationToken);
    }
}

/// <summary>A storage that keeps a saved state.</summary>
internal sealed class SavingDisk(PeerId peer) : CutDisk(peer), ISavedStates
{
    /// <summary>With this many new updates, a store saves its state when it is closed.</summary>
    public const int UpdatesToSave = 1000;

    private byte[] _state = [];

    public bool HasState => _state.Length > 0;

    public ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) => new(_state);

    public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default)
    {
        _state = state.ToArray();
        return ValueTask.CompletedTask;
    }
}

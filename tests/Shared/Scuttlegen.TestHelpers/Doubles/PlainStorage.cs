using System.Runtime.CompilerServices;

namespace Scuttlegen.Tests;

/// <summary>
/// A storage as an application may write one for the first release: it implements <see cref="IFeedStorage"/> and nothing else. Tests can
/// put it back to an earlier state.
/// </summary>
public class PlainStorage : IFeedStorage
{
    private readonly Dictionary<Source, StoredProof> _proofs = [];
    private readonly List<StoredBatch> _batches = [];

    /// <summary>The recorded source under which the peer writes.</summary>
    public Source? Self { get; private set; }

    public int Count => _batches.Count;

    /// <summary>
    /// Restores an earlier state: forgets all but the first batches, and returns to the source that was recorded at that time.
    /// </summary>
    public void Restore(int count, Source? self)
    {
        _batches.RemoveRange(count, _batches.Count - count);
        Self = self;
    }

    public ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default)
    {
        Self ??= Source.NewIncarnation(PeerId.NewRandom());
        return ValueTask.FromResult(Self.Value);
    }

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => ValueTask.FromResult(0);

    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default) => ValueTask.CompletedTask;

    public async IAsyncEnumerable<StoredBatch> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await ValueTask.CompletedTask;
        foreach (var batch in _batches.ToList()) yield return batch;
    }

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) =>
        ValueTask.FromResult<IReadOnlyList<StoredProof>>([.. _proofs.Values]);

    public virtual ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default)
    {
        Self = self;
        foreach (var proof in proofs) _proofs[proof.Source] = proof;
        return ValueTask.CompletedTask;
    }

    public virtual ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
    {
        _batches.AddRange(batches);
        return ValueTask.CompletedTask;
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }
}

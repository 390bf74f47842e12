using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Tests;

/// <summary>
/// A storage as an application may write one: it implements <see cref="IFeedStorage"/> and nothing else. Tests can
/// put it back to an earlier state.
/// </summary>
public class PlainStorage : IFeedStorage
{
    private readonly Dictionary<Source, StoredProof> _proofs = [];
    private readonly List<StoredBatch> _batches = [];
    private readonly ConcurrentDictionary<string, byte[]> _values = [];
    private StoredCut? _cut;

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

    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) => new(_cut);

    public ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default)
    {
        _cut = cut;
        _batches.RemoveAll(batch => batch.ReadLastSequence() <= forgotten.GetValueOrDefault(batch.Source));
        return ValueTask.CompletedTask;
    }

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default) =>
        new(_values.GetValueOrDefault(key)?.ToArray());

    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default) =>
        new([.. _values.Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal)]);

    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        _values[key] = value.ToArray();
        return ValueTask.CompletedTask;
    }

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default)
    {
        _values.TryRemove(key, out _);
        return ValueTask.CompletedTask;
    }

    public ValueTask DeleteAsync(CancellationToken cancellationToken = default) =>
        throw new NotSupportedException("No room is forgotten on this storage.");

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }
}

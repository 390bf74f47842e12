using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Scuttlegen;

namespace ReleaseProgram;

/// <summary>A storage that an application implements itself, in memory. It can be copied as a disk can.</summary>
/// <param name="self">The source under which the peer writes.</param>
public sealed class Disk(Source self) : IFeedStorage
{
    private readonly Lock _gate = new();
    private readonly List<StoredBatch> _batches = [];
    private readonly Dictionary<Source, StoredProof> _proofs = [];
    private readonly ConcurrentDictionary<string, byte[]> _values = [];
    private Source _self = self;
    private StoredCut? _cut;
    private int _replays;

    public Disk Copy()
    {
        lock (_gate)
        {
            var copy = new Disk(_self) { _cut = _cut };
            copy._batches.AddRange(_batches);
            foreach (var (source, proof) in _proofs) copy._proofs.Add(source, proof);
            foreach (var (key, value) in _values) copy._values[key] = value;
            return copy;
        }
    }

    public ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default)
    {
        lock (_gate) return ValueTask.FromResult(_self);
    }

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => ValueTask.FromResult(_replays++);

    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default)
    {
        _replays = 0;
        return ValueTask.CompletedTask;
    }

    public async IAsyncEnumerable<StoredBatch> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        StoredBatch[] batches;
        lock (_gate) batches = [.. _batches];
        foreach (var batch in batches)
        {
            await Task.CompletedTask;
            yield return batch;
        }
    }

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default)
    {
        lock (_gate) return ValueTask.FromResult<IReadOnlyList<StoredProof>>([.. _proofs.Values]);
    }

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default)
    {
        lock (_gate)
        {
            _self = self;
            foreach (var proof in proofs) _proofs[proof.Source] = proof;
        }

        return ValueTask.CompletedTask;
    }

    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
    {
        lock (_gate) _batches.AddRange(batches);
        return ValueTask.CompletedTask;
    }

    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) => new(_cut);

    public ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default)
    {
        _cut = cut;
        lock (_gate) _batches.RemoveAll(batch => batch.ReadLastSequence() <= forgotten.GetValueOrDefault(batch.Source));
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

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}

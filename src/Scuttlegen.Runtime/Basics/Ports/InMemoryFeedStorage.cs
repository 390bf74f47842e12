using System.Runtime.CompilerServices;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>
/// The default storage. It keeps feeds in memory, so they are lost when the process ends. A store that is opened later on the same instance
/// continues where the previous one stopped.
/// </summary>
public sealed class InMemoryFeedStorage : IFeedStorage
{
    private readonly List<StoredBatch> _batches = [];
    private readonly Dictionary<Source, StoredProof> _proofs = [];
    private readonly Dictionary<string, byte[]> _values = [];
    private readonly Lock _gate = new();
    private readonly PeerId? _peer;
    private readonly bool _isOpenedOnce;
    private StoreId? _store;
    private Source _self;
    private bool _isOpen;
    private int _unfinishedReplays;
    private StoredCut? _cut;

    /// <summary>Creates an empty storage for a peer with a random id.</summary>
    public InMemoryFeedStorage()
    {
    }

    /// <summary>
    /// Creates an empty storage for a peer with a given id. Use it to test access control in stores without signatures.
    /// </summary>
    /// <param name="peer">The id of the peer that uses the storage.</param>
    public InMemoryFeedStorage(PeerId peer) => _peer = peer;

    /// <param name="isOpenedOnce">
    /// Whether the storage is opened only once. Nothing is read back then, so the storage saves memory by keeping neither batches nor cuts.
    /// </param>
    internal InMemoryFeedStorage(bool isOpenedOnce) => _isOpenedOnce = isOpenedOnce;

    /// <inheritdoc/>
    /// <exception cref="IOException">The storage is open already, or holds the data of another store.</exception>
    public ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default)
    {
        lock (_gate)
        {
            if (_isOpen) throw new IOException("This in-memory storage is open already: each store needs its own instance.");
            if (_store is { } held && held != store)
            {
                throw new IOException(
                    $"This in-memory storage holds the data of store {held}, so store {store} cannot use it. Create another instance.");
            }

            if (_store is null) _self = Source.NewIncarnation(_peer ?? PeerId.NewRandom());
            _store = store;
            _isOpen = true;
            return ValueTask.FromResult(_self);
        }
    }

    /// <inheritdoc/>
    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default)
    {
        lock (_gate) return ValueTask.FromResult(_unfinishedReplays++);
    }

    /// <inheritdoc/>
    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default)
    {
        lock (_gate) _unfinishedReplays = 0;
        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default)
    {
        lock (_gate) return ReadAsync([.. _batches], cancellationToken);
    }

    /// <inheritdoc/>
    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default)
    {
        lock (_gate) return ValueTask.FromResult<IReadOnlyList<StoredProof>>([.. _proofs.Values]);
    }

    /// <inheritdoc/>
    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(proofs);
        lock (_gate)
        {
            _self = self;
            foreach (var proof in proofs) _proofs[proof.Source] = proof;
        }

        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(batches);
        if (_isOpenedOnce) return ValueTask.CompletedTask;
        lock (_gate) _batches.AddRange(batches);
        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default)
    {
        lock (_gate) return ValueTask.FromResult(_cut);
    }

    /// <inheritdoc/>
    public IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default)
    {
        lock (_gate)
        {
            var covered = (_cut is { IsLost: false } ? _cut.Covered : []).ToDictionary(static part => part.Source);
            return ReadAsync(
                [.. _batches.Where(batch => !covered.GetValueOrDefault(batch.Source).Covers(batch.ReadLastSequence()))], cancellationToken);
        }
    }

    /// <inheritdoc/>
    public ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(cut);
        ArgumentNullException.ThrowIfNull(forgotten);
        if (_isOpenedOnce) return ValueTask.CompletedTask;
        lock (_gate)
        {
            _cut = cut;
            _batches.RemoveAll(batch => forgotten.TryGetValue(batch.Source, out var last) && batch.ReadLastSequence() <= last);
        }

        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open.</exception>
    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        lock (_gate) return ValueTask.FromResult(Values.GetValueOrDefault(key)?.ToArray());
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open.</exception>
    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        IKeyValueStorage.CheckValue(value);
        lock (_gate) Values[key] = value.ToArray();
        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open.</exception>
    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        lock (_gate) Values.Remove(key);
        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open.</exception>
    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default)
    {
        if (prefix is not "") IKeyValueStorage.CheckKey(prefix);
        lock (_gate)
        {
            return ValueTask.FromResult<IReadOnlyList<string>>(
                [.. Values.Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal)]);
        }
    }

    ValueTask IFeedStorage.DeleteAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            if (_isOpen) throw new IOException("This in-memory storage is open, so it cannot be deleted.");
            _batches.Clear();
            _proofs.Clear();
            _values.Clear();
            _store = null;
            _cut = null;
            _unfinishedReplays = 0;
        }

        return ValueTask.CompletedTask;
    }

    /// <summary>Closes the storage. Its data stays for the next <see cref="OpenAsync"/>.</summary>
    public ValueTask DisposeAsync()
    {
        lock (_gate) _isOpen = false;
        return ValueTask.CompletedTask;
    }

    private Dictionary<string, byte[]> Values =>
        _isOpen ? _values : throw new InvalidOperationException("This in-memory storage is not open.");

    private static async IAsyncEnumerable<StoredBatch> ReadAsync(
        StoredBatch[] batches, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        // Without an await, the compiler warns about an async method.
        await ValueTask.CompletedTask.ConfigureAwait(false);
        foreach (var batch in batches)
        {
            cancellationToken.ThrowIfCancellationRequested();
            yield return batch;
        }
    }
}

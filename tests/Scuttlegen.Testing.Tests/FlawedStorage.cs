using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Testing.Tests;

/// <summary>Mistakes that the author of a storage may make.</summary>
public enum StorageFlaw
{
    None,
    NeverOpens,
    NewSourceEachTime,
    OneSourceForAll,
    NoLock,
    LockOnlyInTheObject,
    AnyStore,
    KeepsLockAfterRefusal,
    ReplaysInMemory,
    SignedChain,
    SortsBySequence,
    ReadsOnePage,
    AppendsOneByOne,
    ReplacesAllProofs,
    KeepsFirstSource,
    UniqueSequences,
    DoesNotTruncateState,
    MarksByPeer,
    IgnoresBranches,
    TrustsLostCut,
    ForgetsByFirstSequence,
    KeepsStateAfterForgetting,
    ForgetsValues,
    SignedRange,
    ReusesPlaces,
    PlaceOfAnyState,
    KeepsPlaceAfterForgetting,
    EmptyIsMissing,
    CopiesWhatFits,
    ValuesInMemory,
    IgnoresCase,
    Wildcards,
    SortsIgnoringCase,
    AnyKey,
    AnyLength,
    KeepsCallersMemory,
    ReturnsOwnMemory,
    OneConnection,
    LocksDuringReplay,
    DeletesNoValues,
}

/// <summary>What outlasts a <see cref="FlawedStorage"/>, as a file would.</summary>
internal sealed class FlawedDisk
{
    public List<(long Place, StoredBatch Batch)> Batches { get; } = [];

    public Dictionary<Source, StoredProof> Proofs { get; } = [];

    public Dictionary<object, ulong> Marks { get; } = [];

    public Dictionary<string, ReadOnlyMemory<byte>> Values { get; } = [];

    public bool IsLocked { get; set; }

    public StoreId? Store { get; set; }

    public Source? Self { get; set; }

    public int Replays { get; set; }

    public long LastPlace { get; set; }

    public StoredCut? Cut { get; set; }

    public byte[] State { get; set; } = [];

    public (byte[] State, long End)? Noted { get; set; }
}

/// <summary>A storage with all optional abilities that keeps the rules, except for one flaw.</summary>
internal sealed class FlawedStorage(StorageFlaw flaw, FlawedDisk disk)
    : IFeedStorage, ISavedStates, IBatchLookup, IHighWaterMarks
{
    private static readonly Source Fixed = NewSource();

    private readonly Dictionary<string, ReadOnlyMemory<byte>> _values = flaw == StorageFlaw.ValuesInMemory ? [] : disk.Values;
    private readonly TaskCompletionSource _overlap = new();
    private bool _isOpen;
    private bool _isReplaying;
    private int _writers;

    public long End => disk.LastPlace;

    private IEnumerable<StoredBatch> All => _isReplaying && flaw == StorageFlaw.LocksDuringReplay
        ? throw new IOException("The table is locked.")
        : disk.Batches.Select(static row => row.Batch);

    public async ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default)
    {
        if (flaw == StorageFlaw.NeverOpens) await new TaskCompletionSource().Task;
        if (flaw != StorageFlaw.NoLock && (flaw == StorageFlaw.LockOnlyInTheObject ? _isOpen : disk.IsLocked))
            throw new IOException("It is open.");
        if ((disk.Store ??= store) != store && flaw != StorageFlaw.AnyStore)
        {
            disk.IsLocked = flaw == StorageFlaw.KeepsLockAfterRefusal;
            throw new IOException("It holds another store.");
        }

        (disk.IsLocked, _isOpen) = (true, true);
        if (flaw == StorageFlaw.ReplaysInMemory) disk.Replays = 0;
        if (flaw == StorageFlaw.ReusesPlaces) disk.LastPlace = disk.Batches.LastOrDefault().Place;
        if (flaw == StorageFlaw.NewSourceEachTime) return NewSource();
        return disk.Self ??= flaw == StorageFlaw.OneSourceForAll ? Fixed : NewSource();
    }

    public ValueTask DeleteAsync(CancellationToken cancellationToken = default) => Do(() =>
    {
        disk.Batches.Clear();
        disk.Proofs.Clear();
        if (flaw != StorageFlaw.DeletesNoValues) disk.Values.Clear();
        (disk.Store, disk.Self, disk.Cut, disk.State, disk.Noted) = (null, null, null, [], null);
    });

    public ValueTask DisposeAsync() => Do(() => (disk.IsLocked, _isOpen) = (false, false));

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default)
    {
        _isReplaying = true;
        return new(disk.Replays++);
    }

    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default) => Do(() => (disk.Replays, _isReplaying) = (0, false));

    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default) => (flaw switch
    {
        StorageFlaw.SortsBySequence => All.OrderBy(static batch => RangeOf(batch).First),
        StorageFlaw.ReadsOnePage => All.Take(1000),
        StorageFlaw.UniqueSequences => All.DistinctBy(static batch => (batch.Source, RangeOf(batch).First)),
        StorageFlaw.SignedChain => All.Select(static batch => batch with { ChainBefore = batch.ChainBefore & long.MaxValue }),
        _ => All,
    }).ToAsyncEnumerable();

    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default) => Do(() =>
    {
        foreach (var batch in batches)
        {
            if (flaw == StorageFlaw.AppendsOneByOne) cancellationToken.ThrowIfCancellationRequested();
            disk.Batches.Add((++disk.LastPlace, batch));
        }
    });

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) =>
        new([.. disk.Proofs.Values]);

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default) => Do(() =>
    {
        if (flaw != StorageFlaw.KeepsFirstSource) disk.Self = self;
        if (flaw == StorageFlaw.ReplacesAllProofs) disk.Proofs.Clear();
        foreach (var proof in proofs) disk.Proofs[proof.Source] = proof;
    });

    public ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) => new(disk.State);

    public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default) =>
        Do(() => disk.State = [.. state.Span, .. flaw == StorageFlaw.DoesNotTruncateState ? disk.State.Skip(state.Length) : []]);

    public ValueTask<ulong> ReadMarkAsync(Source source, CancellationToken cancellationToken = default) =>
        new(disk.Marks.GetValueOrDefault(MarkKey(source)));

    public ValueTask WriteMarkAsync(Source source, ulong sequence, CancellationToken cancellationToken = default) =>
        Do(() => disk.Marks[MarkKey(source)] = sequence);

    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) => new(disk.Cut);

    public IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default)
    {
        var parts = disk.Cut is { } cut && (!cut.IsLost || flaw == StorageFlaw.TrustsLostCut) ? cut.Covered : [];
        if (flaw == StorageFlaw.IgnoresBranches) parts = [.. parts.Select(static part => part with { HasBranches = false })];
        return All.Where(batch => !parts.Any(part => part.Source == batch.Source && part.Covers(RangeOf(batch).Last))).ToAsyncEnumerable();
    }

    public ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default)
    {
        disk.Cut = cut;
        disk.Batches.RemoveAll(row => forgotten.TryGetValue(row.Batch.Source, out var last)
            && (flaw == StorageFlaw.ForgetsByFirstSequence ? RangeOf(row.Batch).First : RangeOf(row.Batch).Last) <= last);
        if (flaw != StorageFlaw.KeepsStateAfterForgetting) disk.State = [];
        if (flaw != StorageFlaw.KeepsPlaceAfterForgetting) disk.Noted = null;
        if (flaw == StorageFlaw.ForgetsValues) _values.Clear();
        return default;
    }

    public ValueTask NoteEndAsync(ReadOnlyMemory<byte> state, long end, CancellationToken cancellationToken = default) =>
        Do(() => disk.Noted = (state.ToArray(), end));

    public ValueTask<long?> FindEndAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default) =>
        new(disk.Noted is var (noted, end) && (flaw == StorageFlaw.PlaceOfAnyState || state.Span.SequenceEqual(noted)) ? end : null);

    public IAsyncEnumerable<StoredBatch> ReadAfterAsync(long end, CancellationToken cancellationToken = default) =>
        disk.Batches.Where(row => row.Place > end).Select(static row => row.Batch).ToAsyncEnumerable();

    public IReadOnlyList<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence)
    {
        if (flaw == StorageFlaw.SignedRange && lastSequence > long.MaxValue) return [];
        lock (disk)
        {
            var found = All.Where(batch => batch.Source == source && RangeOf(batch).First >= firstSequence);
            return [.. found.Where(batch => RangeOf(batch).First <= lastSequence).OrderBy(static batch => RangeOf(batch).First)];
        }
    }

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default)
    {
        lock (disk)
        {
            if (!_values.TryGetValue(Check(key), out var value) || (value.IsEmpty && flaw == StorageFlaw.EmptyIsMissing)) return default;
            var copy = value.ToArray();
            if (flaw == StorageFlaw.ReturnsOwnMemory) _values[key] = copy;
            return new(copy);
        }
    }

    public async ValueTask<int?> CopyValueAsync(string key, Memory<byte> destination, CancellationToken cancellationToken = default)
    {
        if (await ReadValueAsync(key, cancellationToken) is not { } value) return null;
        var fitting = Math.Min(value.Length, destination.Length);
        value.AsMemory(0, fitting).CopyTo(destination);
        return flaw == StorageFlaw.CopiesWhatFits ? fitting : value.Length;
    }

    public async ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        if (flaw != StorageFlaw.AnyLength) IKeyValueStorage.CheckValue(value);
        if (flaw == StorageFlaw.OneConnection && key == "shared") await UseConnectionAsync();
        lock (disk) _values[Check(key)] = flaw == StorageFlaw.KeepsCallersMemory ? value : value.ToArray();
    }

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default) => Do(() => _values.Remove(Check(key)));

    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default)
    {
        if (prefix is not "") Check(prefix);
        if (flaw == StorageFlaw.Wildcards) prefix = prefix.TrimEnd('%');
        var order = flaw == StorageFlaw.SortsIgnoringCase ? StringComparer.OrdinalIgnoreCase : StringComparer.Ordinal;
        lock (disk) return new([.. _values.Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).Order(order)]);
    }

    private static Source NewSource() => Source.NewIncarnation(PeerId.NewRandom());

    private static (ulong First, ulong Last) RangeOf(StoredBatch batch)
    {
        var header = new CborReader(batch.Header.Span);
        header.ReadArrayHeader();
        var first = header.ReadUInt64();
        return (first, first + header.ReadUInt64() - 1);
    }

    /// <summary>The first caller keeps the connection until a second one has come, so that the two always collide.</summary>
    private async Task UseConnectionAsync()
    {
        if (Interlocked.Increment(ref _writers) > 1) _overlap.TrySetResult();
        await _overlap.Task;
        throw new InvalidOperationException("A command is already in progress.");
    }

    private object MarkKey(Source source) => flaw == StorageFlaw.MarksByPeer ? source.Peer : source;

    private string Check(string key)
    {
        if (flaw != StorageFlaw.AnyKey) IKeyValueStorage.CheckKey(key);
        return flaw == StorageFlaw.IgnoresCase ? key.ToUpperInvariant() : key;
    }

    private ValueTask Do(Action change)
    {
        lock (disk) change();
        return default;
    }
}

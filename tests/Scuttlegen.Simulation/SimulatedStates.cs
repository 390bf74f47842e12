namespace Scuttlegen.Simulation;

/// <summary>Keeps a peer's saved state. It is not on the disk, so it survives when the disk is restored from a backup.</summary>
/// <param name="world">Counts what happens.</param>
/// <param name="disk">Returns the peer's present disk.</param>
/// <param name="leavesStored">Whether an opening may leave old batches on the disk, and read them when they are needed.</param>
internal sealed class SimulatedStates(World world, Func<SimulatedDisk> disk, bool leavesStored) : ISavedStates, Storage.IIndexedStorage
{
    private byte[] _state = [];

    public bool HasState => _state.Length > 0;

    public long End => disk().End;

    public ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) => new(_state);

    public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default)
    {
        _state = state.ToArray();
        return default;
    }

    public ValueTask EnsureIndexAsync(CancellationToken cancellationToken = default) => default;

    public ValueTask NoteEndAsync(ReadOnlyMemory<byte> state, long end, CancellationToken cancellationToken = default)
    {
        disk().NoteSaved(_state, end);
        return default;
    }

    public ValueTask<long?> FindEndAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default) =>
        new(leavesStored ? disk().FindEnd(_state) : null);

    public IAsyncEnumerable<StoredBatch> ReadAfterAsync(long end, CancellationToken cancellationToken = default)
    {
        world.See("an opening that leaves batches on the disk");
        return disk().ReadAfter(end).ToAsyncEnumerable();
    }

    public IReadOnlyList<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence)
    {
        world.See("batches read again from the disk");
        return disk().Read(source, firstSequence, lastSequence);
    }
}

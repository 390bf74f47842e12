using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using Scuttlegen.Upgrades;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>A cut whose snapshot was read, so that the log can begin with it.</summary>
/// <param name="Chain">The cut.</param>
/// <param name="Bytes">The snapshot as it is sent and stored: encrypted if the room has a key.</param>
/// <param name="Hashes">The hashes of its chunks (<see cref="SnapshotChunks"/>), if they were computed.</param>
/// <param name="Snapshot">The snapshot without the bytes of its state, which would keep a decrypted copy in memory.</param>
/// <param name="State">The state in it.</param>
/// <param name="IsPartial">Whether a later version of the application has written members of the state that this one does not know.</param>
internal sealed record CutWithState<TState>(
    CutChain Chain, ReadOnlyMemory<byte> Bytes, ChainHash[]? Hashes, Snapshot Snapshot, TState State, bool IsPartial)
{
    /// <summary>The event to raise when the log begins with this cut, if the snapshot may have lost data.</summary>
    public SnapshotSuspect? Suspicion { get; init; }

    /// <summary>The confirmations in the snapshot; <see langword="null"/> if the store had no authority when it was cut.</summary>
    public CoveredOrder? Order { get; init; }

    /// <summary>The patch from the snapshot before, if this peer has made the cut as a host with checkpoints.</summary>
    public byte[]? Patch { get; init; }

    /// <summary>Whether such a host deletes the forgotten batches; <see langword="null"/> to do as other peers do.</summary>
    public bool? Prunes { get; init; }

    /// <summary>Reads a snapshot. May run on any thread.</summary>
    /// <param name="table">Reads the state.</param>
    /// <param name="genesis">
    /// The genesis. If the store begins with the state of another store, the reducers that take the genesis are run on that state.
    /// </param>
    /// <param name="chain">The cut.</param>
    /// <param name="bytes">The snapshot as it is sent and stored.</param>
    /// <param name="hashes">The hashes of its chunks.</param>
    /// <param name="plaintext">The snapshot, decrypted.</param>
    /// <param name="review">Compares the snapshot with this peer's log; <see langword="null"/> if no other peer has just sent it.</param>
    /// <exception cref="WireFormatException">
    /// The snapshot is malformed, or this version of the application cannot read its state.
    /// </exception>
    public static CutWithState<TState> Read(
        ReplayTable<TState> table,
        Genesis? genesis,
        CutChain chain,
        ReadOnlyMemory<byte> bytes,
        ChainHash[]? hashes,
        ReadOnlyMemory<byte> plaintext,
        SnapshotReview<TState>? review = null)
    {
        var snapshot = Snapshot.Read(plaintext, sharesBytes: chain.Record.Key is null);
        if (Snapshot.CountOf(snapshot.Feeds) != chain.Record.Updates || Snapshot.CountForgotten(snapshot.Feeds) != chain.Record.Forgotten)
            throw new WireFormatException(
                WireFormatError.NotAllowed, 0, "The snapshot covers another number of updates than its record says");
        if (snapshot.Feeds.Any(feed => feed.Time > chain.Record.Time))
            throw new WireFormatException(WireFormatError.NotAllowed, 0, "The snapshot covers later updates than its record says");
        var decoded = DecodedSnapshot<TState>.Read(table, snapshot);

        // A snapshot that covers no updates holds the state of another store (StoreOptions.Beginning). The reducers that take this store's
        // genesis have not run on that state yet, so run them now.
        if (Snapshot.CountOf(snapshot.Feeds) == 0 && decoded.Order is null && table.TakesGenesis)
            decoded = decoded with { State = table.ReduceGenesis(decoded.State, genesis!) };
        return Of(chain, bytes, hashes, decoded) with
        {
            Suspicion = review?.Check(chain, decoded.Snapshot, decoded.State, decoded.IsPartial, decoded.Order?.End.Position),
        };
    }

    /// <summary>Joins a cut and its snapshot, which was read already.</summary>
    public static CutWithState<TState> Of(CutChain chain, ReadOnlyMemory<byte> bytes, ChainHash[]? hashes, DecodedSnapshot<TState> read) =>
        new(chain, bytes, hashes, read.Snapshot with { State = default }, read.State, read.IsPartial) { Order = read.Order };
}

using System.ComponentModel;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>
/// Keeps a store's feeds, its cut, its local values and this peer's identity, so that they survive restarts. One store uses one instance,
/// and makes one call at a time, apart from those for local values.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IFeedStorage : IKeyValueStorage, IAsyncDisposable
{
    /// <summary>Opens the storage for <paramref name="store"/>.</summary>
    /// <returns>
    /// The source under which this peer writes. The first opening returns a new one. Later openings return the same source again, unless
    /// <see cref="RecordAsync"/> has recorded another one. The source is durable when the call completes.
    /// </returns>
    /// <exception cref="IOException">
    /// The storage cannot be opened, is already open, or holds the data of another store and cannot keep the two apart. The store does not
    /// dispose the storage then, so this method must release everything that it has opened before it throws.
    /// </exception>
    ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default);

    /// <summary>
    /// Notes that the stored log is about to be replayed. If the process dies during the replay, the next opening can tell. The note must
    /// survive a crash of the process, but need not survive a crash of the machine.
    /// </summary>
    /// <returns>How many replays in a row were begun before this one and never ended; 0 if the last one ended.</returns>
    /// <exception cref="IOException">The storage could not write the note. The store opens anyway.</exception>
    ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default);

    /// <summary>Notes that the replay ended.</summary>
    /// <exception cref="IOException">The storage could not write the note. The store goes on anyway.</exception>
    ValueTask EndReplayAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Reads all batches. Batches of the same source come in the order in which they were appended. If a feed has forked
    /// (<see cref="StoredProof"/>), several of its batches may have the same sequences.
    /// </summary>
    IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default);

    /// <summary>Reads the fork proofs, at most one per source.</summary>
    /// <exception cref="IOException">The proofs cannot be read.</exception>
    ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Records the source under which this peer writes from now on, and fork proofs. A proof replaces the earlier one of its source. The
    /// call records either everything or nothing. The records must be durable when the call completes, because the store may then append
    /// batches that the next opening cannot read without them: batches of the new source, or batches of a forked feed that have the same
    /// sequences as others.
    /// </summary>
    /// <param name="self">The source that <see cref="OpenAsync"/> returns from now on.</param>
    /// <param name="proofs">Fork proofs; may be empty.</param>
    /// <param name="cancellationToken">Cancels the call, unless recording has begun.</param>
    /// <exception cref="IOException">The records could not be made durable.</exception>
    ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default);

    /// <summary>
    /// Appends either all of these batches or none. They are durable when the call completes: a peer's own batch has to be durable before
    /// any other peer can see it.
    /// </summary>
    /// <exception cref="IOException">The batches could not be made durable.</exception>
    ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default);

    /// <summary>Reads the cut with which the log begins: the one that was written last.</summary>
    /// <param name="cancellationToken">Cancels the call. The store is then not opened.</param>
    /// <returns>The cut; <see langword="null"/> if there is none.</returns>
    /// <exception cref="IOException">The cut cannot be read. The store is then not opened.</exception>
    ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Reads the batches that a store needs to open: all except those that the cut covers (<see cref="CoveredPart.Covers"/>). They come in
    /// the same order as from <see cref="ReadAsync"/>. That method must still return all batches. This one may return covered batches too,
    /// as the default does, but then opening takes longer.
    /// </summary>
    /// <param name="cancellationToken">Cancels the call. The store is then not opened.</param>
    IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default) => ReadAsync(cancellationToken);

    /// <summary>
    /// Replaces the cut, and deletes the forgotten batches. Either both changes take effect or none. They are durable when the call
    /// completes.
    /// </summary>
    /// <param name="cut">The cut.</param>
    /// <param name="forgotten">
    /// The feeds whose first batches have to be deleted, each with the last sequence to delete. A batch that ends later
    /// (<see cref="StoredBatch.ReadLastSequence"/>) stays. No file may keep any data of the deleted batches. So delete the earlier cut and
    /// any saved state too, because they may hold the same data.
    /// </param>
    /// <param name="cancellationToken">Cancels the call, unless writing has begun.</param>
    /// <exception cref="IOException">The cut could not be made durable.</exception>
    ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default);

    /// <summary>
    /// Deletes the log, its saved state and its values, if there are any. The storage must be closed. Any store can open it afterwards, and
    /// gets a new source.
    /// </summary>
    /// <exception cref="IOException">The storage is open, or cannot be deleted.</exception>
    ValueTask DeleteAsync(CancellationToken cancellationToken = default);

    /// <summary>Removes what deleted data has left in the files of an open storage. This may write them all again.</summary>
    /// <exception cref="IOException">The files cannot be written.</exception>
    ValueTask RemoveRemainsAsync(CancellationToken cancellationToken = default) => default;
}

/// <summary>One batch: consecutive updates of one author, byte for byte as the author wrote them.</summary>
/// <param name="Source">The source that wrote the batch.</param>
/// <param name="ChainBefore">
/// The first 8 bytes of a hash over all earlier batches of the feed. The store uses it to notice a lost batch.
/// </param>
/// <param name="Header">The header's canonical bytes.</param>
/// <param name="Body">The body's canonical bytes.</param>
/// <param name="Signature">The author's signature; empty if there is none.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct StoredBatch(
    Source Source, ulong ChainBefore, ReadOnlyMemory<byte> Header, ReadOnlyMemory<byte> Body, ReadOnlyMemory<byte> Signature)
{
    /// <summary>Reads the sequence of the batch's last update from its header. Cuts cover and delete batches by it.</summary>
    /// <exception cref="Wire.WireFormatException">The header is damaged.</exception>
    public ulong ReadLastSequence() => Wire.BatchHeader.Read(Header.Span).LastSequence;
}

/// <summary>
/// A fork proof. It shows that a feed has forked: its source wrote two different batches after the same one, for example because its
/// storage was restored from a backup.
/// </summary>
/// <param name="Source">The source whose feed has forked.</param>
/// <param name="Record">The proof's canonical bytes.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct StoredProof(Source Source, ReadOnlyMemory<byte> Record);

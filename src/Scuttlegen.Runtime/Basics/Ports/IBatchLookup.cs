using System.ComponentModel;

namespace Scuttlegen;

/// <summary>
/// Reads stored batches by source and sequence, while the store is open. A store then leaves old batches in the storage, and reads them
/// only when it needs them. So a longer log takes neither more time to open nor more memory. An <see cref="IFeedStorage"/> that implements
/// <see cref="ISavedStates"/> may implement this, too.
/// </summary>
/// <remarks>
/// A saved state also describes all batches that were stored when the state was taken. The storage notes where these batches end
/// (<see cref="NoteEndAsync"/>). The next opening reads only the later batches, if <see cref="FindEndAsync"/> confirms that none of the
/// earlier ones has changed.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IBatchLookup
{
    /// <summary>
    /// The place of the batch that was appended last. A place is a number that the storage gives to a batch. Places grow with each appended
    /// batch, and are not used again after batches were deleted. The storage must know this number without reading anything.
    /// </summary>
    long End { get; }

    /// <summary>Notes that a saved state contains all batches up to a place.</summary>
    /// <param name="state">The bytes that <see cref="ISavedStates.WriteStateAsync"/> has written last.</param>
    /// <param name="end">The value of <see cref="End"/> when the state was taken. Batches may have been appended since.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="IOException">The place cannot be noted. The store logs that and goes on.</exception>
    ValueTask NoteEndAsync(ReadOnlyMemory<byte> state, long end, CancellationToken cancellationToken = default);

    /// <summary>Finds the place up to which a saved state contains all batches.</summary>
    /// <param name="state">The bytes that <see cref="ISavedStates.ReadStateAsync"/> has returned.</param>
    /// <param name="cancellationToken">Cancels the call. The store is then not opened.</param>
    /// <returns>
    /// The place that was noted for exactly these bytes. <see langword="null"/> if there is none, or if any batch up to that place may have
    /// been changed or deleted since: for example, because a backup was restored. The store then reads all batches.
    /// </returns>
    /// <exception cref="IOException">The storage cannot be read. The store logs that and reads all batches.</exception>
    ValueTask<long?> FindEndAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default);

    /// <summary>Reads the batches after a place, in the order in which they were appended.</summary>
    /// <param name="end">A place that <see cref="FindEndAsync"/> has returned.</param>
    /// <param name="cancellationToken">Cancels the call. The store is then not opened.</param>
    IAsyncEnumerable<StoredBatch> ReadAfterAsync(long end, CancellationToken cancellationToken = default);

    /// <summary>
    /// Reads the batches of one source that begin in a range of sequences. Several threads may call this method, also while another call
    /// runs, such as <see cref="IFeedStorage.AppendAsync"/>. The store waits for the result, so this method should take microseconds.
    /// </summary>
    /// <param name="source">The source that wrote the batches.</param>
    /// <param name="firstSequence">The lowest sequence at which a batch may begin.</param>
    /// <param name="lastSequence">The highest sequence at which a batch may begin.</param>
    /// <returns>
    /// All such batches, by ascending first sequence. If several begin at the same one, they come in the order in which they were appended.
    /// </returns>
    /// <exception cref="IOException">
    /// The storage is damaged, or cannot be read. If the store itself needs the batches, for example to answer another peer, it stops.
    /// </exception>
    IReadOnlyList<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence);
}

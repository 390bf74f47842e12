using System.ComponentModel;

namespace Scuttlegen;

/// <summary>
/// Remembers a mark for each source of this peer: the number (sequence) of the last update that this peer has written under the source. The
/// marks are kept separately from the stored feeds. If a stored feed ends before the mark of its source, the storage was restored from a
/// backup or has lost the last updates. The store then writes under a new source (<see cref="Source.Incarnation"/>), so that no two updates
/// get the same number.
/// </summary>
/// <remarks>
/// An <see cref="IFeedStorage"/> may implement this, and so may an <see cref="ISigner"/>, which keeps the marks beside its key. If both do,
/// the store uses both. A mark need not be forced to the disk. The only risk is that a mark is lost in a crash, and that the store then
/// does not notice a restored backup. The store makes one call at a time.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IHighWaterMarks
{
    /// <summary>Reads a mark.</summary>
    /// <param name="source">One of this peer's sources.</param>
    /// <param name="cancellationToken">Cancels the call. The store is then not opened.</param>
    /// <returns>The last sequence that was noted for <paramref name="source"/>; 0 if there is none.</returns>
    /// <exception cref="IOException">The mark cannot be read. The store logs that and opens without the mark.</exception>
    ValueTask<ulong> ReadMarkAsync(Source source, CancellationToken cancellationToken = default);

    /// <summary>
    /// Raises a mark. The store calls this method when its own updates are durable, and sends them to other peers only after the call. So
    /// the call should take microseconds.
    /// </summary>
    /// <param name="source">The source under which this peer writes.</param>
    /// <param name="sequence">The last sequence that is durable. For the same source it only grows.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="IOException">The mark cannot be written. The store logs that and goes on without the mark.</exception>
    ValueTask WriteMarkAsync(Source source, ulong sequence, CancellationToken cancellationToken = default);
}

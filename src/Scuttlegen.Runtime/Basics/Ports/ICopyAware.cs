using System.ComponentModel;

namespace Scuttlegen;

/// <summary>
/// Implemented by an <see cref="IFeedStorage"/> that can tell when it is a copy or a restored backup. A store that opens a copy writes
/// under a new source (<see cref="Source.Incarnation"/>) from its first update on, because the original may have written other updates with
/// the same sequence numbers.
/// </summary>
/// <remarks>
/// A false alarm costs a new source and nothing else: all stored updates stay, and the peer keeps its <see cref="PeerId"/>.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ICopyAware
{
    /// <summary>Says whether the opened storage is a copy. The store calls this once, after it has read the feeds.</summary>
    /// <param name="cancellationToken">Cancels the call. The store is then not opened.</param>
    /// <returns>
    /// How the storage knows that it is a copy, as the end of the sentence "This peer writes under a new source, because …";
    /// <see langword="null"/> if it is not a copy. The answer must stay the same until <see cref="IFeedStorage.RecordAsync"/> has recorded
    /// another source. So if the process crashes before that, the next opening detects the copy again.
    /// </returns>
    /// <exception cref="IOException">The storage cannot find out whether it is a copy. The store is not opened.</exception>
    ValueTask<string?> DetectCopyAsync(CancellationToken cancellationToken = default);
}

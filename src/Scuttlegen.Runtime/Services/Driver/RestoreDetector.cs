using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>
/// Finds out, when a store is opened, whether its storage is a copy or a restored backup. To make this possible, this class records a mark
/// while the store runs. The mark is the sequence of the last update that this peer has written. If the storage lacks that update at the
/// next opening, it was restored from a backup.
/// </summary>
internal sealed class RestoreDetector
{
    private readonly IFeedStorage _storage;
    private readonly ILogger _logger;
    private readonly List<IHighWaterMarks> _marks;
    private (Source Source, ulong Sequence) _lastMark;

    public RestoreDetector(IFeedStorage storage, ISigner? signer, ILogger logger)
    {
        (_storage, _logger) = (storage, logger);

        // Both the storage and the signer may keep marks, one for each source. With a storage in memory, use neither. Such a storage is
        // never restored, and gets a new source at each start, so the signer would collect ever more marks that nobody reads.
        _marks = storage is InMemoryFeedStorage ? [] : [.. new object?[] { storage, signer }.OfType<IHighWaterMarks>()];
    }

    /// <summary>
    /// Checks whether this peer needs a new source. It needs one if the storage is a copy or a restored backup. Then the next sequences of
    /// the current source may be in use already.
    /// </summary>
    /// <param name="self">The current source, as the storage names it.</param>
    /// <param name="stored">The last sequence of this source in the storage.</param>
    /// <param name="cancellationToken">Cancels the check.</param>
    /// <returns>Why the peer needs a new source; <see langword="null"/> if it can keep the current one.</returns>
    /// <exception cref="IOException">The storage cannot tell whether it is a copy.</exception>
    public async ValueTask<string?> FindReasonForNewSourceAsync(Source self, ulong stored, CancellationToken cancellationToken)
    {
        if (_storage is ICopyAware aware)
        {
            var reason = await aware.DetectCopyAsync(cancellationToken).ConfigureAwait(false);
            if (reason is not null) return reason;
        }

        var highest = 0UL;
        await TryEachAsync(ReadAsync, cancellationToken).ConfigureAwait(false);
        return highest > stored ? $"it had written up to sequence {highest}, but its storage ends at sequence {stored}" : null;

        async ValueTask ReadAsync(IHighWaterMarks marks) =>
            highest = Math.Max(highest, await marks.ReadMarkAsync(self, cancellationToken).ConfigureAwait(false));
    }

    /// <summary>Whether a mark is kept, and differs from the one that was written last.</summary>
    public bool NeedsMark(Source self, ulong stored) => stored > 0 && _marks.Count > 0 && _lastMark != (self, stored);

    /// <summary>Writes the mark. Call this method before other peers can see the updates up to the mark. Never fails.</summary>
    /// <param name="self">The source under which this peer writes.</param>
    /// <param name="stored">The last durable sequence of this source; 0 if there is none.</param>
    /// <param name="cancellationToken">Cancels writing the mark.</param>
    public async ValueTask WriteMarkAsync(Source self, ulong stored, CancellationToken cancellationToken)
    {
        await TryEachAsync(marks => marks.WriteMarkAsync(self, stored, cancellationToken), CancellationToken.None).ConfigureAwait(false);
        _lastMark = (self, stored);
    }

    /// <summary>
    /// Reads or writes the marks that the storage and the signer keep. If one of them fails, logs the failure and does not use it again:
    /// the store works without marks, but may not notice a restored backup.
    /// </summary>
    /// <param name="use">Reads or writes one mark.</param>
    /// <param name="opening">Cancelled when the caller gives up opening the store. Only then do exceptions reach the caller.</param>
    private async ValueTask TryEachAsync(Func<IHighWaterMarks, ValueTask> use, CancellationToken opening)
    {
        for (var i = _marks.Count - 1; i >= 0; i--)
        {
            try
            {
                await use(_marks[i]).ConfigureAwait(false);
            }
            catch (Exception failure) when (!opening.IsCancellationRequested)
            {
                _logger.MarkNotKept(failure.Message);
                _marks.RemoveAt(i);
            }
        }
    }
}

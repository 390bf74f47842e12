namespace Scuttlegen;

/// <summary>
/// Reads batches that are only in the storage, one segment (some consecutive batches of a feed) at a time. Caches the segments that were
/// read last, because an answer to another peer holds only a few batches, and the next answers need the same segment. When the cache is
/// full, the oldest segments are dropped, so a long history does not fill the memory.
/// </summary>
/// <param name="read">Reads batches from the storage, as <see cref="IBatchLookup.Read"/> does.</param>
internal sealed class StoredBatches(Func<Source, ulong, ulong, IReadOnlyList<StoredBatch>> read)
{
    /// <summary>The size of the cache, in bytes. The segment that was read last is kept even if it is larger than that.</summary>
    public long MaxBytes { get; init; } = 16 * 1024 * 1024;

    // The kept segments, the oldest first.
    private readonly Queue<StoredSegment> _kept = [];
    private long _bytes;

    /// <inheritdoc cref="IBatchLookup.Read"/>
    public IReadOnlyList<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence) =>
        read(source, firstSequence, lastSequence);

    /// <summary>The batches of a segment. Only the thread that changes the feeds may call this method.</summary>
    /// <exception cref="IOException">The storage is damaged, or cannot be read.</exception>
    /// <exception cref="InvalidDataException">The storage no longer holds these batches.</exception>
    public PackedBatches Get(StoredSegment segment)
    {
        if (segment.Kept is { } kept) return kept;
        var batches = segment.Read();
        while (_bytes + batches.Bytes > MaxBytes && _kept.TryDequeue(out var oldest))
        {
            _bytes -= oldest.Kept!.Bytes;
            oldest.Kept = null;
        }

        _kept.Enqueue(segment);
        _bytes += batches.Bytes;
        return segment.Kept = batches;
    }
}

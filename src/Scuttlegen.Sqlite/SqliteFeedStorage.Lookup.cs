namespace Scuttlegen.Sqlite;

/// <content>Finds old batches, so that a store need not keep them in memory.</content>
public sealed partial class SqliteFeedStorage
{
    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public long End
    {
        get
        {
            lock (_gate) return Batches.End;
        }
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask NoteEndAsync(ReadOnlyMemory<byte> state, long end, CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Use(table => table.NoteSaved(state, end));
        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    /// <remarks>
    /// After a crash there is such a place only if the write-ahead log is proved to continue the file. It may belong to a file that a
    /// backup has replaced.
    /// </remarks>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask<long?> FindEndAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return ValueTask.FromResult(Use(table => table.FindEnd(state)));
    }

    /// <inheritdoc/>
    /// <exception cref="FeedStorageException">The file is damaged, and where, or cannot be read.</exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public IAsyncEnumerable<StoredBatch> ReadAfterAsync(long end, CancellationToken cancellationToken = default) =>
        ReadAsync(end, passesCovered: true, cancellationToken);

    async ValueTask Storage.IIndexedStorage.EnsureIndexAsync(CancellationToken cancellationToken) =>
        await Task.Run(() => Use(static table => table.EnsureIndex()), cancellationToken).ConfigureAwait(false);

    /// <inheritdoc/>
    /// <remarks>This also works after the storage was disposed, as long as the file is there.</remarks>
    /// <exception cref="FeedStorageException">The file is damaged, and where, or cannot be read.</exception>
    public IReadOnlyList<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence)
    {
        lock (_gate)
        {
            return _batches is null
                ? ClosedLog.Read(LogPath.Resolve(Path), source, firstSequence, lastSequence)
                : Use(table => ReadOrRepair(table, source, firstSequence, lastSequence));
        }
    }

    /// <summary>A damaged index may simply leave out a batch. A read up to the last possible sequence expects no certain number.</summary>
    private List<StoredBatch> ReadOrRepair(BatchTable table, Source source, ulong firstSequence, ulong lastSequence)
    {
        var batches = table.Read(source, firstSequence, lastSequence);
        var isPlausible = lastSequence >= Wire.WireLimits.MaxSequence || BatchTable.AreWhole(batches, firstSequence, lastSequence);
        if (isPlausible || !table.MayRewrite || !_repair!.TryRunOnSuspicion()) return batches;
        return table.Read(source, firstSequence, lastSequence);
    }
}

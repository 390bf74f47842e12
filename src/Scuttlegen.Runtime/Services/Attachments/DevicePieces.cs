namespace Scuttlegen.Attachments;

/// <summary>Reads the pieces of a file from the cache, or else from the server. The file is not evicted until this is disposed.</summary>
/// <param name="file">The file.</param>
/// <param name="cache">The cache.</param>
/// <param name="server">The server; <see langword="null"/> to read only what is here.</param>
/// <param name="copy">The copy to read, which the caller keeps from being evicted. By default the best one is used.</param>
internal sealed class DevicePieces(Attachment file, FileCache cache, IAttachmentServer? server, CachedFile? copy = null)
    : AttachmentPieces(file), IDisposable
{
    private const long MinuteInMilliseconds = 60 * 1000;

    private readonly Lock _gate = new();
    private CachedFile? _used;
    private bool _isDisposed, _doesNotFit;

    /// <summary>Finds the file in the cache, and keeps it there.</summary>
    /// <param name="creates">Whether to make room for the file if it is not there.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The file; <see langword="null"/> if it is not there, or does not fit.</returns>
    public async Task<CachedFile?> UseAsync(bool creates, CancellationToken cancellationToken)
    {
        if ((copy ?? _used) is { } known) return known;
        if (await cache.UseAsync(File, creates, cancellationToken).ConfigureAwait(false) is not { } found) return null;
        lock (_gate)
        {
            if (_used is null && !_isDisposed) _used = found;
            else cache.Release(found);
            return _used;
        }
    }

    /// <summary>Whether a failure of the storage ends a read. If not, it is logged, and the server's bytes are used.</summary>
    public bool NeedsCache { get; init; } = server is null;

    /// <summary>Does something for pieces in ascending order. Those with hashes come one by one, and then a few chunks at a time.</summary>
    /// <param name="pieces">The pieces.</param>
    /// <param name="transfer">Transfers a piece.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public async Task ForEachAsync(
        IEnumerable<int> pieces, Func<int, CancellationToken, Task> transfer, CancellationToken cancellationToken)
    {
        var firstOfChunks = Layout.FirstPieceOf(0);
        foreach (var piece in pieces.Where(piece => piece < firstOfChunks)) await transfer(piece, cancellationToken).ConfigureAwait(false);

        // After a crash, at most so many pieces are sent again.
        var running = new Queue<Task>();
        try
        {
            foreach (var piece in pieces.Where(piece => piece >= firstOfChunks))
            {
                if (running.Count == 3) await running.Dequeue().ConfigureAwait(false);
                running.Enqueue(Task.Run(() => transfer(piece, cancellationToken), cancellationToken));
            }

            await Task.WhenAll(running).ConfigureAwait(false);
        }
        finally
        {
            // The first failure is thrown. The other transfers must end before the file is released.
            await Task.WhenAll(running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            if (!_isDisposed && _used is not null) cache.Release(_used);
            _isDisposed = true;
        }
    }

    protected internal override async Task FillAsync(int piece, Memory<byte> destination, CancellationToken cancellationToken)
    {
        int? length = null;
        await TryCacheAsync(async () => length = await ReadCachedAsync(piece, destination, cancellationToken).ConfigureAwait(false))
            .ConfigureAwait(false);
        if (length == destination.Length && await IsGenuineAsync(piece, destination, cancellationToken).ConfigureAwait(false)) return;
        if (server is null) throw length is null ? NotHere() : Damaged("This device's copy");
        if (!await server.TryReadPieceAsync(File, piece, destination, cancellationToken).ConfigureAwait(false)
            || !await IsGenuineAsync(piece, destination, cancellationToken).ConfigureAwait(false))
            throw Damaged("The host's copy");

        // Room is made only now, so that a read which fails offline evicts nothing.
        if (!_doesNotFit) await TryCacheAsync(() => KeepAsync(piece, destination, cancellationToken)).ConfigureAwait(false);
    }

    private async Task<int?> ReadCachedAsync(int piece, Memory<byte> destination, CancellationToken cancellationToken)
    {
        if (await UseAsync(creates: false, cancellationToken).ConfigureAwait(false) is not { } cached) return null;
        if (cached.Record is { Upload: UploadState.None } record && cache.Now - record.UsedAt > MinuteInMilliseconds)
            await TryCacheAsync(() => cache.UpdateAsync(cached, stored => stored with { UsedAt = cache.Now })).ConfigureAwait(false);
        return await cache.ReadPieceAsync(cached, Layout.Locate(piece), destination, cancellationToken).ConfigureAwait(false);
    }

    private async Task KeepAsync(int piece, ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        if (await UseAsync(creates: true, cancellationToken).ConfigureAwait(false) is not { } cached) return;
        try
        {
            await cache.WritePieceAsync(cached, Layout.Locate(piece), bytes, cancellationToken).ConfigureAwait(false);
        }
        catch (IOException) when (!NeedsCache)
        {
            // The pieces so far would keep the disk full, and the next write to the log would stop the store.
            lock (_gate)
            {
                if (!_isDisposed && _used is not null) cache.Release(_used);
                (_used, _doesNotFit) = (null, true);
            }

            await cache.EvictAsync(cached).ConfigureAwait(false);
            throw;
        }
    }

    private async Task TryCacheAsync(Func<Task> use)
    {
        try
        {
            await use().ConfigureAwait(false);
        }
        catch (IOException failure) when (!NeedsCache)
        {
            cache.Logger.FileNotCached(File, failure.Message);
        }
    }

    private static AttachmentUnavailableException Damaged(string copy) =>
        new(AttachmentUnavailableReason.Damaged, $"{copy} of the file is damaged: its hash is not the one that the reference names.");

    private static AttachmentUnavailableException NotHere() => new(
        AttachmentUnavailableReason.NotArrived,
        "The file is not on this device, and the store has no host for attachments. Open it with a RoomSet, or call UseAttachmentHost.");
}

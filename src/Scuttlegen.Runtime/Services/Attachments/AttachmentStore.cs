namespace Scuttlegen.Attachments;

/// <summary>
/// The files of one store on this device. They are kept beside the log, encrypted with the room key if there is one, and travel to and from
/// the room's host. Updates never wait for them. Every member may be called from any thread.
/// </summary>
public sealed class AttachmentStore
{
    private readonly FileCache _cache;
    private readonly Uploader _uploader;
    private readonly IAttachmentServer? _server;
    private readonly ChunkCipher? _cipher;
    private readonly Action _throwIfClosed;

    internal AttachmentStore(FileCache cache, Uploader uploader, IAttachmentServer? server, ChunkCipher? cipher, Action throwIfClosed) =>
        (_cache, _uploader, _server, _cipher, _throwIfClosed) = (cache, uploader, server, cipher, throwIfClosed);

    /// <summary>
    /// Stores a file on this device, also offline, and begins to upload it. Completes when it is durable here. Put the result into an
    /// action: a file that no update names is deleted after a day.
    /// </summary>
    /// <param name="content">Is read from its position to its end. It need not be seekable. The caller disposes it.</param>
    /// <param name="cancellationToken">Cancels the call. Nothing is kept then.</param>
    /// <exception cref="ArgumentNullException"><paramref name="content"/> is <see langword="null"/>.</exception>
    /// <exception cref="IOException">The storage has failed, or <see cref="StoreOptions.MaxAttachmentBytes"/> leaves no room.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public async Task<Attachment> AddAsync(Stream content, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(content);
        await WhenReadyAsync(cancellationToken).ConfigureAwait(false);
        var file = await _cache.AddAsync(write => FileSplitter.SplitAsync(content, _cipher, write, cancellationToken), cancellationToken)
            .ConfigureAwait(false);
        _uploader.NoteAdded();
        return file;
    }

    /// <summary>
    /// Opens a file as a seekable stream. Each read fetches the piece of about 1 MiB that it needs, unless that is here, verifies it and
    /// keeps it. A read that cannot be served throws an <see cref="AttachmentUnavailableException"/>, and may be tried again.
    /// </summary>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public Stream OpenRead(Attachment file)
    {
        _throwIfClosed();
        var pieces = new DevicePieces(file, _cache, _server);
        return new AttachmentStream(pieces, _cipher, owned: pieces);
    }

    /// <summary>Fetches all of a file, and keeps it on this device until <see cref="UnpinAsync"/> is called.</summary>
    /// <param name="file">The file.</param>
    /// <param name="progress">Gets the share that is here, from 0 to 1.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="AttachmentUnavailableException">A piece is not available. The others stay pinned, so call again.</exception>
    /// <exception cref="IOException">The storage has failed, or <see cref="StoreOptions.MaxAttachmentBytes"/> leaves no room.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public async Task PinAsync(Attachment file, IProgress<double>? progress = null, CancellationToken cancellationToken = default)
    {
        await WhenReadyAsync(cancellationToken).ConfigureAwait(false);
        using var pieces = new DevicePieces(file, _cache, _server) { NeedsCache = true };
        var cached = await pieces.UseAsync(creates: true, cancellationToken).ConfigureAwait(false) ?? throw _cache.NoRoom();
        await _cache.UpdateAsync(cached, static record => record with { IsPinned = true }).ConfigureAwait(false);
        var (gate, done) = (new Lock(), 0);
        await pieces.ForEachAsync(Enumerable.Range(0, pieces.Count), FetchAsync, cancellationToken).ConfigureAwait(false);

        async Task FetchAsync(int piece, CancellationToken token)
        {
            await pieces.ReadAsync(piece, use: null, token).ConfigureAwait(false);
            lock (gate) progress?.Report((double)++done / pieces.Count);
        }
    }

    /// <summary>Lets the cache evict a file again.</summary>
    /// <exception cref="IOException">The storage has failed.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public async Task UnpinAsync(Attachment file, CancellationToken cancellationToken = default)
    {
        await WhenReadyAsync(cancellationToken).ConfigureAwait(false);
        foreach (var cached in _cache.List().Where(cached => cached.Record.File == file))
            await _cache.UpdateAsync(cached, static record => record with { IsPinned = false }).ConfigureAwait(false);
    }

    /// <summary>
    /// Waits until the host has all of a file that was added here, however long this device is offline. Completes at once for other files.
    /// </summary>
    /// <param name="file">The file.</param>
    /// <param name="progress">Gets the share that the host has, from 0 to 1.</param>
    /// <param name="cancellationToken">Ends the wait. The upload goes on.</param>
    /// <exception cref="AttachmentUnavailableException">The host has refused the last attempt. The store tries again.</exception>
    /// <exception cref="InvalidOperationException">The store has no host for attachments.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public Task WhenUploadedAsync(Attachment file, IProgress<double>? progress = null, CancellationToken cancellationToken = default) =>
        _server is null
            ? throw new InvalidOperationException(
                "The store has no host for attachments. Open it with a RoomSet, or call UseAttachmentHost.")
            : _uploader.WhenSentAsync(file, progress, cancellationToken);

    /// <summary>
    /// Gives up the uploads that the host refuses, such as that of a file which is too long. The sync status no longer counts these files,
    /// and the cache may evict them. If a later update of this device names one that is still here, its upload begins again.
    /// </summary>
    /// <exception cref="IOException">The storage has failed.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public async Task DismissRefusedAsync(CancellationToken cancellationToken = default)
    {
        await WhenReadyAsync(cancellationToken).ConfigureAwait(false);
        await _uploader.DismissRefusedAsync().ConfigureAwait(false);
    }

    /// <summary>
    /// Deletes this device's copies of files, even if they are pinned or not uploaded yet. A <c>RoomSet</c> calls it for the files that its
    /// host has erased.
    /// </summary>
    /// <exception cref="IOException">The storage has failed.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public async Task EraseAsync(IEnumerable<Attachment> files, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(files);
        await WhenReadyAsync(cancellationToken).ConfigureAwait(false);
        await _cache.EraseAsync([.. files], cancellationToken).ConfigureAwait(false);
        _uploader.Reload();
    }

    internal Task WhenLoadedAsync(CancellationToken cancellationToken) => _uploader.Loaded.WaitAsync(cancellationToken);

    private Task WhenReadyAsync(CancellationToken cancellationToken)
    {
        _throwIfClosed();
        return _uploader.Loaded.WaitAsync(cancellationToken);
    }
}

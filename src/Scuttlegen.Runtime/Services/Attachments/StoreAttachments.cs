using Microsoft.Extensions.Logging;
using Scuttlegen.Storage;
using Scuttlegen.Sync;

namespace Scuttlegen.Attachments;

/// <summary>Connects attachments to a store. A store without a host for them does nothing for them until they are first used.</summary>
internal sealed class StoreAttachments<TState> : IStoreService
{
    private readonly Lazy<AttachmentStore> _store;
    private volatile Uploader? _uploader;

    public StoreAttachments(StoreDriver<TState> driver, StoreSync<TState> sync, IFeedStorage storage, ILogger logger)
    {
        _store = new Lazy<AttachmentStore>(() =>
        {
            var options = driver.Options;
            var cache = new FileCache(storage, options.MaxAttachmentBytes, options.TimeProvider, logger);
            var owner = new AttachmentOwner<TState>(driver, sync);
            var uploader = new Uploader(cache, options.AttachmentServer, owner, options.TimeProvider, logger);

            // With the lock, either closing finds the uploader, or it is never started.
            driver.Access.Change(replica =>
            {
                driver.ThrowIfUnusable();
                (replica.Parts.Own.Outbox.Added, _uploader) = (uploader.NoteDispatched, uploader);
                sync.CountFiles(() => uploader.Pending);
                uploader.Start();
            });
            var chunks = ChunkCipher.Of(driver);
            return new AttachmentStore(cache, uploader, options.AttachmentServer, chunks, driver.ThrowIfUnusable);
        });
    }

    public AttachmentStore Store => _store.Value;

    /// <inheritdoc cref="Uploader.Reload"/>
    public void Reload() => _uploader?.Reload();

    public void ConnectionChanged(bool isConnected) => _uploader?.ConnectionChanged(isConnected);

    public ValueTask FinishAsync(CancellationToken cancellationToken) => _uploader?.FinishAsync(cancellationToken) ?? default;

    public ValueTask DisposeAsync() => _uploader?.DisposeAsync() ?? default;
}

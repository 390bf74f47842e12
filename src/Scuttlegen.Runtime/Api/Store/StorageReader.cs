using Microsoft.Extensions.Logging;
using Scuttlegen.Storage;

namespace Scuttlegen.Runtime;

/// <summary>Reads a store's storage for its opening, and reports the progress. It handles what a crash or a damaged cut has left.</summary>
internal sealed class StorageReader<TState>(Replica<TState> replica, IFeedStorage storage, StoreOptions options, ILogger logger)
    : IStoredLog
{
    private readonly BrowserPauses _pauses = new(options.TimeProvider);

    public LoadingProgress Progress { get; private set; } = new(listener: null, batches: 0, hasState: false);

    /// <summary>If there is no cut, but <see cref="StoreOptions.Beginning"/> has another store's state, the log begins with that.</summary>
    public async ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken)
    {
        StoredCut? cut;
        try
        {
            cut = await storage.ReadCutAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (Exception damage) when (damage is IOException or InvalidDataException
            && replica is { Order: not null, Authority: null, HasNoTransport: false })
        {
            // The authority has the snapshot, and nobody repairs the storage of a device.
            logger.SnapshotNotRead(damage.Message);
            cut = new StoredCut(Record: default, Snapshot: default, Covered: []);
        }

        // The mark of a lost cut stays in the storage. The beginning does not replace it, because it covers no updates.
        var isLost = cut is { IsLost: true };
        if (isLost)
        {
            replica.LoadCut(cut!);
            cut = null;
        }

        if (cut is null && options.Beginning is { } beginning)
        {
            cut = new StoredCut(CutChain.Beginning(replica.StoreId, options.Genesis)!.ToBytes(), beginning.Bytes, Covered: []);
            if (!isLost) await storage.WriteCutAsync(cut, new Dictionary<Source, ulong>(), cancellationToken).ConfigureAwait(false);
        }

        return cut;
    }

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken) =>
        storage.ReadProofsAsync(cancellationToken);

    /// <summary>Finishes a deletion of branches that a crash has interrupted.</summary>
    public async ValueTask ProofsLoadedAsync(int count, CancellationToken cancellationToken)
    {
        if (!BranchDeletion.IsPossibleIn(storage)) return;
        replica.Eraser.CanDeleteBranches = true;
        if (count > 0) await new BranchDeletion(storage).FinishAsync(cancellationToken).ConfigureAwait(false);
    }

    public IAsyncEnumerable<StoredBatch> ReadBatchesAsync(bool afterCut, CancellationToken cancellationToken) =>
        afterCut ? storage.ReadAfterCutAsync(cancellationToken) : storage.ReadAsync(cancellationToken);

    public void BeginBatches(bool areAll, bool hasState)
    {
        var batches = areAll && options.OpeningProgress is not null && storage is IBatchLookup lookup ? lookup.End : 0;
        Progress = new LoadingProgress(options.OpeningProgress, batches, hasState);
    }

    public void BatchLoaded() => Progress.BatchRead();

    public ValueTask PauseAsync() => _pauses.PauseIfDueAsync();
}

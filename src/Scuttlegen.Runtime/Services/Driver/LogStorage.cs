using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>Writes the output of turns to the storage, and reads the log again. It makes one call at a time, as storages expect.</summary>
[SuppressMessage("Usage", "CA2213", Justification = "A turn that has outlasted closing may still release the semaphore.")]
internal sealed class LogStorage(IFeedStorage storage, RestoreDetector restores) : IAsyncDisposable
{
    private readonly SemaphoreSlim _oneCall = new(1, 1);

    /// <summary>Stores the output of a turn. The source and the fork proofs come first, because batches may depend on them.</summary>
    public ValueTask StoreAsync(TurnOutput output, CancellationToken cancellationToken) =>
        output.HasDataToStore ? WriteAsync(output, cancellationToken) : default;

    /// <inheritdoc cref="RestoreDetector.WriteMarkAsync"/>
    public ValueTask WriteMarkAsync(Source self, ulong stored, CancellationToken cancellationToken) =>
        restores.NeedsMark(self, stored) ? WriteNeededMarkAsync(self, stored, cancellationToken) : default;

    /// <inheritdoc cref="IJobContext.ReadLogAsync"/>
    public async ValueTask<List<StoredBatch>> ReadAsync(Func<StoredBatch, bool> filter, CancellationToken cancellationToken)
    {
        List<StoredBatch> read = [];
        await UseAsync(ReadAllAsync, cancellationToken).ConfigureAwait(false);
        return read;

        // Where and ToListAsync would add their iterators to a browser's download.
        async ValueTask ReadAllAsync()
        {
            await foreach (var batch in storage.ReadAsync(cancellationToken).ConfigureAwait(false))
            {
                if (filter(batch)) read.Add(batch);
            }
        }
    }

    /// <summary>Completes when no call of the storage is running.</summary>
    public ValueTask WhenIdleAsync(CancellationToken cancellationToken) => UseAsync(static () => default, cancellationToken);

    /// <summary>Any thread may use it, also while another call runs.</summary>
    public IBatchLookup? Lookup => storage as IBatchLookup;

    public ValueTask DisposeAsync() => storage.DisposeAsync();

    private ValueTask WriteAsync(TurnOutput output, CancellationToken cancellationToken) => UseAsync(
        async () =>
        {
            if (output.Self is { } self) await storage.RecordAsync(self, output.Proofs, cancellationToken).ConfigureAwait(false);
            foreach (var (key, value) in output.Values)
                await storage.WriteValueAsync(key, value, cancellationToken).ConfigureAwait(false);
            foreach (var prefix in output.ForgottenValues)
                await SplitValue.DeleteAsync(storage, prefix, cancellationToken).ConfigureAwait(false);
            if (output.Cut is { } cut) await WriteCutAsync(cut, output, cancellationToken).ConfigureAwait(false);
            if (output.Batches.Count > 0) await storage.AppendAsync(output.Batches, cancellationToken).ConfigureAwait(false);
        },
        cancellationToken);

    private ValueTask WriteNeededMarkAsync(Source self, ulong stored, CancellationToken cancellationToken) =>
        UseAsync(() => restores.WriteMarkAsync(self, stored, cancellationToken), CancellationToken.None);

    private ValueTask WriteCutAsync(StoredCut cut, TurnOutput output, CancellationToken cancellationToken) =>
        output.ErasedBatches is { } erased
            ? new BranchDeletion(storage).WriteCutAsync(cut, output.Forgotten, erased, cancellationToken)
            : storage.WriteCutAsync(cut, output.Forgotten, cancellationToken);

    private async ValueTask UseAsync(Func<ValueTask> use, CancellationToken cancellationToken)
    {
        await _oneCall.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            await use().ConfigureAwait(false);
        }
        finally
        {
            _oneCall.Release();
        }
    }
}

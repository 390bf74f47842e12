using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>
/// Deletes some branches of a forked feed from a storage. A storage deletes by sequence, so it cannot tell branches apart. Therefore this
/// deletes the whole feed, and appends the other batches again. Meanwhile a local value holds them, so that a crash loses nothing.
/// </summary>
internal sealed class BranchDeletion(IFeedStorage storage)
{
    private const string Key = "compaction/branches";

    /// <summary>Whether a storage allows this. In a shared log, another store could append to the feed between two steps.</summary>
    public static bool IsPossibleIn(IFeedStorage storage) => storage is not ISharedStorage;

    /// <summary>Like <see cref="IFeedStorage.WriteCutAsync"/>, but also deletes the <paramref name="erased"/> batches.</summary>
    public async ValueTask WriteCutAsync(
        StoredCut cut, Dictionary<Source, ulong> forgotten, BatchSet erased, CancellationToken cancellationToken)
    {
        var deleted = new Dictionary<Source, ulong>(forgotten);
        List<StoredBatch> kept = [];
        await foreach (var batch in storage.ReadAsync(cancellationToken).ConfigureAwait(false))
        {
            if (!erased.HasSource(batch.Source)) continue;

            var last = BatchRecord.RangeOf(batch).Last;
            var isForgotten = last <= forgotten.GetValueOrDefault(batch.Source);
            if (!isForgotten && !erased.Contains(batch)) kept.Add(batch);
            deleted[batch.Source] = Math.Max(last, deleted.GetValueOrDefault(batch.Source));
        }

        await SplitValue.WriteAsync(storage, Key, BatchRecord.Write(kept), cancellationToken).ConfigureAwait(false);
        await storage.WriteCutAsync(cut, deleted, cancellationToken).ConfigureAwait(false);
        await FinishAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Appends the batches that the local value holds, if there is one. The store ignores a batch that is stored twice.</summary>
    /// <exception cref="InvalidDataException">The value is damaged.</exception>
    public async ValueTask FinishAsync(CancellationToken cancellationToken)
    {
        if (await SplitValue.ReadAsync(storage, Key, cancellationToken).ConfigureAwait(false) is { Length: > 0 } record)
            await storage.AppendAsync([.. BatchRecord.Read(record)], cancellationToken).ConfigureAwait(false);

        await SplitValue.DeleteAsync(storage, Key, cancellationToken).ConfigureAwait(false);
    }
}

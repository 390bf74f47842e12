using Scuttlegen.Storage;
using static Scuttlegen.Testing.StorageSamples;

namespace Scuttlegen.Testing;

/// <content>The rules of cuts.</content>
public static partial class StorageRules
{
    private static async Task CheckCutsAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        var (a, b) = (trial.Self, NewSource());
        StoredBatch[] all = [Batch(a, 1, 3), Batch(b, 1), Batch(a, 4), Batch(b, 2), Batch(a, 5, 2), Batch(NewSource(), 1)];
        await trial.Storage.AppendAsync(all).ConfigureAwait(false);
        await ExpectCutAsync(trial, null, all).ConfigureAwait(false);

        // The second cut covers less of a feed that has forked since. The third only marks a loss.
        StoredCut[] cuts =
        [
            Cut(200_000, Part(a, 4), Part(b, 2)),
            Cut(10, Part(a, 6), Part(b, 2, hasBranches: true)),
            new(Record: default, Snapshot: default, [Part(a, 6) with { Time = 0, ChainHash = default }]),
        ];
        foreach (var cut in cuts)
        {
            await trial.Storage.WriteCutAsync(cut, new Dictionary<Source, ulong>()).ConfigureAwait(false);
            await trial.NowAndAfterReopeningAsync(() => ExpectCutAsync(trial, cut, all)).ConfigureAwait(false);
        }
    }

    private static async Task CheckForgettingAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        var (a, b, c) = (trial.Self, NewSource(), NewSource());
        var proof = new StoredProof(NewSource(), Bytes(200, 1));
        await trial.Storage.RecordAsync(a, [proof]).ConfigureAwait(false);
        await trial.Storage.AppendAsync([Batch(a, 1, 3), Batch(c, 1), Batch(a, 4, 2)]).ConfigureAwait(false);
        await trial.Storage.AppendAsync([Batch(b, 1), Batch(b, 2)]).ConfigureAwait(false);
        if (trial.Storage is ISavedStates states) await states.WriteStateAsync(Bytes(100, 1)).ConfigureAwait(false);
        await trial.Storage.WriteValueAsync("kept", Bytes(100, 2)).ConfigureAwait(false);

        // Sequence 4 of the first feed is in the middle of a batch, which therefore stays.
        var cut = Cut(10, Part(a, 5), Part(b, 2), Part(c, 1));
        await trial.Storage.WriteCutAsync(cut, new Dictionary<Source, ulong> { [a] = 4, [b] = 2 }).ConfigureAwait(false);
        await trial.Storage.AppendAsync([Batch(b, 3)]).ConfigureAwait(false);
        await trial.NowAndAfterReopeningAsync(async () =>
        {
            await ExpectCutAsync(trial, cut, [Batch(c, 1), Batch(a, 4, 2), Batch(b, 3)]).ConfigureAwait(false);
            await ExpectProofsAsync(trial, proof).ConfigureAwait(false);
            if (trial.Storage is ISavedStates) await ExpectStateAsync(trial, []).ConfigureAwait(false);
            await ExpectValueAsync(trial, "kept", Bytes(100, 2)).ConfigureAwait(false);
            if (trial.Storage is IBatchLookup) ExpectRange(trial, b, 1, 3, Batch(b, 3));
        }).ConfigureAwait(false);
    }

    private static async Task CheckDeletingAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        await trial.Storage.RecordAsync(trial.Self, [new StoredProof(NewSource(), Bytes(200, 1))]).ConfigureAwait(false);
        await trial.Storage.AppendAsync([Batch(trial.Self, 1, 3)]).ConfigureAwait(false);
        await trial.Storage.WriteCutAsync(Cut(10, Part(trial.Self, 3)), new Dictionary<Source, ulong>()).ConfigureAwait(false);
        await trial.Storage.WriteValueAsync("deleted", Bytes(100, 2)).ConfigureAwait(false);
        await trial.CloseAsync().ConfigureAwait(false);

        await trial.Create().DeleteAsync().ConfigureAwait(false);
        await trial.ReopenAsync().ConfigureAwait(false);
        await ExpectCutAsync(trial, cut: null, all: []).ConfigureAwait(false);
        await ExpectProofsAsync(trial).ConfigureAwait(false);
        await ExpectValueAsync(trial, "deleted", value: null).ConfigureAwait(false);
    }

    private static async Task ExpectCutAsync(StorageTrial trial, StoredCut? cut, StoredBatch[] all)
    {
        var cuts = trial.Storage;
        trial.ExpectSame("ReadCutAsync", Describe(cut), Describe(await cuts.ReadCutAsync().ConfigureAwait(false)));
        await ExpectBatchesAsync(trial, all).ConfigureAwait(false);

        // A storage may return covered batches too.
        var afterCut = await cuts.ReadAfterCutAsync().ToListAsync().ConfigureAwait(false);
        trial.ExpectSame("ReadAfterCutAsync", DescribeFeeds(all.Where(IsNeeded)), DescribeFeeds(afterCut.Where(IsNeeded)));

        bool IsNeeded(StoredBatch batch) => cut is not { IsLost: false }
            || !cut.Covered.Any(part => part.Source == batch.Source && part.Covers(batch.ReadLastSequence()));
    }
}

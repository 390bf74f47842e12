using Scuttlegen.Wire;
using static Scuttlegen.Testing.StorageSamples;

namespace Scuttlegen.Testing;

/// <content>The rules of <see cref="ISavedStates"/>, <see cref="IBatchLookup"/> and <see cref="IHighWaterMarks"/>.</content>
public static partial class StorageRules
{
    private static async Task CheckSavedStatesAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        await ExpectStateAsync(trial, []).ConfigureAwait(false);
        foreach (var state in (byte[][])[Bytes(200_000, 1), Bytes(10, 2)])
        {
            await ((ISavedStates)trial.Storage).WriteStateAsync(state).ConfigureAwait(false);
            await trial.NowAndAfterReopeningAsync(() => ExpectStateAsync(trial, state)).ConfigureAwait(false);
        }
    }

    private static async Task CheckMarksAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        var (a, b, unknown) = (trial.Self, Source.NewIncarnation(trial.Self.Peer), Source.NewIncarnation(trial.Self.Peer));
        foreach (var (source, mark) in new[] { (a, 3UL), (b, WireLimits.MaxSequence), (a, 7UL) })
            await ((IHighWaterMarks)trial.Storage).WriteMarkAsync(source, mark).ConfigureAwait(false);
        await trial.NowAndAfterReopeningAsync(async () =>
        {
            var marks = (IHighWaterMarks)trial.Storage;
            foreach (var (source, mark) in new[] { (a, 7UL), (b, WireLimits.MaxSequence), (unknown, 0UL) })
                trial.ExpectEqual($"the mark of {source}", mark, await marks.ReadMarkAsync(source).ConfigureAwait(false));
        }).ConfigureAwait(false);
    }

    private static async Task CheckLookupsAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        var (a, b) = (NewSource(), NewSource());
        var branch = Batch(a, 4, bodyBytes: 19);
        await trial.Storage.AppendAsync([Batch(a, 7), Batch(a, 1, 3), Batch(b, 4), Batch(a, 4), Batch(a, 5, 2)]).ConfigureAwait(false);
        await trial.Storage.RecordAsync(trial.Self, [new StoredProof(a, Bytes(200, 1))]).ConfigureAwait(false);
        await trial.Storage.AppendAsync([branch]).ConfigureAwait(false);
        await trial.NowAndAfterReopeningAsync(() =>
        {
            ExpectRange(trial, a, 1, 1, Batch(a, 1, 3));
            ExpectRange(trial, a, 2, 5, Batch(a, 4), branch, Batch(a, 5, 2));
            ExpectRange(trial, a, 5, ulong.MaxValue, Batch(a, 5, 2), Batch(a, 7));
            ExpectRange(trial, a, ulong.MaxValue, ulong.MaxValue);
            ExpectRange(trial, NewSource(), 1, 7);
            return Task.CompletedTask;
        }).ConfigureAwait(false);
    }

    private static async Task CheckPlacesAsync(StorageTrial trial)
    {
        trial.Expect(trial.Storage is ISavedStates, "it implements IBatchLookup, but not ISavedStates.");
        await trial.OpenAsync().ConfigureAwait(false);
        var (a, b, state) = (trial.Self, NewSource(), Bytes(100, 1));
        var last = Lookup().End;
        await AppendAsync(Batch(a, 1), Batch(b, 1)).ConfigureAwait(false);
        var saved = last;
        await AppendAsync(Batch(b, 2), Batch(a, 2), Batch(b, 3)).ConfigureAwait(false);
        await ((ISavedStates)trial.Storage).WriteStateAsync(state).ConfigureAwait(false);
        await Lookup().NoteEndAsync(state, saved).ConfigureAwait(false);

        await trial.ReopenAsync().ConfigureAwait(false);
        trial.ExpectEqual("End after reopening", last, Lookup().End);
        trial.ExpectEqual("the place of the saved state", saved, await Lookup().FindEndAsync(state).ConfigureAwait(false));
        trial.ExpectEqual("the place of another state", null, await Lookup().FindEndAsync(Bytes(100, 2)).ConfigureAwait(false));
        var later = await Lookup().ReadAfterAsync(saved).ToListAsync().ConfigureAwait(false);
        trial.ExpectSame("ReadAfterAsync", new[] { Batch(b, 2), Batch(a, 2), Batch(b, 3) }.Select(Describe), later.Select(Describe));

        await trial.Storage.WriteCutAsync(Cut(10, Part(b, 3)), new Dictionary<Source, ulong> { [b] = 3 }).ConfigureAwait(false);
        await trial.ReopenAsync().ConfigureAwait(false);
        trial.ExpectEqual("the state's place after batches were deleted", null, await Lookup().FindEndAsync(state).ConfigureAwait(false));
        await AppendAsync(Batch(b, 4)).ConfigureAwait(false);

        IBatchLookup Lookup() => (IBatchLookup)trial.Storage;

        async Task AppendAsync(params StoredBatch[] batches)
        {
            await trial.Storage.AppendAsync(batches).ConfigureAwait(false);
            trial.Expect(Lookup().End > last, $"End is {Lookup().End} after an append, but it has been {last} before.");
            last = Lookup().End;
        }
    }

    private static async Task ExpectStateAsync(StorageTrial trial, byte[] state) => trial.ExpectEqual(
        "the saved state", Describe(state), Describe(await ((ISavedStates)trial.Storage).ReadStateAsync().ConfigureAwait(false)));

    private static void ExpectRange(StorageTrial trial, Source source, ulong first, ulong last, params StoredBatch[] batches) =>
        trial.ExpectSame(
            $"Read from {first} to {last}",
            batches.Select(Describe),
            ((IBatchLookup)trial.Storage).Read(source, first, last).Select(Describe));
}

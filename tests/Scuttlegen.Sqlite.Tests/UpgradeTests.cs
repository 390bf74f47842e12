using Scuttlegen.Tests;
using Scuttlegen.Wire;

namespace Scuttlegen.Sqlite.Tests;

/// <summary>After an upgrade, a store folds the updates of its saved state again, and does not keep them in memory.</summary>
public sealed class UpgradeTests : IDisposable
{
    private const int Authors = 3, Rounds = 400, Written = Authors * Rounds;

    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("log.db");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_new_reducers_get_the_updates_of_all_feeds_in_stamp_order()
    {
        await WriteAsync();
        await using (var before = await OpenAsync(new() { HashesStates = true, RulesHash = "1" })) before.Dispatch(new Multiplied(7));
        File.Copy(Log, Log + "-whole");
        await using var whole = await LedgerStore.OpenAsync(o => o.UseSqlite(Log + "-whole"), Upgraded());

        await using var store = await OpenAsync(Upgraded());

        Assert.Equal(whole.State.Value, store.State.Value);
        Assert.Equal(whole.History, store.History);
        Assert.Equal(Written + 1, store.Statistics.Updates);

        static LedgerTable Upgraded() => new() { HashesStates = true, RulesHash = "2", AmountOf = static added => 2 * added.Amount };
    }

    [Fact]
    public async Task Updates_are_folded_before_all_are_decoded_and_are_not_kept()
    {
        await WriteAsync();
        var (decoded, folded, mostWaiting) = (0, 0, 0);
        await using var store = await OpenAsync(new()
        {
            HashesStates = true,
            RulesHash = "2",
            Reading = _ => decoded++,
            Folding = _ => mostWaiting = Math.Max(mostWaiting, decoded - folded++),
        });
        Assert.Equal(Written, decoded);
        Assert.InRange(mostWaiting, 1, Written / 2);

        Assert.Equal(Written, store.History.Select(static update => update.Action).Count(static action => action is not null));
        Assert.Equal(2 * Written, decoded);
    }

    [Fact]
    public async Task Kinds_that_the_new_version_lacks_count_against_the_quota()
    {
        await WriteAsync();
        var table = new LedgerTable { HashesStates = true, RulesHash = "2", KindNames = ["Added", "Failed", "Scaled", "Noted"] };
        var replica = new Replica<Ledger>(table, StoreId.Create("Ledger", ""), Batches.NewSource(), new(), new Random(1));
        await using var storage = new SqliteFeedStorage(Log);
        await storage.OpenAsync(replica.StoreId, Cancel);
        var saver = StateSaver<Ledger>.TryCreate(replica, storage, Microsoft.Extensions.Logging.Abstractions.NullLogger.Instance)!;
        replica.Context.Modules.Add(saver);
        await saver.ResumeAsync(Cancel);
        Assert.Empty(await saver.ReadNewBatches(Cancel)!.ToListAsync(Cancel));

        replica.Loaded();

        Assert.Equal("Multiplied", Assert.Single(replica.Parts.Intake.UnknownKinds).Kind);
    }

    [Fact]
    public async Task A_new_verifier_sees_the_earlier_updates_of_its_feed()
    {
        await WriteAsync();
        await using (var before = await OpenAsync(new() { HashesStates = true, RulesHash = "1" }))
        {
            for (var i = 0; i < 1000; i++) before.Dispatch(new Added(0));
        }

        await using (var before = await OpenAsync(new() { HashesStates = true, RulesHash = "1" })) before.Dispatch(new Added(-1));
        var earlier = 0;
        await using var store = await OpenAsync(new()
        {
            HashesStates = true,
            RulesHash = "2",
            Verifying = (update, prefix) => update.Action is not Added { Amount: -1 } || (earlier = prefix.Count) > 0,
        });
        Assert.Equal(1000, earlier);
    }

    [Fact]
    public async Task The_history_halts_and_keeps_all_updates_if_a_reducer_runs_out_of_stack()
    {
        await WriteAsync();
        var folded = 0;
        await using var store = await OpenAsync(new()
        {
            HashesStates = true,
            RulesHash = "2",
            Folding = _ => folded += folded < 700 ? 1 : throw new InsufficientExecutionStackException(),
        });
        Assert.True(store.History.IsHalted);
        Assert.Equal((Ledger.Initial.Value, Written), (store.State.Value, store.History.Count));
    }

    private async Task<LedgerStore> OpenAsync(LedgerTable table) => await LedgerStore.OpenAsync(o => o.UseSqlite(Log), table);

    /// <summary>Stores feeds whose updates alternate in stamp order and do not commute, and saves their state.</summary>
    private async Task WriteAsync()
    {
        var (store, random, batches) = (StoreId.Create("Ledger", ""), new Random(1), new List<StoredBatch>());
        for (var author = 0; author < Authors; author++)
        {
            var (source, kind) = (Batches.NewSource(), author == 0 ? "Multiplied" : "Added");
            var (chain, time) = (ChainHash.StartOf(store, source), 0UL);
            for (var first = 1UL; first <= Rounds; first += 10)
            {
                var builder = new BatchBuilder();
                for (var i = 0; i < 10; i++) builder.TryAdd(kind, time += (uint)random.Next(1, 4), 0, [0x81, 3]);
                var batch = builder.Seal(first);
                batches.Add(batch.ToStored(source, chain.Prefix));
                chain = chain.Next(batch.HeaderBytes, batch.BodyBytes);
            }
        }

        await using (var storage = new SqliteFeedStorage(Log))
        {
            await storage.OpenAsync(store, Cancel);
            await storage.AppendAsync(batches, Cancel);
        }

        await (await OpenAsync(new() { HashesStates = true, RulesHash = "1" })).DisposeAsync();
    }
}

using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Sqlite.Tests;

/// <summary>A long history costs only disk. The results must be those of a store that keeps all updates in memory.</summary>
public sealed class UnloadingTests : IDisposable
{
    private const int Threshold = 65_536, Recent = 4096, Long = 150_000;

    private readonly TemporaryFolder _folder = new();
    private readonly InMemoryNetwork _network = new();
    private int _decoded;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("log.db");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_running_store_frees_old_updates()
    {
        History<Ledger> history;
        await using (var store = await OpenAsync())
        {
            await WriteAsync(store, Long);
            var (updates, bytes) = CountLoaded(store);
            Assert.InRange(updates, 0, Threshold + (2 * Recent) - 1);
            Assert.InRange(bytes, 0, (store.Statistics.LogBytes / 2) - 1);
            history = store.History;
        }

        _decoded = 0;
        Assert.Equal(new Added(70_001), history[70_001].Action);
        Assert.InRange(_decoded, 0, 6 * Recent);
        Assert.Equal(ValueAfter(70_002), history.StateAt(history[70_001].Stamp).Value);
        Assert.Equal(Enumerable.Range(0, Long).Select(ActionAt), history.Select(static update => update.Action));
    }

    [Fact]
    public async Task A_keeper_frees_old_updates_and_still_relays_them()
    {
        var link = _network.Connect();
        link.Disconnect();
        await using var laptop = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(link));
        laptop.Dispatch(new Multiplied(7));
        await using (var keeper = await KeepAsync())
        {
            await using (var ann = await LedgerStore.OpenAsync(Connect))
            {
                await WriteAsync(ann, Long);
                await ann.Sync.WhenUpToDateAsync(Cancel);
                await Eventually.Holds(() => keeper.Statistics.Updates == Long && CountLoadedBy(keeper) < Threshold + (2 * Recent));
            }

            // The laptop's update sorts before nearly all that the keeper has freed.
            link.Reconnect();
            await Eventually.Holds(() => laptop.Statistics.Updates + keeper.Statistics.Updates == 2 * (Long + 1));
            await laptop.Sync.WhenUpToDateAsync(Cancel);
            link.Disconnect();
        }

        await using var restarted = await KeepAsync();
        await using var ben = await LedgerStore.OpenAsync(Connect);
        await ben.Sync.WhenFirstSyncedAsync(Cancel);
        Assert.Equal(laptop.History, ben.History);
        Assert.InRange(CountLoadedBy(restarted), 0, 2 * Recent);
        Assert.Empty(restarted.Health.Problems);

        ValueTask<StoreKeeper> KeepAsync() => StoreKeeper.OpenAsync(new LedgerTable().StoreName, o => Connect(o).UseSqlite(Log), Cancel);

        static int CountLoadedBy(StoreKeeper keeper) => DriverOf(keeper).Access.Read(static replica => replica.Parts.Timeline.LoadedCount);
    }

    [Fact]
    public async Task Large_updates_are_freed_by_their_size()
    {
        await using var store = await OpenAsync();
        for (var i = 0; i < 400; i++)
        {
            store.Dispatch(new Noted(new string('x', 30_000)));
            await store.FlushAsync(Cancel);
        }

        Assert.InRange(CountLoaded(store).Updates, 1, 250);
        Assert.Equal(400, store.History.Count(static update => update.Action is Noted));
    }

    [Theory]
    [InlineData("missing")]
    [InlineData("old")]
    public async Task An_opening_without_a_recent_state_keeps_no_updates(string state)
    {
        await using (var first = await OpenAsync()) await WriteAsync(first, 2000);
        File.Copy(Log + "-state", Log + "-old");
        await using (var second = await OpenAsync()) await WriteAsync(second, Long);
        File.Delete(Log + "-state");
        if (state == "old") File.Move(Log + "-old", Log + "-state");

        var progress = new Shares();
        _decoded = 0;
        await using var store = await OpenAsync(o => o with { OpeningProgress = progress });

        Assert.Equal((0, ValueAfter(Long)), (CountLoaded(store).Updates, store.State.Value));
        Assert.InRange(_decoded, Long - 2000, state == "old" ? Long - 1 : Long);
        Assert.Equal(progress.Order(), progress);
        Assert.Contains(progress, static share => share is > 0 and < 0.5);
        Assert.Equal(1, progress[^1]);
        Assert.Equal(ValueAfter(100_001), store.History.StateAt(store.History[100_000].Stamp).Value);
    }

    [Theory]
    [InlineData(1000)]
    [InlineData(10_000)]
    public async Task A_late_update_after_a_restart_replays_little(int lateness)
    {
        var link = _network.Connect();
        await using var ben = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(link));
        await using (var before = await OpenAsync(Connect))
        {
            await WriteAsync(before, Long - lateness);
            await Eventually.Holds(() => ben.Statistics.Updates == Long - lateness);
            link.Disconnect();
            ben.Dispatch(new Multiplied(7));
            await WriteAsync(before, Long);
        }

        File.Copy(Log + "-state", Log + "-before");
        await using (var ann = await OpenAsync(Connect))
        {
            link.Reconnect();
            await Eventually.Holds(() => ann.Statistics.Updates + ben.Statistics.Updates == 2 * (Long + 1));
            Assert.Equal(ben.State.Value, ann.State.Value);
            Assert.InRange(ann.Statistics.UpdatesReplayed, lateness, (5 * lateness) + Recent);
        }

        // As after a crash: the late update is stored, but not in the saved state.
        File.Move(Log + "-before", Log + "-state", overwrite: true);
        _decoded = 0;
        await using var again = await OpenAsync();
        Assert.Equal(ben.State.Value, again.State.Value);
        Assert.InRange(_decoded, lateness, Long / 2);
    }

    /// <summary>The first writer's feed is long enough to be read ahead.</summary>
    [Fact]
    public async Task A_very_late_update_is_applied_and_reported_without_loading_the_log()
    {
        const int Singles = 17_000;
        await AppendSinglesAsync(Singles);
        await using (var first = await OpenAsync()) await WriteAsync(first, Long);
        var (link, arrived) = (_network.Connect(), new ConcurrentQueue<object?>());
        link.Disconnect();
        await using var laptop = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(link));
        await using var witness = await LedgerStore.OpenAsync(Connect);
        await using var store = await OpenAsync(Connect);
        using var subscription = store.SubscribeToUpdates(update => arrived.Enqueue(update.Action));
        await store.Sync.WhenUpToDateAsync(Cancel);
        laptop.Dispatch(new Multiplied(7));

        link.Reconnect();

        await Eventually.Holds(() => witness.Statistics.Updates + store.Statistics.Updates == 2 * (Long + 1) && !arrived.IsEmpty);
        Assert.InRange(CountLoaded(store).Updates, 1, 2 * Recent);
        Assert.Equal((witness.State.Value, new Multiplied(7)), (store.State.Value, Assert.Single(arrived)));
        Assert.Equal(witness.History, store.History);
    }

    [Fact]
    public async Task A_store_with_an_authority_frees_old_updates()
    {
        using var log = new LogRecorder();
        var table = new LedgerTable { WithAuthority = true, HashesStates = true, RulesHash = "1" };
        var arrived = new ConcurrentQueue<object?>();
        await using (var authority = await LedgerStore.OpenAsync(o => Configure(o) with { LoggerFactory = log }, table))
        {
            authority.Driver.Access.Change(static replica => replica.Parts.Timeline.Memory.Limits = new UnloadLimits(1000, 40_000));
            await using var device = await LedgerStore.OpenAsync(Connect, table);
            using var subscription = authority.SubscribeToUpdates(update => arrived.Enqueue(update.Action));
            await authority.Sync.WhenUpToDateAsync(Cancel);
            for (var count = 500; count <= 6000; count += 500)
            {
                await WriteAsync(device, count);
                await Eventually.Holds(() => device.History.ConfirmedCount == count && arrived.Count == count);
            }

            await Eventually.Holds(() => CountLoaded(authority).Updates < 1000);
            Assert.Equal(device.History, authority.History);
            Assert.Equal(ValueAfter(3001), authority.History.StateAt(device.History[3000].Stamp).Value);
            Assert.Empty(log.Warnings);
        }

        Assert.Equal(Enumerable.Range(0, 6000).Select(ActionAt), arrived);

        StoreOptions Configure(StoreOptions options) => Connect(options).UseSqlite(Log) with { IsAuthority = true };
    }

    [Fact]
    public async Task An_authority_opens_a_long_log_without_a_saved_state_and_keeps_little()
    {
        var table = new LedgerTable { WithAuthority = true, HashesStates = true, RulesHash = "1" };
        await using (var first = await LedgerStore.OpenAsync(Configure, table))
        {
            for (var i = 0; i < 300; i++) first.Dispatch(new Noted(new string('x', 20_000)));
            await Eventually.Holds(() => first.History.ConfirmedCount == 300);
        }

        File.Delete(Log + "-state");
        var progress = new Shares();

        await using var again = await LedgerStore.OpenAsync(o => Configure(o) with { OpeningProgress = progress }, table);

        Assert.InRange(CountLoaded(again).Updates, 0, 150);
        Assert.Equal((300, 300), (again.ConfirmedState.Notes.Count, again.History.Count(static update => update.Action is Noted)));
        Assert.Equal(progress.Order(), progress);

        StoreOptions Configure(StoreOptions options) => options.UseSqlite(Log) with { IsAuthority = true };
    }

    [Fact]
    public async Task An_opening_that_finds_a_very_late_update_keeps_no_updates()
    {
        await using (var first = await OpenAsync()) await WriteAsync(first, Long);
        await AppendWritersAsync(writers: 1, updatesOfEach: 1);

        await using var store = await OpenAsync();

        Assert.Equal((0, Long + 1), (CountLoaded(store).Updates, store.History.Count));
        Assert.Equal(store.History.WithStates().Last().State.Value, store.State.Value);
    }

    [Fact]
    public async Task An_opening_decodes_a_feed_only_when_it_reaches_its_updates()
    {
        const int Writers = 70, UpdatesOfEach = 1000;
        await AppendWritersAsync(Writers, UpdatesOfEach);
        var decodedAt = new List<int>();

        await using var store = await OpenAsync(o => o with { OpeningProgress = new Each(() => decodedAt.Add(_decoded)) });

        Assert.Equal((0, 1L + (Writers * UpdatesOfEach)), (CountLoaded(store).Updates, store.State.Value));
        Assert.InRange(decodedAt.First(static count => count > 0), 1, 4 * UpdatesOfEach);
    }

    [Fact]
    public async Task After_a_fork_a_store_still_frees_old_updates_and_opens_without_them()
    {
        const int Forked = 80_000, CutOff = 100, All = Long + 1;
        await using var ben = await LedgerStore.OpenAsync(Connect);
        await using (var first = await OpenAsync()) await WriteAsync(first, Forked);
        var backup = _folder.Snapshot(Log, "backup.db");
        await using (var original = await OpenAsync(Connect))
        {
            await WriteAsync(original, Forked + CutOff);
            await Eventually.Holds(() => ben.Statistics.Updates == Forked + CutOff);
        }

        // The store does not recognise the backup, and uses a sequence again. Its first feed, with most of the log, is then frozen.
        File.Move(backup, Log, overwrite: true);
        _folder.ForgetHome(Log);
        await using (var offline = await OpenAsync()) offline.Dispatch(new Multiplied(7));
        ulong evidence;
        await using (var restored = await OpenAsync(Connect))
        {
            await Eventually.Holds(() => restored.Statistics.Updates == Forked + CutOff + 1);
            Assert.InRange(restored.Statistics.UpdatesReplayed, 0, 4 * Recent);
            await WriteAsync(restored, All);
            await Eventually.Holds(() => ben.Statistics.Updates == All && CountLoaded(restored).Updates < Threshold);
            Assert.InRange(CountLoaded(restored).Bytes, 0, restored.Statistics.LogBytes / 4);
            evidence = EvidenceOf(restored);
        }

        Assert.True(File.ReadAllBytes(Log + "-state").AsSpan().IndexOf("scuttlegen state 3"u8) < 0, "0.7.0 would use this state.");
        await ReopenAsync(mostDecoded: 0);
        File.Delete(Log + "-state");
        await ReopenAsync(mostDecoded: All + CutOff);

        async Task ReopenAsync(int mostDecoded)
        {
            _decoded = 0;
            await using var again = await OpenAsync();
            Assert.InRange(_decoded, 0, mostDecoded);
            Assert.Equal((0, ben.State.Value), (CountLoaded(again).Updates, again.State.Value));
            Assert.Equal(ben.History, again.History);
            Assert.Equal(evidence, EvidenceOf(again));
        }

        static ulong EvidenceOf(LedgerStore store) => store.Driver.Access.Read(static replica => replica.EvidenceHash);
    }

    [Fact]
    public async Task A_subscriber_gets_the_updates_that_are_unloaded_before_it_is_served()
    {
        using var goOn = new ManualResetEventSlim();
        var (arrived, foldsOfFirst) = (new ConcurrentQueue<object?>(), 0);
        var table = new LedgerTable
        {
            // The second fold is that of the search for new updates.
            Folding = action =>
            {
                if (action is Noted { Text: "first" } && ++foldsOfFirst == 2) goOn.Wait(Cancel);
            },
        };
        await using var ann = await LedgerStore.OpenAsync(o => Connect(o).UseSqlite(Log), table);
        await using var ben = await LedgerStore.OpenAsync(Connect);
        using var subscription = ann.SubscribeToUpdates(update => arrived.Enqueue(update.Action));
        await ann.Sync.WhenUpToDateAsync(Cancel);
        try
        {
            ben.Dispatch(new Noted("first"));
            await Eventually.Holds(() => foldsOfFirst == 2);
            ben.Dispatch(new Noted("second"));
            await Eventually.Holds(() => ann.Statistics.Updates == 2);
            await WriteAsync(ann, Threshold + Recent);
            await Eventually.Holds(() => CountLoaded(ann).Updates < Threshold);
        }
        finally
        {
            goOn.Set();
        }

        await Eventually.Holds(() => arrived.Count == 2);
        Assert.Equal([new Noted("first"), new Noted("second")], arrived);
    }

    [Fact]
    public async Task An_earlier_state_that_cannot_be_read_is_left_out()
    {
        var (written, failsFrom) = (0, 2);
        var table = new LedgerTable
        {
            HashesStates = true,
            RulesHash = "1",
            WritingState = () => written++,
            ReadingState = () => _ = written >= failsFrom ? throw new InvalidOperationException("as asked") : 0,
        };
        await using (var store = await LedgerStore.OpenAsync(o => o.UseSqlite(Log), table)) await WriteAsync(store, 3 * Recent);

        await using var again = await OpenAsync();
        Assert.InRange(written, failsFrom, int.MaxValue);
        Assert.Equal(0, CountLoaded(again).Updates);
        Assert.Equal(0, again.History.CheckpointBefore((3 * Recent) - 1).Position);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_driver")]
    private static extern ref readonly StoreDriver<KeeperTable.NoState> DriverOf(StoreKeeper keeper);

    private static object ActionAt(int index) => index % 1000 == 0 ? new Multiplied(3) : new Added(index);

    private static long ValueAfter(int count) =>
        Enumerable.Range(0, count).Aggregate(1L, static (value, index) => unchecked(index % 1000 == 0 ? value * 3 : value + index));

    /// <summary>Dispatches until the store has <paramref name="count"/> updates.</summary>
    private static async Task WriteAsync(LedgerStore store, int count)
    {
        for (var index = store.History.Count; index < count; index++)
        {
            if (ActionAt(index) is Added added) store.Dispatch(added);
            else store.Dispatch(new Multiplied(3));
            if (index % 1000 == 0) await store.FlushAsync(Cancel);
        }

        await store.FlushAsync(Cancel);
    }

    private static (int Updates, long Bytes) CountLoaded(LedgerStore store) => store.Driver.Access.Read(static replica => (
        replica.Parts.Timeline.LoadedCount,
        Enumerable.Range(0, replica.Parts.Feeds.Count).Sum(index => replica.Parts.Feeds[index].LoadedBytes)));

    /// <summary>Adds a batch of each of some other writers to the closed log. They wrote one after the other, from the time 1 on.</summary>
    private async Task AppendWritersAsync(byte writers, int updatesOfEach)
    {
        var id = StoreId.Create(new LedgerTable().StoreName, "");
        await using var log = new SqliteFeedStorage(Log);
        await log.OpenAsync(id, Cancel);
        byte[] addsOne = [0x81, 0x01];
        var time = 0UL;
        for (byte writer = 1; writer <= writers; writer++)
        {
            var (source, builder) = (Scuttlegen.Tests.Gossip.Lab.SourceOf(writer), new Wire.BatchBuilder());
            for (var i = 0; i < updatesOfEach; i++) Assert.True(builder.TryAdd("Added", ++time, 0, addsOne));
            await log.AppendAsync([builder.Seal(1).ToStored(source, Wire.ChainHash.StartOf(id, source).Prefix)], Cancel);
        }
    }

    /// <summary>Adds another writer's updates to the closed log, each in a batch of its own.</summary>
    private async Task AppendSinglesAsync(int count)
    {
        var (id, source) = (StoreId.Create(new LedgerTable().StoreName, ""), Scuttlegen.Tests.Gossip.Lab.SourceOf(1));
        var (batches, hash) = (new List<StoredBatch>(), Wire.ChainHash.StartOf(id, source));
        for (var sequence = 1UL; batches.Count < count; sequence++)
        {
            var builder = new Wire.BatchBuilder();
            builder.TryAdd("Added", sequence, wallClock: 0, payload: [0x81, 0x01]);
            var batch = builder.Seal(sequence);
            batches.Add(batch.ToStored(source, hash.Prefix));
            hash = hash.Next(batch.HeaderBytes, batch.BodyBytes);
        }

        await using var log = new SqliteFeedStorage(Log);
        await log.OpenAsync(id, Cancel);
        await log.AppendAsync(batches, Cancel);
    }

    private StoreOptions Connect(StoreOptions options) => options.AllowUnsigned().UseTransport(_network.Connect());

    private ValueTask<LedgerStore> OpenAsync(Func<StoreOptions, StoreOptions>? configure = null) => LedgerStore.OpenAsync(
        o => (configure?.Invoke(o) ?? o).UseSqlite(Log),
        new LedgerTable { HashesStates = true, RulesHash = "1", Reading = _ => Interlocked.Increment(ref _decoded) });

    private sealed class Each(Action reported) : IProgress<double>
    {
        public void Report(double value) => reported();
    }

    private sealed class Shares : List<double>, IProgress<double>
    {
        public void Report(double value) => Add(value);
    }
}

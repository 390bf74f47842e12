using System.Text;
using Scuttlegen.Sqlite;

namespace Scuttlegen.Tests;

/// <summary>A store that opens from a saved state leaves old batches in the file, and reads them when it needs them.</summary>
public sealed class StoredBatchesTests : IDisposable
{
    private const int Written = 1500;

    private readonly TemporaryFolder _folder = new();

    // How many batches the log has.
    private int _batches;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("log.db");

    public void Dispose() => _folder.Dispose();

    private static ValueTask<LedgerStore> OpenAsync(IFeedStorage storage, InMemoryNetwork? network = null) => LedgerStore.OpenAsync(
        o => (network is null ? o : o.AllowUnsigned().UseTransport(network.Connect())) with { StorageFactory = _ => storage },
        new LedgerTable { HashesStates = true, RulesHash = "1" });

    /// <summary>Writes updates in many batches, and closes the store.</summary>
    private async Task<Ledger> WriteAsync()
    {
        Ledger state;
        await using (var store = await OpenAsync(new CountingStorage(Log)))
        {
            for (var i = 0; i < Written; i++)
            {
                store.Dispatch(new Noted($"x{i:0000}x"));
                if (i % 10 == 0) await store.FlushAsync(Cancel);
            }

            state = store.State;
        }

        await using var log = new SqliteFeedStorage(Log);
        await log.OpenAsync(StoreId.Create("Ledger", ""), Cancel);
        _batches = (await Batches.ReadAllAsync(log)).Count;
        return state;
    }

    [Fact]
    public async Task An_opening_reads_only_batches_after_the_saved_state()
    {
        var state = await WriteAsync();
        var storage = new CountingStorage(Log);
        await using (var store = await OpenAsync(storage))
        {
            Assert.True(state.SameAs(store.State));
            Assert.Equal(Written, store.Statistics.Updates);
            Assert.True(store.Statistics.LogBytes > 10 * Written);
            await store.DispatchAsync(new Added(1), Cancel);
            state = store.State;
        }

        Assert.Equal((0, 0), (storage.Loaded, storage.ReadAgain));
        storage = new CountingStorage(Log);
        await using (var store = await OpenAsync(storage)) Assert.True(state.SameAs(store.State));
        Assert.Equal((1, 0), (storage.Loaded, storage.ReadAgain));
    }

    [Fact]
    public async Task The_newest_states_of_the_history_need_no_old_batches()
    {
        var state = await WriteAsync();
        var storage = new CountingStorage(Log);
        await using var store = await OpenAsync(storage);
        var saved = store.History.LastStamp!.Value;
        Assert.True(state.SameAs(store.History.StateAt(saved)));
        var later = store.Dispatch(new Added(1));
        Assert.Equal(later, store.History.LastStamp);
        Assert.True(state.SameAs(store.History.StateAt(saved)));
        Assert.True(store.State.SameAs(store.History.StateAt(later)));
        Assert.Equal(0, storage.ReadAgain);

        Assert.Equal([later, saved], store.History.Backwards().Take(2).Select(static update => update.Stamp));
        Assert.NotEqual(0, storage.ReadAgain);
    }

    [Fact]
    public async Task A_new_peer_gets_the_batches_that_were_left_in_the_file()
    {
        var state = await WriteAsync();
        var network = new InMemoryNetwork();
        var storage = new CountingStorage(Log);
        await using var store = await OpenAsync(storage, network);
        await using var newcomer = await OpenAsync(new InMemoryFeedStorage(), network);
        await Eventually.Holds(() => newcomer.Statistics.Updates == Written);
        Assert.True(state.SameAs(newcomer.State));

        // Each batch is read once, although it takes several answers to send them.
        Assert.Equal(_batches, storage.ReadAgain);
    }

    [Theory]
    [InlineData("a backup")]
    [InlineData("a crash without a proof")]
    [InlineData("another state")]
    public async Task All_batches_are_read_if_the_file_may_have_changed(string how)
    {
        await WriteAsync();
        var batches = _batches;
        var state = await File.ReadAllBytesAsync(Log + "-state", Cancel);
        if (how == "a backup")
        {
            // The backup lacks the last updates, but the state beside it has them.
            File.Copy(Log, Log + "-backup");
            await WriteAsync();
            File.Copy(Log + "-backup", Log, overwrite: true);
        }
        else if (how == "a crash without a proof")
        {
            // Earlier releases open the log like this.
            await using var earlier = new SqliteFeedStorage(Log);
            await earlier.OpenAsync(StoreId.Create("Ledger", ""), Cancel);
            await earlier.WriteValueAsync("key", new byte[1], Cancel);
            await CrashAsync(earlier);
        }
        else
        {
            state[^1] ^= 1;
            await File.WriteAllBytesAsync(Log + "-state", state, Cancel);
        }

        var storage = new CountingStorage(Log);
        await using var store = await OpenAsync(storage);
        Assert.Equal(batches, storage.Loaded);
        Assert.Equal(Written, store.History.Count);
    }

    [Fact]
    public async Task After_each_crash_only_the_batches_after_the_saved_state_are_read()
    {
        await WriteAsync();
        for (var crashes = 0; crashes < 3; crashes++)
        {
            var storage = new CountingStorage(Log);
            await using var store = await OpenAsync(storage);
            Assert.Equal((crashes, Written + crashes), (storage.Loaded, store.History.Count));
            await store.DispatchAsync(new Added(1), Cancel);
            await CrashAsync(store);
        }
    }

    [Fact]
    public async Task An_opening_checks_no_signature_of_another_peers_unchanged_feed()
    {
        var (network, signer) = (new InMemoryNetwork(), new TestSigner(PeerId.NewRandom()));
        var table = new LedgerTable { HashesStates = true, RulesHash = "1" };
        await using (var store = await LedgerStore.OpenAsync(o => Sign(o, signer).UseSqlite(Log), table))
        {
            for (var runs = 1; runs <= 5; runs++)
            {
                await using var run = await LedgerStore.OpenAsync(o => Sign(o, new TestSigner(PeerId.NewRandom())));
                run.Dispatch(new Added(1));
                await Eventually.Holds(() => store.History.Count == runs);
            }

            for (var i = 0; i < Written; i++) store.Dispatch(new Added(1));
        }

        var before = signer.Checked;
        await using var again = await LedgerStore.OpenAsync(o => Sign(o, signer).UseSqlite(Log), table);
        Assert.Equal((Written + 5, 1), (again.History.Count, signer.Checked - before));

        StoreOptions Sign(StoreOptions options, ISigner with) => options.UseSigner(_ => with).UseTransport(network.Connect());
    }

    /// <summary>Closes the log, and puts back the files that it had while it was open.</summary>
    private async Task CrashAsync(IAsyncDisposable open)
    {
        var copy = _folder.Snapshot(Log, $"copy-{Guid.NewGuid():n}.db");
        await open.DisposeAsync();
        await File.WriteAllBytesAsync(Log, await File.ReadAllBytesAsync(copy, Cancel), Cancel);
        File.Copy(copy + "-wal", Log + "-wal");
    }

    [Fact]
    public async Task A_damaged_batch_is_reported_when_it_is_read()
    {
        await WriteAsync();
        var bytes = await File.ReadAllBytesAsync(Log, Cancel);
        for (int at; (at = bytes.AsSpan().IndexOf(Encoding.ASCII.GetBytes("x0042x"))) >= 0;) bytes[at + 1] ^= 1;
        await File.WriteAllBytesAsync(Log, bytes, Cancel);

        var network = new InMemoryNetwork();
        await using (var store = await OpenAsync(new CountingStorage(Log), network))
        {
            var damaged = Assert.Throws<FeedStorageException>(() => store.History.ToList());
            Assert.Equal(FeedStorageError.Damaged, damaged.Error);
            Assert.Contains("the checksum of batch", damaged.Message, StringComparison.Ordinal);

            // The store goes on until it needs the batch itself.
            await store.DispatchAsync(new Added(1), Cancel);
            var stopped = new TaskCompletionSource<StoreFaulted>();
            using var subscription = store.SubscribeToEvents(happened => _ = happened is StoreFaulted fault && stopped.TrySetResult(fault));
            await using var newcomer = await OpenAsync(new InMemoryFeedStorage(), network);
            var cause = Assert.IsType<FeedStorageException>((await stopped.Task.WaitAsync(Cancel)).Exception);
            Assert.Equal(damaged.Message, cause.Message);
        }

        var report = await SqliteFeedStorage.RecoverAsync(Log, StoreId.Create("Ledger", ""), Cancel);
        Assert.InRange(Assert.Single(report.Feeds).Kept, 1UL, 42UL);
        Assert.Equal(1, report.UnreadableBatches);
    }

    [Fact]
    public async Task Updates_of_an_author_who_was_blocked_for_a_while_are_read_again()
    {
        var network = new InMemoryNetwork();
        await using (var store = await OpenAsync(new CountingStorage(Log), network))
        {
            PeerId author;
            await using (var other = await OpenAsync(new InMemoryFeedStorage(), network))
            {
                author = other.Source.Peer;
                other.Dispatch(new Noted("kept"));
                await Eventually.Holds(() => store.History.Count == 1);
            }

            // Nobody else has the update now.
            store.Block(author, "as asked");
            await Eventually.Holds(() => store.History.Count == 0);
            store.Unblock(author);
            for (var i = 0; i < Written; i++) store.Dispatch(new Added(1));
        }

        await using var again = await OpenAsync(new CountingStorage(Log));
        Assert.Equal(Written + 1, again.History.Count);
    }

    [Fact]
    public async Task A_history_can_be_read_after_its_store_is_disposed()
    {
        await WriteAsync();
        History<Ledger>[] histories = [await TakeHistoryAsync(), await TakeHistoryAsync(), await TakeHistoryAsync()];
        Assert.Equal(Written, histories[0].ToList().Count);

        // Another store may have opened the log again.
        await using (var again = await OpenAsync(new CountingStorage(Log)))
        {
            again.Dispatch(new Added(1));
            Assert.Equal(Written, histories[1].ToList().Count);
        }

        // A history can be read again once the cause of a failure is gone.
        File.Move(Log, Log + "-elsewhere");
        Assert.Equal(FeedStorageError.Unavailable, Assert.Throws<FeedStorageException>(() => histories[2].ToList()).Error);
        File.Move(Log + "-elsewhere", Log);
        Assert.Equal(Written, histories[2].ToList().Count);
    }

    [Fact]
    public async Task A_history_can_be_read_while_another_store_writes_to_its_log()
    {
        await WriteAsync();
        var histories = new List<History<Ledger>>();
        while (histories.Count < 30) histories.Add(await TakeHistoryAsync());
        await using var again = await OpenAsync(new CountingStorage(Log));
        var isRead = false;
        var writing = Task.Run(
            async () =>
            {
                while (!Volatile.Read(ref isRead))
                {
                    for (var i = 0; i < 50; i++) again.Dispatch(new Noted(new string('x', 300)));
                    await again.FlushAsync(Cancel);
                }
            },
            Cancel);
        foreach (var history in histories) Assert.Equal(Written, history.ToList().Count);
        Volatile.Write(ref isRead, true);
        await writing;
    }

    private async Task<History<Ledger>> TakeHistoryAsync()
    {
        await using var store = await OpenAsync(new CountingStorage(Log));
        return store.History;
    }

    [Fact]
    public async Task A_log_can_be_cut_whose_old_batches_were_left_in_the_file()
    {
        var state = await WriteAsync();
        await using (var store = await OpenAsync(new CountingStorage(Log)))
        {
            var before = store.History;
            var cut = await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
            Assert.Equal(Written, cut!.Updates);
            Assert.True(state.SameAs(store.State));
            Assert.Empty(store.History);

            // The updates are gone from the file, but may still be in memory, because the cut has read them.
            GC.Collect();
            Assert.True(Record.Exception(() => before.ToList()) is null or HistoryCutException);
        }

        await using var again = await OpenAsync(new CountingStorage(Log));
        Assert.True(state.SameAs(again.State));
    }

    /// <summary>The saved state ends with an update that came too late for the cut.</summary>
    [Fact]
    public async Task A_saved_state_does_not_stand_in_for_a_state_that_was_cut()
    {
        var network = new InMemoryNetwork();
        var connection = network.Connect();
        connection.Disconnect();
        Stamp late = default, covered = default;
        await using (var away = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(connection)))
        await using (var store = await OpenAsync(new CountingStorage(Log), network))
        {
            for (var i = 0; i < Written; i++) late = away.Dispatch(new Added(1));
            while (covered.Time <= late.Time) covered = store.Dispatch(new Added(1));
            await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, Cancel);
            connection.Reconnect();
            await Eventually.Holds(() => store.History.Count == Written);
        }

        await using var again = await OpenAsync(new CountingStorage(Log));
        Assert.Throws<HistoryCutException>(() => again.History.StateAt(covered));
        Assert.True(again.State.SameAs(again.History.StateAt(late)));
    }
}

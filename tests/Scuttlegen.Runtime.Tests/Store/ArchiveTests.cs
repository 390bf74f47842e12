using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace Scuttlegen.Tests.Store;

/// <summary>A store whose transport has an archive.</summary>
public class ArchiveTests
{
    private static readonly CutOptions Everything = new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero };

    /// <summary>It does not wait until it looks at the archive again.</summary>
    [Fact]
    public async Task A_store_asks_other_peers_for_what_the_archive_does_not_have()
    {
        var network = new InMemoryNetwork();
        await using var author = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()));
        author.Dispatch(new Noted("not archived"));
        await author.FlushAsync(TestContext.Current.CancellationToken);

        var archive = new EmptyArchive();
        await using var reader = await LedgerStore.OpenAsync(o =>
            o.AllowUnsigned().UseTransport(new ArchivingTransport(network.Connect(), archive)));

        // The first look runs on the thread pool, so the note may be there before it.
        await Eventually.Holds(() => reader.State.Notes.Count == 1 && archive.Looks > 0);
        Assert.Equal(1, archive.Looks);
    }

    [Fact]
    public async Task An_archive_is_the_other_side_of_the_sync_status()
    {
        var (mayAdd, cancel) = (new TaskCompletionSource(), TestContext.Current.CancellationToken);
        var (archive, connection) = (new EmptyArchive { Appending = () => mayAdd.Task }, new InMemoryNetwork().Connect());
        await using var store = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(new ArchivingTransport(connection, archive)));
        await store.Sync.WhenFirstSyncedAsync(cancel);
        store.Dispatch(new Noted("archived"));
        Assert.Equal((Sync.SyncPhase.UpToDate, 1), (store.Sync.Status.Phase, store.Sync.Status.PendingCount));
        mayAdd.SetResult();
        await store.Sync.WhenUpToDateAsync(cancel);

        connection.Disconnect();
        await Eventually.Holds(() => store.Sync.Status.Phase == Sync.SyncPhase.Offline);

        // The archive comes back empty.
        (archive.Feeds, archive.Appending) = ([], null);
        connection.Reconnect();
        await Eventually.Holds(() => store.Sync.Status.PendingCount == 1);
    }

    /// <summary>A server that opens, confirms what devices have left in the archive, and closes relies on that.</summary>
    [Fact]
    public async Task An_authority_is_up_to_date_only_once_it_has_read_its_archive()
    {
        var (mayAnswer, cancel) = (new TaskCompletionSource(), TestContext.Current.CancellationToken);
        var transport = new ArchivingTransport(new InMemoryNetwork().Connect(), new EmptyArchive { Looking = mayAnswer.Task });
        await using var server = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(transport) with { IsAuthority = true }, new LedgerTable { WithAuthority = true });
        await server.Sync.WhenConfirmedAsync(server.Dispatch(new Noted("own")), cancel);
        var upToDate = server.Sync.WhenUpToDateAsync(cancel);
        Assert.False(upToDate.IsCompleted);
        mayAnswer.SetResult();
        await upToDate;
    }

    /// <summary>Anybody who may write to the archive can do that. The store then has nothing to add, and must wait.</summary>
    [Fact]
    public async Task A_store_rests_if_the_archive_has_false_updates_under_its_name()
    {
        var archive = new EmptyArchive();
        await using var author = await LedgerStore.OpenAsync(o => Use(o, archive));
        await Eventually.Holds(() => archive.Looks == 1);
        archive.Feeds = [new ArchiveEntryInfo(author.Source, 1, 1, 0xBAD, 1)];
        for (var i = 0; i < 5; i++) await author.DispatchAsync(new Added(1), TestContext.Current.CancellationToken);
        await Eventually.Holds(() => archive.Looks > 1);

        await UntilWaitingAsync(author, "updates to archive");
    }

    /// <summary>Otherwise the archive would lack what the second cut covers, until it has that cut too.</summary>
    [Fact]
    public async Task Nothing_is_deleted_that_the_archived_snapshot_does_not_cover()
    {
        var (archive, adding, mayAdd) = (new EmptyArchive(), new TaskCompletionSource(), new TaskCompletionSource());
        var network = new InMemoryNetwork();
        await using var other = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(network.Connect()), new LedgerTable { HashesStates = true });
        await using var author = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(new ArchivingTransport(network.Connect(), archive)),
            new LedgerTable { HashesStates = true });
        archive.Appending = async () =>
        {
            adding.TrySetResult();
            await mayAdd.Task;
        };
        archive.WritingCut = async number =>
        {
            if (number == 1) await author.CutAsync(Everything);
        };
        author.Dispatch(new Noted("covered by the first cut"));
        await adding.Task;
        await author.CutAsync(Everything, TestContext.Current.CancellationToken);
        author.Dispatch(new Noted("covered by the second cut"));

        // What another peer has is durable, so the archive gets it before the first cut.
        await Eventually.Holds(() => other.State.Notes.Count == 2);
        mayAdd.SetResult();

        await Eventually.Holds(() => archive.Calls.Contains("remove the second entry"));

        Assert.Equal(["cut", "remove the first entry", "cut"], archive.Calls.Take(3));
    }

    [Fact]
    public async Task An_archive_that_refuses_every_entry_fails_flushing_and_is_counted_as_a_problem()
    {
        using var metrics = new MetricRecorder("Archived");
        await using var author = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(new ArchivingTransport(new InMemoryNetwork().Connect(), new EmptyArchive())),
            new LedgerTable { Name = "Archived" });
        Assert.Equal(0, metrics.Read("scuttlegen.store.problem.count archive"));
        author.Dispatch(new Noted("refused"));

        await Assert.ThrowsAsync<ArchiveException>(async () => await author.FlushAsync(TestContext.Current.CancellationToken));

        Assert.Equal(1, metrics.Read("scuttlegen.store.problem.count archive"));
    }

    [Fact]
    public async Task A_store_rests_while_it_decodes_the_snapshot_of_the_archive()
    {
        var cancel = TestContext.Current.CancellationToken;
        var archive = new EmptyArchive { Appending = () => Task.CompletedTask, WritingCut = _ => Task.CompletedTask };
        await using (var cutter = await LedgerStore.OpenAsync(o => Use(o, archive), new LedgerTable { HashesStates = true }))
        {
            cutter.Dispatch(new Noted("covered"));
            await cutter.CutAsync(Everything, cancel);
            await cutter.FlushAsync(cancel);
        }

        var (decoding, mayDecode) = (new TaskCompletionSource(), new TaskCompletionSource());
        await using var reader = await LedgerStore.OpenAsync(o => Use(o, archive), new LedgerTable
        {
            HashesStates = true,
            ReadingState = () =>
            {
                decoding.TrySetResult();
                mayDecode.Task.Wait(cancel);
            },
        });
        await Eventually.Holds(() => decoding.Task.IsCompleted);

        await UntilWaitingAsync(reader, "the archive's snapshot to be adopted");
        mayDecode.SetResult();

        reader.Dispatch(new Noted("archived after the snapshot was adopted"));
        await Eventually.Holds(() => reader.Statistics.UpdatesCut == 1 && archive.Feeds.Any(feed => feed.Source == reader.Source));
    }

    /// <summary>On the slow clock, the next regular look comes later than the test waits.</summary>
    [Fact]
    public async Task Archiving_goes_on_after_a_cut_has_freed_a_full_archive()
    {
        var cancel = TestContext.Current.CancellationToken;
        var (full, fits, isFreed) = (new ArchiveException(ArchiveProblem.Full, "The archive is full."), false, false);
        var archive = new EmptyArchive
        {
            Appending = () => isFreed ? Task.CompletedTask : throw full,
            WritingCut = _ => (isFreed = fits) ? Task.CompletedTask : throw full,
        };
        await using var author = await LedgerStore.OpenAsync(
            o => Use(o, archive) with { TimeProvider = new RunningClock { Speed = 0.25, TimerSpeed = 1 } },
            new LedgerTable { HashesStates = true });
        author.Dispatch(new Noted("covered"));
        await author.CutAsync(Everything, cancel);
        author.Dispatch(new Noted("refused at first"));
        await Assert.ThrowsAsync<ArchiveException>(async () => await author.FlushAsync(cancel));
        fits = true;
        await Eventually.Holds(() => archive.Feeds.Length == 1 && author.Health.ArchiveFailure is null);

        author.Dispatch(new Noted("next"));

        await Eventually.Holds(() => archive.Feeds.Length == 2);
    }

    [Fact]
    public async Task After_a_reconnection_flushing_waits_until_the_archive_was_checked()
    {
        var (cancel, connection) = (TestContext.Current.CancellationToken, new InMemoryNetwork().Connect());
        var (archive, mayLook) = (new EmptyArchive { Appending = () => Task.CompletedTask }, new TaskCompletionSource());
        await using var author = await LedgerStore.OpenAsync(o => Use(o, archive, connection));
        author.Dispatch(new Noted("confirmed and lost"));
        await author.FlushAsync(cancel);

        connection.Disconnect();
        var looks = archive.Looks;
        (archive.Feeds, archive.Looking) = ([], mayLook.Task);
        connection.Reconnect();
        await Eventually.Holds(() => archive.Looks > looks);
        var flushing = author.FlushAsync(cancel).AsTask();
        var isEarly = flushing.IsCompleted;
        mayLook.SetResult();
        await flushing;

        Assert.Equal((false, 1), (isEarly, archive.Feeds.Length));
    }

    [Fact]
    public async Task Closing_during_an_outage_does_not_wait_for_what_the_archive_has_confirmed()
    {
        var (connection, archive) = (new InMemoryNetwork().Connect(), new EmptyArchive { Appending = () => Task.CompletedTask });
        await using (var author = await LedgerStore.OpenAsync(o => Use(o, archive, connection)))
        {
            author.Dispatch(new Noted("confirmed"));
            await author.FlushAsync(TestContext.Current.CancellationToken);
            connection.Disconnect();
        }

        Assert.Equal(1, archive.Looks);
    }

    [Fact]
    public async Task Closing_tries_an_archive_again_that_has_failed_at_once()
    {
        var (archive, clock) = (new MemoryArchive { IsDown = true }, new Microsoft.Extensions.Time.Testing.FakeTimeProvider());
        await using (var author = await LedgerStore.OpenAsync(o => Use(o, archive) with { TimeProvider = clock }))
        {
            await author.DispatchAsync(new Added(1), TestContext.Current.CancellationToken);
            await Eventually.Holds(() => author.Health.ArchiveFailure is not null);
            archive.IsDown = false;
        }

        Assert.Single(archive.Entries);
    }

    [Fact]
    public async Task The_first_sync_does_not_wait_for_an_unfinished_compaction()
    {
        var (disk, table, mayCut) = (new InMemoryFeedStorage(), new LedgerTable { HashesStates = true }, new TaskCompletionSource());
        await using (var cutter = await LedgerStore.OpenAsync(o => o with { StorageFactory = _ => disk }, table))
        {
            cutter.Dispatch(new Noted("covered"));
            await cutter.CutAsync(Everything, TestContext.Current.CancellationToken);
        }

        var mayLook = new TaskCompletionSource();
        var archive = new EmptyArchive { Looking = mayLook.Task, WritingCut = _ => mayCut.Task };
        await using var store = await LedgerStore.OpenAsync(o => Use(o, archive) with { StorageFactory = _ => disk }, table);
        mayLook.SetResult();
        await Eventually.Holds(() => store.Sync.Status.Phase == Sync.SyncPhase.UpToDate);
        mayCut.SetResult();
    }

    /// <summary>A wait is listed only while its condition is false. So a loop that spins never has one.</summary>
    private static Task UntilWaitingAsync(LedgerStore store, string what) =>
        Eventually.Holds(() => store.Driver.Access.Waits.ToList().Exists(wait => wait.What == what));

    private static StoreOptions Use(StoreOptions options, IArchive archive, ITransport? connection = null) =>
        options.AllowUnsigned().UseTransport(new ArchivingTransport(connection ?? new InMemoryNetwork().Connect(), archive));

    private sealed class ArchivingTransport(ITransport inner, IArchive archive) : ITransport, IArchiveTransport
    {
        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default) =>
            inner.JoinAsync(store, self, receiver, cancellationToken);

        public IArchive OpenArchive(StoreId store) => archive;

        public ValueTask DisposeAsync() => inner.DisposeAsync();
    }

    /// <summary>Has nothing, and takes nothing unless a test says so.</summary>
    private sealed class EmptyArchive : IArchive
    {
        private int _looks;
        private ReadOnlyMemory<byte> _cut, _snapshot;

        public int Looks => _looks;

        public ImmutableArray<ArchiveEntryInfo> Feeds { get; set; } = [];

        /// <summary>Called for each entry. If it is set, the archive takes entries.</summary>
        public Func<Task>? Appending { get; set; }

        /// <summary>Called with the number of the call. If it is set, the archive takes cuts.</summary>
        public Func<int, Task>? WritingCut { get; set; }

        public ConcurrentQueue<string> Calls { get; } = [];

        /// <summary>Each look waits for this.</summary>
        public Task Looking { get; set; } = Task.CompletedTask;

        public async ValueTask<ArchiveContent> LookAsync(ulong after, CancellationToken cancellationToken = default)
        {
            var content = new ArchiveContent((ulong)Feeds.Length, Feeds) { Cut = _cut };
            Interlocked.Increment(ref _looks);
            await Looking.WaitAsync(cancellationToken);
            return content;
        }

        public ValueTask<ArchiveEntryInfo?> FindAsync(ArchiveEntryInfo feed, ulong sequence, CancellationToken cancellationToken) =>
            ValueTask.FromResult<ArchiveEntryInfo?>(null);

        public IAsyncEnumerable<ArchiveEntry> ReadAsync(ulong first, CancellationToken cancellationToken = default) =>
            AsyncEnumerable.Empty<ArchiveEntry>();

        public async ValueTask<ulong> AppendAsync(ArchiveEntry entry, CancellationToken cancellationToken = default)
        {
            if (Appending is null) return 0;
            await Appending();
            var position = (ulong)Feeds.Length + 1;
            Feeds = Feeds.Add(entry.Info with { Position = position });
            return position;
        }

        public ValueTask<IReadOnlyList<ArchiveEntryInfo>> ListAsync(CancellationToken cancellationToken = default) =>
            ValueTask.FromResult<IReadOnlyList<ArchiveEntryInfo>>(Feeds);

        public ValueTask RemoveAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken = default)
        {
            foreach (var position in positions) Calls.Enqueue(position == 1 ? "remove the first entry" : "remove the second entry");
            return ValueTask.CompletedTask;
        }

        public ValueTask<ReadOnlyMemory<byte>> ReadSnapshotAsync(CancellationToken cancellationToken = default) =>
            ValueTask.FromResult(_snapshot);

        public async ValueTask<bool> WriteCutAsync(
            ReadOnlyMemory<byte> cut,
            ReadOnlyMemory<byte> snapshot,
            IReadOnlyDictionary<Source, ulong> covered,
            CancellationToken cancellationToken = default)
        {
            if (WritingCut is null) return false;
            Calls.Enqueue("cut");
            await WritingCut(Calls.Count);
            (_cut, _snapshot) = (cut, snapshot);
            return true;
        }

        public ValueTask EndRemovalAsync(CancellationToken cancellationToken = default) => ValueTask.CompletedTask;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}

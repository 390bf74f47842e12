using Microsoft.Extensions.Logging;
using Scuttlegen.Sync;

namespace Scuttlegen.Tests;

/// <summary>A lone peer, and entries of the archive that it takes late or never.</summary>
public sealed class UntakenEntryTests : IAsyncDisposable
{
    private const int Written = 12;

    private readonly MemoryArchive _archive = new();
    private readonly LogRecorder _log = new();
    private readonly RunningClock _clock = new() { Speed = 20 };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync()
    {
        _log.Dispose();
        return _archive.DisposeAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_lost_entry_stalls_a_peer_and_holds_its_waits(bool isDeleted)
    {
        await WriteAsync();
        if (isDeleted) await _archive.RemoveAsync([4], Cancel);
        else _archive.Damage(4, ^(TestSigner.Size + 3)); // In the update. A later signature makes up for a damaged one.
        await using var reader = await OpenAsync();

        var obstacle = await reader.Sync.TryCatchUpAsync(Cancel);

        Assert.Equal((SyncPhase.Stalled, SyncCause.Archive), (obstacle?.Phase, obstacle?.Cause));
        Assert.Contains(isDeleted ? "The archive lacks" : "entry 4 of the archive", Assert.Single(reader.Health.Problems).Message);
        Assert.Equal((false, false), (obstacle!.HasSynced, obstacle.EndsWaits));
        _clock.Jump(TimeSpan.FromDays(1));
        await reader.DispatchAsync(new Added(1), Cancel);
        await reader.FlushAsync(Cancel);
        await Eventually.Holds(() => reader.Sync.TimeSinceSync >= TimeSpan.FromDays(1));
    }

    /// <summary>A reading forgets the entries that the store has taken, and all but the first that it has not.</summary>
    [Theory]
    [InlineData(100)]
    [InlineData(2900)]
    public async Task A_long_reading_still_names_the_first_entry_that_was_not_taken(int damaged)
    {
        await WriteAsync(count: 3500);
        _archive.Damage((ulong)damaged, ^(TestSigner.Size + 3));
        var (transport, carried) = (new MemoryArchiveTransport(_archive), 0);
        transport.Archive.Carrying = (_, _) =>
        {
            // An entry that comes late ends a part.
            if (++carried % 300 == 0) _clock.Jump(TimeSpan.FromSeconds(1));
            return Task.CompletedTask;
        };
        var key = PeerId.NewRandom();
        await using var reader = await LedgerStore.OpenAsync(
            o => o.UseSigner(_ => new TestSigner(key)).UseTransport(transport) with { TimeProvider = _clock, LoggerFactory = _log });

        await reader.Sync.TryCatchUpAsync(Cancel);

        Assert.Contains($"entry {damaged} of the archive", Assert.Single(reader.Health.Problems).Message);
        Assert.Equal(damaged - 1, reader.History.Count);
    }

    [Fact]
    public async Task A_wait_lasts_until_a_quota_has_let_all_updates_in()
    {
        await WriteAsync();
        await using var reader = await OpenAsync(
            static o => o with { Quotas = new Quotas { UpdatesPerSecond = 2, Burst = TimeSpan.FromSeconds(1) } });
        Assert.Null(await reader.Sync.TryCatchUpAsync(Cancel));
        Assert.Equal(Written, reader.History.Count);
    }

    [Fact]
    public async Task An_admission_that_refuses_ends_a_wait_and_is_asked_again()
    {
        await WriteAsync();
        var agrees = false;
        await using var reader = await OpenAsync(table: new LedgerTable { Admitting = (_, _, _) => new(Volatile.Read(ref agrees)) });
        Assert.Contains("[Admission]", (await reader.Sync.TryCatchUpAsync(Cancel))?.Detail);
        Volatile.Write(ref agrees, true);
        await Eventually.Holds(() => reader.History.Count == Written && reader.Health.Problems.IsEmpty);
    }

    [Fact]
    public async Task A_damaged_description_does_not_hide_the_earlier_entries()
    {
        var author = await WriteAsync();
        await _archive.AppendAsync(new ArchiveEntry(new ArchiveEntryInfo(author, 0, 0, 0, Written), new byte[1]), Cancel);
        await using var reader = await OpenAsync();
        await reader.Sync.WhenUpToDateAsync(Cancel);
        Assert.Equal(Written, reader.History.Count);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task A_last_entry_that_is_junk_or_a_copy_does_not_hide_a_gap(int copied)
    {
        var author = await WriteAsync();
        var junk = new ArchiveEntry(new ArchiveEntryInfo(author, 0, 0, 0, 0), new byte[3]);
        await AppendAsync(copied == 0 ? junk : _archive.Entries[copied - 1]);
        await _archive.RemoveAsync([4], Cancel);
        await using var reader = await OpenAsync();

        var obstacle = await reader.Sync.TryCatchUpAsync(Cancel);

        Assert.Equal(SyncCause.Archive, obstacle?.Cause);
        await Eventually.Holds(() => reader.Health.ArchiveFailure is not null);
        Assert.False(reader.Sync.Status.HasSynced);
    }

    [Fact]
    public async Task A_last_entry_that_fills_a_gap_lets_the_later_updates_in()
    {
        await WriteAsync();
        await AppendAsync(_archive.Entries[3]);
        await _archive.RemoveAsync([4], Cancel);
        await using var reader = await OpenAsync();

        Assert.Null(await reader.Sync.TryCatchUpAsync(Cancel));
        Assert.Equal(Written, reader.History.Count);
    }

    [Fact]
    public async Task A_stray_entry_is_no_gap_if_the_feed_goes_on_after_it()
    {
        var author = await WriteAsync();
        await AppendAsync(new ArchiveEntry(new ArchiveEntryInfo(author, 1000, 1000, 1, 0), new byte[3]));
        await AppendAsync(_archive.Entries[Written - 1]);
        await using var reader = await OpenAsync();
        Assert.Null(await reader.Sync.TryCatchUpAsync(Cancel));
    }

    [Fact]
    public async Task A_damaged_entry_is_named_even_if_it_follows_later_updates()
    {
        await WriteAsync();
        await AppendAsync(_archive.Entries[3]);
        await _archive.RemoveAsync([4], Cancel);
        _archive.Damage(Written + 1, ^10);
        await using var reader = await OpenAsync();
        await Eventually.Holds(() => reader.Sync.Status.Detail.Contains($"cannot take entry {Written + 1} ", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("unsigned", 1)]
    [InlineData("future", 1)]
    [InlineData("gap", 2)]
    public async Task An_erasure_names_an_untaken_entry_until_that_is_deleted(string cause, int named)
    {
        var owner = PeerId.NewRandom();
        var genesis = Genesis.Create(owner, "office");
        var table = new LedgerTable { IsOrderedByClock = true, HashesStates = true };
        _clock.DaysAhead = cause == "future" ? 365 : 0;
        await WriteAsync(
            o => (cause == "unsigned" ? (o with { SignerFactory = null }).AllowUnsigned() : o) with { Genesis = genesis }, table);
        _clock.DaysAhead = 0;
        if (cause == "gap") await _archive.RemoveAsync([1], Cancel);
        await using var office = await OpenAsync(o => o.UseSigner(_ => new TestSigner(owner)) with { Genesis = genesis }, table);
        await office.Sync.TryCatchUpAsync(Cancel);

        Assert.Null(await CutAsync(remember: TimeSpan.FromDays(1)));
        Assert.Contains($"entry {named} of the archive, so erased data", await CutAsync(TimeSpan.Zero));
        await _archive.RemoveAsync([.. _archive.Entries.Select(static entry => entry.Info.Position)], Cancel);
        Assert.Null(await CutAsync(TimeSpan.Zero));

        async Task<string?> CutAsync(TimeSpan remember)
        {
            await office.DispatchAsync(new Added(1), Cancel);
            await office.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = remember }, Cancel);
            await office.FlushAsync(Cancel);
            return office.Health.Problems.FirstOrDefault(static problem => problem.Name == "erasure")?.Message;
        }
    }

    [Fact]
    public async Task The_erasing_peer_names_an_untaken_entry_again_after_a_restart()
    {
        var owner = PeerId.NewRandom();
        var genesis = Genesis.Create(owner, "office");
        var disk = new InMemoryFeedStorage();
        var table = new LedgerTable { HashesStates = true };
        await WriteAsync(o => (o with { SignerFactory = null }).AllowUnsigned() with { Genesis = genesis }, table);
        await using (var before = await OpenAsync(AsOwner, table))
        {
            await before.Sync.TryCatchUpAsync(Cancel);
            await before.DispatchAsync(new Added(1), Cancel);
            await before.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
            await before.FlushAsync(Cancel);
        }

        await using var office = await OpenAsync(AsOwner, table);

        await Eventually.Holds(() => office.Health.Problems.Any(static problem => problem.Name == "erasure"));

        StoreOptions AsOwner(StoreOptions options) =>
            options.UseSigner(_ => new TestSigner(owner)) with { Genesis = genesis, StorageFactory = _ => disk };
    }

    [Fact]
    public async Task A_blocked_author_is_read_only_once_it_is_unblocked()
    {
        var author = await WriteAsync();
        await using var reader = await OpenAsync(o => o with { Blocked = [author.Peer] });
        Assert.Null(await reader.Sync.TryCatchUpAsync(Cancel));
        Assert.Equal(0, _archive.Reads);
        reader.Unblock(author.Peer);
        _clock.Jump(TimeSpan.FromMinutes(1));
        await Eventually.Holds(() => reader.History.Count == Written);
    }

    [Fact]
    public async Task A_restart_names_an_unsigned_entry_and_reads_no_other()
    {
        await using (var test = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(new MemoryArchiveTransport(_archive))))
            await test.DispatchAsync(new Added(1), Cancel);
        var key = PeerId.NewRandom();
        var disk = new InMemoryFeedStorage(key);
        await WriteAsync(Configure);
        _log.Entries.Clear();

        var transport = new MemoryArchiveTransport(_archive);
        await using var peer = await LedgerStore.OpenAsync(o => Configure(o).UseTransport(transport) with { LoggerFactory = _log });

        Assert.Null(await peer.Sync.TryCatchUpAsync(Cancel));
        Assert.InRange(transport.Archive.BytesRead, 1, 2 * _archive.Entries[0].Frame.Length);
        Assert.Equal(1, _log.Count(LogLevel.Warning, "does not take entry 1 of the archive"));

        StoreOptions Configure(StoreOptions o) => o with { SignerFactory = _ => new TestSigner(key), StorageFactory = _ => disk };
    }

    [Fact]
    public async Task The_health_has_the_latest_cause_of_an_outage()
    {
        _archive.IsDown = true;
        await using var box = await OpenAsync();
        await Eventually.Holds(() => box.Health.ArchiveFailure is not null);
        _archive.Outage = "The hub is down.";
        await Eventually.Holds(() => _log.Count(LogLevel.Warning, "another reason: The hub is down.") == 1);
        Assert.Equal("The hub is down.", box.Health.ArchiveFailure?.Reason);
    }

    private async Task AppendAsync(ArchiveEntry entry)
    {
        _archive.MayHaveGaps = true;
        await _archive.AppendAsync(entry with { Info = entry.Info with { Position = _archive.Entries[^1].Info.Position } }, Cancel);
    }

    private async Task<Source> WriteAsync(
        Func<StoreOptions, StoreOptions>? configure = null, LedgerTable? table = null, int count = Written)
    {
        await using var author = await OpenAsync(configure, table);
        for (var i = 0; i < count; i++)
        {
            author.Dispatch(new Added(1));
            await author.FlushAsync(Cancel);
        }

        return author.Source;
    }

    private ValueTask<LedgerStore> OpenAsync(Func<StoreOptions, StoreOptions>? configure = null, LedgerTable? table = null)
    {
        var key = PeerId.NewRandom();
        return LedgerStore.OpenAsync(Configure, table);

        StoreOptions Configure(StoreOptions options)
        {
            options = options.UseSigner(_ => new TestSigner(key)).UseTransport(new MemoryArchiveTransport(_archive));
            options = options with { TimeProvider = _clock, LoggerFactory = _log, CloseTimeout = TimeSpan.FromMinutes(10) };
            return configure?.Invoke(options) ?? options;
        }
    }
}

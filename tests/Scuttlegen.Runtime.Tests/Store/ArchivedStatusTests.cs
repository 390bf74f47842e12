using Scuttlegen.Sync;

namespace Scuttlegen.Tests;

/// <summary>The sync status of peers that share an archive.</summary>
public sealed class ArchivedStatusTests : IAsyncDisposable
{
    private readonly MemoryArchive _archive = new();
    private readonly InMemoryNetwork _network = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _archive.DisposeAsync();

    [Fact]
    public async Task A_muted_peer_and_the_others_are_stalled_until_its_clock_is_right()
    {
        var clock = new RunningClock();
        await using var office = await OpenAsync();
        await using var box = await OpenAsync(o => o with { TimeProvider = clock });
        clock.DaysAhead = 365;
        box.Dispatch(new Noted("early"));
        await ShowsAsync(box, static status => status is { Phase: SyncPhase.Stalled, Cause: SyncCause.Clock, PendingCount: 0 });
        await ShowsAsync(office, status => status.Detail.Contains($"{box.Source:S}", StringComparison.Ordinal));

        Assert.False(box.Sync.Status.EndsWaits);

        clock.DaysAhead = 0;
        await Eventually.Holds(() => office.State.Notes.Count == 1);
        foreach (var store in (LedgerStore[])[box, office])
            await ShowsAsync(store, status => status is { Phase: SyncPhase.UpToDate, PendingCount: 0 } && store.Health.Problems.IsEmpty);
    }

    [Fact]
    public async Task A_peer_with_an_archive_is_offline_behind_a_dead_uplink()
    {
        _archive.IsDown = true;
        await using var neighbour = await OpenAsync(static o => o with { SyncRequiresArchive = false });
        await using var box = await OpenAsync();
        box.Dispatch(new Noted("mine"));
        await neighbour.Sync.WhenUpToDateAsync(Cancel);
        neighbour.Dispatch(new Noted("theirs"));
        await neighbour.Sync.WhenUpToDateAsync(Cancel);
        var status = box.Sync.Status;
        Assert.Equal((SyncPhase.Offline, 1, false, null), (status.Phase, status.PendingCount, status.HasSynced, status.LastContact));

        _archive.IsDown = false;
        await box.Sync.WhenUpToDateAsync(Cancel);
        Assert.Contains(_archive.Entries, entry => entry.Info.Source == box.Source);

        _archive.IsDown = true;
        box.Dispatch(new Noted("later"));
        await ShowsAsync(box, static status => status is { Phase: SyncPhase.Offline, PendingCount: 1, HasSynced: true });
    }

    [Fact]
    public async Task An_update_that_only_a_peer_had_confirmed_is_pending_once_the_archive_counts()
    {
        _archive.IsDown = true;
        var disk = new InMemoryFeedStorage();
        await using var neighbour = await OpenAsync();
        await using (var before = await OpenAsync(o => o with { StorageFactory = _ => disk, SyncRequiresArchive = false }))
        {
            before.Dispatch(new Noted("mine"));
            await before.Sync.WhenUpToDateAsync(Cancel);
        }

        await using var box = await OpenAsync(o => o with { StorageFactory = _ => disk });

        Assert.Equal(1, box.Sync.Status.PendingCount);
    }

    [Fact]
    public async Task A_new_peer_is_catching_up_while_it_reads_the_snapshot()
    {
        await using (var author = await OpenCompactableAsync(new MemoryArchiveTransport(_archive)))
        {
            await author.DispatchAsync(new Added(1), Cancel);
            await author.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
            await author.FlushAsync(Cancel);
        }

        TaskCompletionSource begun = new(), download = new();
        var transport = new MemoryArchiveTransport(_archive);
        transport.Archive.CarryingSnapshot = cancel =>
        {
            begun.TrySetResult();
            return download.Task.WaitAsync(cancel);
        };
        await using var reader = await OpenCompactableAsync(transport);
        await begun.Task.WaitAsync(Eventually.Patience, Cancel);
        await ShowsAsync(reader, static status => status.Phase == SyncPhase.CatchingUp);

        download.SetResult();
        await ShowsAsync(reader, static status => status.Phase == SyncPhase.UpToDate);
    }

    /// <summary>The clock stands still in the end, so the backoff never runs out.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_caller_that_waits_or_a_peer_that_joins_ends_the_backoff(bool waits)
    {
        _archive.IsDown = true;
        var (clock, transport) = (new RunningClock { Speed = 0, TimerSpeed = 100 }, new MemoryArchiveTransport(_archive, _network));
        await using var box = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(transport) with { TimeProvider = clock });
        box.Dispatch(new Noted("mine"));
        await Eventually.Holds(() =>
        {
            if (transport.Archive.Looks > 8) return true;
            clock.Jump(TimeSpan.FromSeconds(1));
            return false;
        });
        _archive.IsDown = false;
        clock.Jump(TimeSpan.FromSeconds(2));

        await using var visitor = waits ? null : await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(_network.Connect()));
        if (waits) await box.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        await Eventually.Holds(() => _archive.Entries.Count == 1);
    }

    [Fact]
    public async Task A_store_cannot_require_an_archive_that_it_lacks()
    {
        var refused = await Assert.ThrowsAsync<ArgumentException>(async () => await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(_network.Connect()) with { SyncRequiresArchive = true }));
        Assert.Contains("has no archive", refused.Message, StringComparison.Ordinal);
    }

    private static Task ShowsAsync(LedgerStore store, Func<SyncStatus, bool> fits) =>
        Eventually.Holds(() => fits(store.Sync.Status), () => $"{store.Sync.Status}");

    private static ValueTask<LedgerStore> OpenCompactableAsync(MemoryArchiveTransport transport) =>
        LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(transport), new LedgerTable { HashesStates = true });

    private async Task<LedgerStore> OpenAsync(Func<StoreOptions, StoreOptions>? configure = null) =>
        await LedgerStore.OpenAsync(
            o => (configure?.Invoke(o) ?? o).AllowUnsigned().UseTransport(new MemoryArchiveTransport(_archive, _network)),
            new LedgerTable { IsOrderedByClock = true });
}

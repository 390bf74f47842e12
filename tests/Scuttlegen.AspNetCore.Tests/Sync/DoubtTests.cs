using System.Text;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using Scuttlegen.Wire;

namespace Scuttlegen.AspNetCore.Tests.Sync;

/// <summary>The status of Ann's updates if the office cuts the log while she is away. Ben begins offline.</summary>
public sealed class DoubtTests : SyncTest, IAsyncLifetime
{
    private static readonly CutOptions WithoutPruning = new() { OlderThan = TimeSpan.Zero };

    private readonly RunningClock _clock = new() { Date = new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero) };
    private readonly InMemoryNetwork _network = new();
    private readonly SideStorage _storage = new();
    private SeatStore _office = null!, _ann = null!, _ben = null!;
    private InMemoryTransport _officeLink = null!, _annsLink = null!, _bensLink = null!;

    public async ValueTask InitializeAsync()
    {
        (_office, _officeLink) = await OpenOfflineAsync(new InMemoryFeedStorage());
        (_ben, _bensLink) = await OpenOfflineAsync(new InMemoryFeedStorage(Owner));
        (_ann, _annsLink) = await OpenOfflineAsync(_storage);
        _officeLink.Reconnect();

        // Ben's first updates come before Ann's next ones.
        for (var i = 0; i < 5; i++) _ann.Dispatch(new SeatFreed(0));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var store in new[] { _office, _ann, _ben }) await store.DisposeAsync();
        await _storage.DisposeAsync();
    }

    [Fact]
    public async Task Guarded_updates_are_in_doubt_until_they_are_dismissed_even_if_the_status_was_never_read()
    {
        _ben.Dispatch(new SeatTaken(1));
        Stamp[] stamps = [_ann.Dispatch(new SeatTaken(1)), _ann.Dispatch(new SeatFreed(2), new SeatTaken(2))];
        _ann.Dispatch(new SeatFreed(3), new SeatFreed(4));
        await DeliverBothAsync();
        await RestartAsync();
        UpdatesInDoubt? raised = null;
        using var events = _ann.SubscribeToEvents(happened => raised ??= happened as UpdatesInDoubt);

        await CutAndReturnAsync();
        await Eventually.Holds(() => raised is not null);
        Assert.Equal(stamps, raised!.Stamps);
        var status = await RestartAndReadAsync();
        Assert.Empty(status.Rejected);
        Assert.Equal(stamps, status.InDoubt.Select(static doubt => doubt.Update.Stamp));
        Assert.Equal(new SeatTaken(1), status.InDoubt[0].Update.Action);

        // Released versions read an array with one item as a dismissal.
        var value = await _storage.ReadValueAsync($"sync/rejected/{_ann.Source.Peer}/{stamps[0]}", Cancel);
        Assert.Equal(1, new CborReader(value).ReadArrayHeader());
        Assert.DoesNotContain("seat.taken", Encoding.Latin1.GetString(value!), StringComparison.Ordinal);

        await status.InDoubt[0].DismissAsync(Cancel);
        Assert.Equal(stamps[1], Assert.Single((await RestartAndReadAsync()).InDoubt).Update.Stamp);
    }

    [Fact]
    public async Task A_rejection_that_the_snapshot_may_have_accepted_becomes_a_doubt()
    {
        for (var i = 0; i < 7; i++) _ben.Dispatch(new SeatFreed(1));
        _ann.Dispatch(new SeatTaken(1));
        _ann.Dispatch(new SeatFreed(0));
        var stamp = _ann.DispatchUnchecked(new SeatTaken(1));
        await ShowsAsync(_ann, static status => !status.Rejected.IsEmpty);
        await DeliverBothAsync();
        await CutAndReturnAsync(Everything);

        var status = await RestartAndReadAsync();
        Assert.Empty(status.Rejected);
        Assert.Equal((stamp, new SeatTaken(1)), (status.InDoubt[^1].Update.Stamp, status.InDoubt[^1].Update.Action));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Verdicts_stay_certain_if_the_missed_updates_come_later(int cuts)
    {
        _ = _ann.Sync;
        _ann.Dispatch(new SeatTaken(1));
        var refused = _ann.DispatchUnchecked(new SeatTaken(1));
        await DeliverAsync(_ann, _annsLink);
        if (cuts == 2) await _office.CutAsync(WithoutPruning, Cancel);
        for (var i = 0; i < cuts; i++) _office.Dispatch(new SeatFreed(1));
        await CutAndReturnAsync();

        Assert.Empty(_ann.Sync.Status.InDoubt);
        Assert.Equal(refused, Assert.Single(_ann.Sync.Status.Rejected).Update.Stamp);
    }

    [Fact]
    public async Task A_loss_in_the_first_of_two_cuts_is_reported()
    {
        _ben.Dispatch(new SeatTaken(1));
        var stamp = _ann.Dispatch(new SeatTaken(1));
        await DeliverBothAsync();
        await _office.CutAsync(WithoutPruning, Cancel);
        _office.Dispatch(new SeatFreed(2));
        await CutAndReturnAsync();

        Assert.Equal(stamp, Assert.Single(_ann.Sync.Status.InDoubt).Update.Stamp);
    }

    [Fact]
    public async Task A_rejection_ends_if_the_winner_came_too_late_for_the_cut()
    {
        _ben.Dispatch(new SeatTaken(1));
        _ann.Dispatch(new SeatTaken(1));
        await DeliverAsync(_ann, _annsLink);
        _officeLink.Disconnect();
        _annsLink.Reconnect();
        _bensLink.Reconnect();
        await ShowsAsync(_ann, static status => !status.Rejected.IsEmpty);
        await CutAndReturnAsync();

        Assert.True(await RestartAndReadAsync() is { Rejected: [], InDoubt: [] });
    }

    [Fact]
    public async Task A_missed_revocation_puts_updates_without_a_guard_of_their_own_in_doubt()
    {
        _ben.Dispatch(new AccessRevoked(_ann.Source.Peer));
        var stamp = _ann.Dispatch(new SeatFreed(1));
        await DeliverBothAsync();
        await CutAndReturnAsync();

        Assert.Equal(stamp, _ann.Sync.Status.InDoubt[^1].Update.Stamp);
    }

    [Fact]
    public async Task Only_the_latest_doubts_are_kept_and_pruning_erases_their_actions()
    {
        foreach (var count in new[] { 10_000, 100 })
        {
            _ben.Dispatch(new SeatFreed(1));
            await _ben.DispatchAsync(new SeatFreed(1), Cancel);
            for (var seat = 1; seat <= count; seat++) _ann.Dispatch(new SeatTaken(seat * 1_000 + count));
            await DeliverBothAsync();
            await CutAndReturnAsync();
            _annsLink.Disconnect();
        }

        Assert.Equal(new SeatTaken(100_100), _ann.Sync.Status.InDoubt[^1].Update.Action);
        await CutAndReturnAsync(Everything);

        var doubts = (await RestartAndReadAsync()).InDoubt;
        Assert.Equal((256, 256), (doubts.Length, (await _storage.ListKeysAsync("sync/rejected/", Cancel)).Count));
        Assert.All(doubts, static doubt => Assert.Equal((null, "seat.taken"), (doubt.Update.Action, doubt.Cause.Kind)));
    }

    [Fact]
    public async Task Updates_in_a_saved_state_are_judged_before_they_are_pruned()
    {
        var folder = Directory.CreateTempSubdirectory("scuttlegen-doubts-");
        var file = new StoreOptions().UseSqlite(Path.Combine(folder.FullName, "ann.db"));
        await RestartAsync(file.StorageFactory!(file));
        _ben.Dispatch(new SeatTaken(1));

        // Closing saves the state of so many updates.
        for (var i = 0; i < 2_000; i++) _ann.Dispatch(new SeatFreed(0));
        var stamp = _ann.Dispatch(new SeatTaken(1));
        await DeliverBothAsync();
        await RestartAsync(file.StorageFactory(file));
        await CutAndReturnAsync(Everything);

        Assert.Equal(stamp, Assert.Single(_ann.Sync.Status.InDoubt).Update.Stamp);
        await _ann.DisposeAsync();
        folder.Delete(recursive: true);
    }

    private async Task<(SeatStore, InMemoryTransport)> OpenOfflineAsync(IFeedStorage storage)
    {
        var link = _network.Connect();
        link.Disconnect();
        var store = await SeatStore.OpenAsync(
            o => Configure(o, storage).UseTransport(link).UseRoomCipher(static _ => new TestCipher(1, 1)) with { TimeProvider = _clock },
            Cancel);
        return (store, link);
    }

    private async Task DeliverAsync(SeatStore author, InMemoryTransport link)
    {
        var last = author.History.Last(update => update.Source == author.Source).Stamp;
        link.Reconnect();
        await Eventually.Holds(() => _office.History.Any(update => update.Stamp == last));
        link.Disconnect();
    }

    private async Task DeliverBothAsync()
    {
        await DeliverAsync(_ann, _annsLink);
        await DeliverAsync(_ben, _bensLink);
    }

    private async Task CutAndReturnAsync(CutOptions? options = null)
    {
        _clock.Date += TimeSpan.FromSeconds(1);
        await _office.CutAsync(options ?? WithoutPruning, Cancel);
        _officeLink.Reconnect();
        _annsLink.Reconnect();
        await Eventually.Holds(() => _ann.Statistics.SnapshotBytes == _office.Statistics.SnapshotBytes);
    }

    private async Task RestartAsync(IFeedStorage? storage = null)
    {
        await _ann.DisposeAsync();
        _annsLink.Disconnect();
        (_ann, _annsLink) = await OpenOfflineAsync(storage ?? _storage);
    }

    private async Task<SyncStatus> RestartAndReadAsync()
    {
        await RestartAsync();
        return _ann.Sync.Status;
    }
}

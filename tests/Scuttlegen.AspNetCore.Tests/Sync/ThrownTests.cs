using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.Sync;

/// <summary>Late updates make Ann's updates throw, in a store without guards. Ann and Ben begin offline.</summary>
public sealed class ThrownTests : SyncTest, IAsyncLifetime
{
    private readonly RunningClock _clock = new() { Date = new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero) };
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-thrown-");
    private readonly InMemoryNetwork _network = new();
    private ShopStore _office = null!, _ann = null!, _ben = null!;
    private InMemoryTransport _officeLink = null!, _annsLink = null!, _bensLink = null!;

    public async ValueTask InitializeAsync()
    {
        (_office, _officeLink) = await OpenOfflineAsync("office");
        (_ben, _bensLink) = await OpenOfflineAsync("ben");
        (_ann, _annsLink) = await OpenOfflineAsync("ann");

        // Ben's first updates come before Ann's next ones.
        Visit(_ann, times: 5);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var store in new[] { _office, _ann, _ben }) await store.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_update_is_listed_while_a_late_one_makes_it_throw(bool isGroup)
    {
        _ = _ann.Sync;
        _ben.Dispatch(new ProductDelisted(1));
        Visit(_office, times: 2);
        _office.Dispatch(new ProductListed(1));
        var stamp = isGroup ? _ann.Dispatch(new ProductListed(2), new ProductSold(1)) : _ann.Dispatch(new ProductSold(1));

        await DeliverAsync(_ben, _ann);
        var rejected = await RejectionAsync();
        Assert.Equal((stamp, UnappliedReason.Exception), (rejected.Update.Stamp, rejected.Cause.Reason));
        await RestartAsync();
        Assert.Equal(rejected.Cause, Assert.Single(_ann.Sync.Status.Rejected).Cause);

        await DeliverAsync(_office, _ann);
        await ShowsAsync(_ann, static status => status.Rejected.IsEmpty);
    }

    [Fact]
    public async Task An_exception_is_found_behind_a_saved_state()
    {
        _ben.Dispatch(new ProductDelisted(1));
        var stamp = _ann.Dispatch(new ProductSold(1));

        // Closing saves the state of so many updates.
        var visitor = Visit(_ann, times: 2_000);
        await DeliverAsync(_ben, _ann);
        await _ann.DisposeAsync();

        // Ben may still be folding the visits, which would count too.
        await _ben.DisposeAsync();
        var reductions = ShopStore.Reductions[visitor];
        await RestartAsync();

        Assert.Equal(reductions, ShopStore.Reductions[visitor]);
        Assert.Equal(stamp, (await RejectionAsync()).Update.Stamp);
    }

    [Fact]
    public async Task An_update_that_throws_after_a_snapshot_is_listed_and_outlasts_the_next_cut()
    {
        _ = _ann.Sync;
        _office.Dispatch(new ProductDelisted(1));
        _ann.Dispatch(new ProductSold(1));
        await RestartAsync();
        await CutAndReturnAsync();
        await DeliverAsync(_ann, _office);
        await CutAndReturnAsync();
        await RestartAsync();

        Assert.Empty(_ann.History);
        Assert.Equal(new ProductSold(1), Assert.Single(_ann.Sync.Status.Rejected).Update.Action);
    }

    [Fact]
    public async Task An_update_is_listed_if_it_has_thrown_only_for_the_cutter()
    {
        _ = _ann.Sync;
        _ben.Dispatch(new ProductListed(2));
        await DeliverAsync(_ben, _ann);
        var sale = _ann.Dispatch(new ProductSold(2));

        // The office gets the sale, but not the update that lists its product.
        ShopStore.Unwelcome[_ben.Source] = true;
        await DeliverAsync(_ann, _office);
        await _office.DisposeAsync();
        (_office, _officeLink) = await OpenOfflineAsync("office");
        await CutAndReturnAsync();

        Assert.Equal((sale, 0), ((await RejectionAsync()).Update.Stamp, _ann.State.Takings));
    }

    [Fact]
    public async Task A_rejection_that_the_snapshot_may_have_accepted_becomes_a_doubt_with_its_action()
    {
        _ben.Dispatch(new ProductDelisted(1));
        Visit(_office, times: 2);
        _office.Dispatch(new ProductListed(1));
        var sale = _ann.Dispatch(new ProductSold(1));
        await DeliverAsync(_ben, _ann);
        await RejectionAsync();
        await DeliverAsync(_ann, _ben);
        _ben.Dispatch(new ProductListed(3));
        await DeliverAsync(_ben, _office, relayed: sale);
        await CutAndReturnAsync();
        await RestartAsync();

        Assert.Empty(_ann.Sync.Status.Rejected);
        Assert.Equal(new ProductSold(1), Assert.Single(_ann.Sync.Status.InDoubt).Update.Action);
    }

    [Fact]
    public async Task If_nothing_throws_the_status_and_missed_cuts_cost_no_replay()
    {
        var visitor = Visit(_ann, times: 10);
        var reductions = ShopStore.Reductions[visitor];
        _ = _ann.Sync;
        await DeliverAsync(_ann, _office);

        // The office has folded each visit once.
        Assert.Equal(reductions + 10, ShopStore.Reductions[visitor]);
        await CutAsync();
        reductions = ShopStore.Reductions[visitor];
        Visit(_office, times: 1);
        await CutAndReturnAsync();

        Assert.Equal(reductions, ShopStore.Reductions[visitor]);
        Assert.True(_ann.Sync.Status is { Rejected: [], InDoubt: [] });
    }

    private static Guid Visit(ShopStore store, int times)
    {
        var visitor = Guid.NewGuid();
        for (var i = 0; i < times; i++) store.Dispatch(new ShopVisited(visitor));
        return visitor;
    }

    private async Task<RejectedUpdate> RejectionAsync() =>
        Assert.Single((await ShowsAsync(_ann, static status => !status.Rejected.IsEmpty)).Rejected);

    private async Task<(ShopStore, InMemoryTransport)> OpenOfflineAsync(string name)
    {
        var link = _network.Connect();
        link.Disconnect();
        var file = Path.Combine(_folder.FullName, name + ".db");
        return (await ShopStore.OpenAsync(o => Offline(Configure(o)).UseSqlite(file).UseTransport(link), Cancel), link);

        StoreOptions Offline(StoreOptions options) =>
            options with { Genesis = null, StorageFactory = new StoreOptions().StorageFactory, TimeProvider = _clock };
    }

    private InMemoryTransport LinkOf(ShopStore store) => store == _ann ? _annsLink : store == _ben ? _bensLink : _officeLink;

    private async Task DeliverAsync(ShopStore author, ShopStore receiver, params Stamp[] relayed)
    {
        var last = author.History.Last(update => update.Source == author.Source).Stamp;
        InMemoryTransport[] links = [LinkOf(author), LinkOf(receiver)];
        foreach (var link in links) link.Reconnect();
        await Eventually.Holds(() => !relayed.Append(last).Except(receiver.History.Select(static update => update.Stamp)).Any());
        foreach (var link in links) link.Disconnect();
    }

    private async Task CutAsync()
    {
        _clock.Date += TimeSpan.FromSeconds(1);
        await _office.CutAsync(Everything, Cancel);
    }

    private async Task CutAndReturnAsync()
    {
        await CutAsync();
        _officeLink.Reconnect();
        _annsLink.Reconnect();
        await Eventually.Holds(() => _ann.History.Cut?.Hash == _office.History.Cut!.Hash);
        _officeLink.Disconnect();
        _annsLink.Disconnect();
    }

    private async Task RestartAsync()
    {
        await _ann.DisposeAsync();
        (_ann, _annsLink) = await OpenOfflineAsync("ann");
    }
}

using Microsoft.EntityFrameworkCore;
using Scuttlegen.Attachments;
using Scuttlegen.Sync;

namespace OrderDesk.Tests;

public sealed class CustomerTests : IAsyncDisposable
{
    private readonly Company _company = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task Reps_see_their_own_customers_and_a_moved_one_leaves_the_first_device()
    {
        var tablet = _company.Connect("north");
        var north = Desk.Of(tablet.Rooms);
        var south = Desk.Of(_company.Connect("south").Rooms);
        await ShowsAsync(Desk.Of(_company.Connect("manager").Rooms), all => all.Count == 6);
        await ShowsAsync(north, all => all.Count == 4 && all[Boatyard].Name == "Harbour Boatyard");
        await ShowsAsync(south, all => all.Count == 2);
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => south.Customers.OpenAsync(Joinery, Soon));

        await _company.SendAsync(HttpMethod.Put, $"customers/{Boatyard}/rep/south");

        await ShowsAsync(south, all => all.Keys.SequenceEqual([Boatyard, "c201", "c202"]));
        await ShowsAsync(north, all => all.Keys.SequenceEqual([Joinery, "c103", "c104"]));
        await Eventually.Holds(() => !Holds(tablet.Folder, "Harbour Boatyard"));
    }

    [Fact]
    public async Task An_unsent_order_keeps_a_moved_customer_on_the_device()
    {
        var tablet = _company.Connect("north");
        Desk.Of(tablet.Rooms);
        var store = await OpenAsync(tablet);
        tablet.IsOnline = false;
        var verdict = DecideAsync(store, Bolts(1));
        await _company.SendAsync(HttpMethod.Put, $"customers/{Boatyard}/rep/south");
        tablet.IsOnline = true;
        await Eventually.Holds(() => store.Sync.Status.Phase == SyncPhase.LockedOut);

        await _company.SendAsync(HttpMethod.Put, $"customers/{Boatyard}/rep/north");

        Assert.Null(await verdict);
    }

    [Fact]
    public async Task Open_orders_are_listed_offline_without_opening_a_customer()
    {
        var tablet = _company.Connect("north");
        await ShowsAsync(Desk.Of(tablet.Rooms), all => all.Values.Sum(customer => customer.Orders.Count) == 4);
        tablet.IsOnline = false;
        await tablet.RestartAsync();

        // The restart may have interrupted the opening of a room, whose summary is then made again.
        await Desk.Of(tablet.Rooms).Overviews.ListAsync(Soon);
        (await OpenAsync(tablet)).Dispatch(Bolts(10));
        await tablet.RestartAsync();

        await using var restarted = new TestDevice<CustomerStore>(
            _company.Server.Server.CreateHandler, "/rooms", (_, _) => throw new InvalidOperationException("A room was opened."), "north")
        {
            Folder = tablet.Folder,
            IsOnline = false,
        };
        var all = await Desk.Of(restarted.Rooms).Overviews.ListAsync(Soon);

        Assert.Equal([2, 1, 1, 1], all.Values.Select(customer => customer.Orders.Count));
        Assert.Contains(new OpenOrder(Number: null, OrderStatus.Pending, ShipsOn: null, Total: 49), all[Boatyard].Orders);
    }

    [Fact]
    public async Task A_deleted_customer_leaves_the_server_and_a_device_that_was_away()
    {
        var tablet = _company.Connect("north");
        var store = await OpenAsync(tablet);
        store.Dispatch(Bolts(1) with { Signature = await store.Attachments.AddAsync(new MemoryStream("a scrawl"u8.ToArray()), Soon) });
        await store.Sync.WhenUpToDateAsync(Soon);
        await tablet.RestartAsync();
        Assert.True(Holds(tablet.Folder, "a scrawl"));

        await _company.SendAsync(HttpMethod.Delete, $"customers/{Boatyard}");

        await ShowsAsync(Desk.Of(tablet.Rooms), all => !all.ContainsKey(Boatyard));
        await Eventually.Holds(() => !Holds(tablet.Folder, "Harbour Boatyard") && !Holds(tablet.Folder, "a scrawl"));
        Assert.False(await _company.QueryAsync(db => db.Orders.AnyAsync(order => order.AccountId == Boatyard, Soon)));
        Assert.Empty(Directory.GetFiles($"{_company.Folder}/signatures", "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Signing_out_sends_the_last_order_and_leaves_nothing_for_the_next_user()
    {
        var tablet = _company.Connect("north");
        var desk = Desk.Of(tablet.Rooms);
        var store = await OpenAsync(tablet);
        tablet.IsOnline = false;
        store.Dispatch(Bolts(1));

        var signingOut = desk.Customers.SignOutAsync(UnsentWork.Send, Soon);
        tablet.IsOnline = true;

        Assert.True(await signingOut);
        Assert.False(Holds(tablet.Folder, "Harbour Boatyard"));
        Assert.True(await _company.QueryAsync(db => db.Orders.AnyAsync(order => order.PlacedBy == "north", Soon)));
    }

    [Fact]
    public async Task Edits_of_different_fields_all_win_and_invalid_ones_are_rejected()
    {
        var tablet = _company.Connect("north");
        var ofRep = await OpenAsync(tablet);
        var ofManager = await OpenAsync(_company.Connect("manager"));
        var before = ofRep.State.Details[Boatyard];
        tablet.IsOnline = false;
        var form = before.Edit();
        form.Street = "Kai 7";
        Assert.Null(ofRep.Save(form));
        Assert.Null(await DecideAsync(ofManager, before.PreparePatch(before with { HasLoadingDock = true })));
        await _company.QueryAsync(db => db.Accounts.ExecuteUpdateAsync(set => set.SetProperty(account => account.Contact, "Yard"), Soon));
        tablet.IsOnline = true;

        var merged = before with { Street = "Kai 7", HasLoadingDock = true, Contact = "Yard" };
        await Eventually.Holds(() => ofRep.ConfirmedState.Details[Boatyard] == merged && ofManager.State.Details[Boatyard] == merged);
        Assert.Equal("Details.Email.EmailAddress", (await DecideAsync(ofRep, before.PreparePatch(before with { Email = "x" })))?.DecidedBy);
        Assert.NotNull(await DecideAsync(ofRep, merged.PrepareRemove()));
        Assert.Equal(merged, await _company.QueryAsync(db => db.DetailsOf(Boatyard).SingleAsync(Soon)));
    }
}

using System.Net.Http.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Attachments;
using ServerPeer.Tests;

namespace OrderDesk.Tests;

public sealed class OrderTests(PostgreSqlServer postgres) : IClassFixture<PostgreSqlServer>, IAsyncDisposable
{
    private readonly Company _company = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task One_line_connects_a_device_and_one_takes_it_offline()
    {
        var factory = _company.Server;
        await using var tablet = new TestDevice<CustomerStore>(factory.Server.CreateHandler, "/rooms", CustomerStore.OpenAsync, "north");
        var boatyard = await tablet.OpenAsync(Boatyard, Soon);
        var joinery = await _company.Connect("manager").OpenAsync(Joinery, Soon);

        tablet.IsOnline = false;
        var first = DecideAsync(boatyard, Bolts(300));
        Assert.Null(await DecideAsync(joinery, Bolts(300)));
        tablet.IsOnline = true;

        Assert.Equal(200, (await first)?.As<OutOfStock>()?.Left);
    }

    [Fact]
    public async Task The_database_decides_offline_orders_and_the_device_says_why_in_two_languages()
    {
        var tablet = _company.Connect("north");
        var store = await OpenAsync(tablet);
        tablet.IsOnline = false;
        foreach (var order in new[] { Bolts(100), Bolts(401), Bolts(400), Bolts(1, price: 0.01m) }) store.Dispatch(order);
        await tablet.RestartAsync();
        tablet.IsOnline = true;

        store = await OpenAsync(tablet);
        await store.Sync.WhenUpToDateAsync(Soon);

        var causes = store.Sync.Status.Rejected.Select(rejected => rejected.Cause).ToList();
        Assert.Equal(
            [
                "Hex bolts M8 x 20, zinc-plated: only 400 in stock.",
                "The customer has only €1,451.20 of credit left.",
                "Hex bolts M8 x 20, zinc-plated now costs €4.90.",
            ],
            causes.Select(new Language(IsGerman: false).Explain));
        Assert.Equal("Der Kunde hat nur noch 1.451,20\u00A0€ Kredit.", new Language(IsGerman: true).Explain(causes[1]));
        Assert.Equal([OrderStatus.Booked, OrderStatus.Booked], store.State.Orders.Select(order => order.Status));
        Assert.Equal(400, await StockAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Orders_land_in_the_office_table_and_follow_REST_and_the_job(bool inPostgres)
    {
        if (inPostgres) _company.Postgres = await postgres.NewDatabaseAsync();
        var store = await OpenAsync(_company.Connect("north"));
        var (kept, cancelled) = (Bolts(10), Bolts(20));
        Assert.Null(await DecideAsync(store, kept));
        Assert.Null(await DecideAsync(store, cancelled));

        var row = await _company.QueryAsync(db => db.Orders.SingleAsync(order => order.Reference == cancelled.Id, Soon));
        Assert.Equal((row.Id, "north", 98m), (store.State.Orders[cancelled.Id].Number, row.PlacedBy, row.Total));
        await _company.SendAsync(HttpMethod.Post, $"orders/{row.Id}/cancel");
        await Eventually.Holds(() => store.State.Orders[cancelled.Id].Status == OrderStatus.Cancelled);
        _company.Clock.DaysAhead = 1;
        await _company.SendAsync(HttpMethod.Post, "night");
        await Eventually.Holds(() => store.State.Orders[kept.Id].Status == OrderStatus.Shipped);
        Assert.Equal(kept.Lines, store.State.Orders[kept.Id].Lines);
        Assert.Equal(490, await StockAsync());
    }

    [Fact]
    public async Task The_clock_of_the_server_sets_the_deadline()
    {
        var day = DateTime.Today.AddDays(2);
        var store = await OpenAsync(_company.Connect("north"));
        foreach (var (hour, shipsOn) in new[] { (13.8, day), (14.01, day.AddDays(1)) })
        {
            _company.Clock.DaysAhead = (new DateTimeOffset(day.AddHours(hour)) - DateTimeOffset.Now).TotalDays;
            var order = Bolts(1);
            Assert.Null(await DecideAsync(store, order));
            Assert.Equal(DateOnly.FromDateTime(shipsOn), store.State.Orders[order.Id].ShipsOn);
        }
    }

    [Fact]
    public async Task A_quote_holds_its_prices_and_expires_after_seven_days_in_a_closed_room()
    {
        var tablet = _company.Connect("north");
        var store = await OpenAsync(tablet);
        var (used, late) = (Guid.NewGuid(), Guid.NewGuid());
        foreach (var id in new[] { used, late }) Assert.Null(await DecideAsync(store, new QuoteMade(id, Bolts(5).Lines)));
        await _company.SendAsync(HttpMethod.Put, "products/10001/price?to=9");
        Assert.Null(await DecideAsync(store, Bolts(5) with { Quote = used }));
        tablet.IsOnline = false;
        var verdict = DecideAsync(store, Bolts(5) with { Quote = late });
        Assert.False(Holds($"{_company.Folder}/customers", "quote.expired"));

        await _company.RestartAsync(days: 7);

        // Asking the host for the room would open it.
        await Eventually.Holds(() => Holds($"{_company.Folder}/customers", "quote.expired"));
        tablet.IsOnline = true;
        Assert.NotNull((await verdict)?.As<QuoteEnded>());
        Assert.True(store.State.Quotes[late].IsExpired);
    }

    [Fact]
    public async Task A_signature_taken_offline_reaches_the_manager()
    {
        var tablet = _company.Connect("north");
        var store = await OpenAsync(tablet);
        tablet.IsOnline = false;
        var order = Bolts(1) with { Signature = await store.Attachments.AddAsync(new MemoryStream("a scrawl"u8.ToArray()), Soon) };
        store.Dispatch(order);
        tablet.IsOnline = true;
        await store.Sync.WhenUpToDateAsync(Soon);

        // The manager gets the order as the mirror has read it back.
        await _company.Server.Services.GetRequiredService<RoomHost<Customer>>().RefreshAsync(Boatyard, Soon);
        var ofManager = await OpenAsync(_company.Connect("manager"));
        using var picture = new StreamReader(ofManager.Attachments.OpenRead(ofManager.State.Orders[order.Id].Signature!.Value));
        Assert.Equal("a scrawl", await picture.ReadToEndAsync(Soon));
    }

    [Fact]
    public async Task The_history_says_who_did_what_and_when_a_year_later()
    {
        var began = DateTimeOffset.UtcNow.AddSeconds(-1);
        var tablet = _company.Connect("north");
        var store = await OpenAsync(tablet);
        var details = store.State.Details[Boatyard];
        await DecideAsync(store, details.PreparePatch(details with { City = "Laboe" }));
        await DecideAsync(store, Bolts(0));
        await DecideAsync(store, Bolts(501));
        (await _company.Api.PostAsJsonAsync($"/api/customers/{Boatyard}/orders", Bolts(3).Lines, Soon)).EnsureSuccessStatusCode();
        await tablet.RestartAsync();

        await _company.RestartAsync(days: 366);

        var history = (await _company.Api.GetFromJsonAsync<HistoryEntry[]>($"/api/customers/{Boatyard}/history", Soon))!;
        Assert.Equal(
            ["manager 3 × 10001 ", "north 501 × 10001 OutOfStock", "north 0 × 10001 InvalidLines", "north City: Laboe "],
            history.Select(entry => $"{entry.User} {entry.What} {entry.Rejection}"));
        Assert.All(history, entry => Assert.InRange(entry.Time, began, DateTimeOffset.UtcNow));
        Assert.Equal(1, await _company.QueryAsync(db => db.Orders.CountAsync(order => order.PlacedBy == "manager", Soon)));
    }

    private Task<int> StockAsync() => _company.QueryAsync(async db => (await db.Articles.SingleAsync(a => a.Id == 10_001, Soon)).Stock);
}

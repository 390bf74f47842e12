using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tables;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>Conditional patches after an edit that was stored in another form. Handlers trim names, and SQLite adds a decimal.</summary>
public sealed class OwnEditTests(PostgreSqlServer server) : AccountRig
{
    private const string Conflict = "Article.Name.IsUnchanged";

    private volatile bool _holdsRefreshes, _failsInDecisions, _comparesEntity;
    private int _readsInDecisions;

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task A_chain_of_edits_is_accepted_with_refreshes_between_them(bool restarts, bool isPostgres)
    {
        if (isPostgres) Postgres = await server.CreateDatabaseAsync();
        var ann = await StartAsync();
        var seen = ann.State.Articles[1];
        foreach (var price in (int[])[510, 520, 530])
        {
            var form = seen.Edit();
            (form.Name, form.Price) = ($"Axe {price} ", price);
            seen = form.ToRow();
            Assert.Null(await DecideAsync(ann, form.PreparePatchIfUnchanged()));
            await Host.RefreshAsync(Room, Soon);
            if (restarts) ann = await StartAsync();
        }

        Assert.Equal(new Article(1, "Axe 530", 530, 10), (await OpenAsync("bob")).State.Articles[1]);
    }

    [Fact]
    public async Task Devices_and_replays_apply_such_an_edit_also_in_a_group()
    {
        var ann = await StartWithEditAsync();
        _holdsRefreshes = true;
        Assert.Null(await DecideAsync(ann, new Remarked("two"), Rename("Axe ", "Adze "), Rename("Adze ", "Awl ")));
        Assert.Equal("Awl ", ann.State.Articles[1].Name);
        await StartAsync();
        Assert.Equal("Awl ", (await Host.ReadAsync(Room, Soon)).Articles[1].Name);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_edit_by_the_office_conflicts_even_before_the_first_refresh(bool isRefreshed)
    {
        var ann = await StartWithEditAsync(isRefreshed);
        await RunSqlAsync("""UPDATE "Items" SET "Name" = 'Drill'""");
        _holdsRefreshes = false;
        await Host.RefreshAsync(Room, Soon);
        Assert.Equal(Conflict, (await DecideAsync(ann, Rename("Axe ", "Awl")))?.DecidedBy);
    }

    [Fact]
    public async Task Two_users_who_save_the_same_price_do_not_conflict()
    {
        var ann = await StartAsync();
        var form = ann.State.Articles[1].Edit();
        form.Price = 510;
        Assert.Null(await DecideAsync(ann, form.PreparePatchIfUnchanged()));
        await Host.RefreshAsync(Room, Soon);
        Assert.Null(await DecideAsync(await OpenAsync("bob"), form.PreparePatchIfUnchanged()));
    }

    [Fact]
    public async Task Only_the_same_author_row_and_value_pass_and_other_members_do_not_matter()
    {
        var ann = await StartWithEditAsync();
        await RunSqlAsync("""UPDATE "Items" SET "Stock" = 3; INSERT INTO "Items" VALUES (2, 'Axe', '1.0', 1)""");
        await Host.RefreshAsync(Room, Soon);
        Assert.Equal(Conflict, (await DecideAsync(await OpenAsync("bob"), Rename("Axe ", "Awl")))?.DecidedBy);
        Assert.Equal(Conflict, (await DecideAsync(ann, Rename("Axe ", "Awl", id: 2)))?.DecidedBy);
        Assert.Equal(Conflict, (await DecideAsync(ann, Rename("Saw", "Awl")))?.DecidedBy);
        Assert.Null(await DecideAsync(ann, Rename("Axe ", "Awl")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_handler_that_compares_the_entity_finds_only_the_conflict_with_the_office(bool isRefreshed)
    {
        _comparesEntity = true;
        var ann = await StartWithEditAsync(isRefreshed);
        _holdsRefreshes = true;
        Assert.Null(await DecideAsync(ann, Rename("Axe ", "Awl ")));
        await RunSqlAsync("""UPDATE "Items" SET "Name" = 'Drill'""");
        Assert.NotNull((await DecideAsync(ann, Rename("Awl ", "Adze")))?.As<OutOfStock>());
    }

    [Fact]
    public async Task An_added_row_is_read_back_only_in_a_room_with_conditional_patches()
    {
        _comparesEntity = true;
        var ann = await StartAsync();
        Assert.Null(await DecideAsync(ann, new Article(2, "Axe ", 1, 1).PrepareAdd()));
        Assert.Equal(0, _readsInDecisions);

        await Company.StopAsync();
        await ann.DispatchAsync(new Article(3, "Axe ", 1, 1).PrepareAdd(), Soon);
        await ann.DispatchAsync(Rename("Axe ", "Awl", id: 3), Soon);
        ann = await StartAsync();
        Assert.Null(await DecideAsync(ann, new Article(4, "Axe ", 1, 1).PrepareAdd()));
        await Host.RefreshAsync(Room, Soon);
        Assert.Null(await DecideAsync(ann, Rename("Axe ", "Adze", id: 4)));
        Assert.Equal(["Saw", "Axe", "Awl", "Adze"], await QueryAsync<string>("""SELECT "Name" FROM "Items" ORDER BY "Id" """));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_edit_that_cannot_be_read_back_is_saved_and_the_next_one_conflicts(bool isPostgres)
    {
        if (isPostgres) Postgres = await server.CreateDatabaseAsync();
        _failsInDecisions = true;
        var ann = await StartWithEditAsync();
        Assert.Equal(Conflict, (await DecideAsync(ann, Rename("Axe ", "Awl")))?.DecidedBy);
        Assert.Equal("Axe", ann.State.Articles[1].Name);
    }

    [Fact]
    public async Task Only_the_edited_rows_are_read_also_with_joins_and_composite_keys()
    {
        await using var db = OpenUnwatched();
        await db.Database.EnsureCreatedAsync(Soon);
        await RunSqlAsync("""INSERT INTO "Items" VALUES (1, 'Saw', '1.0', 5), (2, 'Axe', '1.0', 5)""");
        await using var services = new ServiceCollection().AddSingleton(db).BuildServiceProvider();
        await using var transaction = await db.Database.BeginTransactionAsync(Soon);

        await CheckAsync(2, from a in db.Items join b in db.Items on a.Id equals b.Id select new Named<int>(a.Id, b.Name));
        await CheckAsync(2, db.Items.OrderBy(i => i.Name).Select(i => new Named<int>(i.Id, i.Name.Normalize())).Take(5));
        await CheckAsync((5, 2), db.Items.Select(i => new Named<(int, int)>(ValueTuple.Create(i.Stock, i.Id), i.Name)));
        await CheckAsync(new Named<int>(2, "Axe"), db.Items.Select(i => new Named<Named<int>>(new Named<int>(i.Id, i.Name), i.Name)));

        async Task CheckAsync<TKey>(TKey key, IQueryable<Named<TKey>> rows) => Assert.Equal(
            [new Named<TKey>(key, "Axe")],
            await new EditedRows<Warehouse, TKey, Named<TKey>>(_ => rows, "Key", NullLogger.Instance).ReadAsync([key], services, Soon));
    }

    [Fact]
    public async Task An_erasure_deletes_the_notes()
    {
        await StartWithEditAsync();
        await Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon);
        Assert.Equal(Conflict, (await DecideAsync(await StartAsync(), Rename("Axe ", "Awl")))?.DecidedBy);
    }

    private static RowPatched<int, Article> Rename(string from, string to, int id = 1)
    {
        var form = new Article(id, from, Price: 0, Stock: 0).Edit();
        form.Name = to;
        return form.PreparePatchIfUnchanged();
    }

    private async Task<AccountStore> StartWithEditAsync(bool isRefreshed = true)
    {
        var ann = await StartAsync();
        _holdsRefreshes = !isRefreshed;
        Assert.Null(await DecideAsync(ann, Rename("Saw", "Axe ")));
        if (isRefreshed) await Host.RefreshAsync(Room, Soon);
        return ann;
    }

    private async Task<AccountStore> StartAsync()
    {
        await CloseDevicesAsync();
        await DeployAsync(rooms => rooms
            .Mirror(static account => account.Articles, (Warehouse db, string room) => Query(db, room))
            .Decide(static (Proposal<RowAdded<Article>, Account> edit, Warehouse db) =>
            {
                db.Add(new StockItem { Id = edit.Action.Row.Id, Name = edit.Action.Row.Name.Trim() });
                return Task.FromResult(edit.Accept());
            })
            .Decide(async (Proposal<RowPatched<int, Article>, Account> edit, Warehouse db) =>
            {
                var item = await db.Items.SingleAsync(item => item.Id == edit.Action.Key);
                if (_comparesEntity && !item.Name.Equals(edit.Action.Expected!.Values.Single().Value))
                    return edit.Reject(new OutOfStock(0));
                db.Entry(item).CurrentValues.SetValues(edit.Action.Patch.Values.ToDictionary());
                item.Name = item.Name.Trim();
                return edit.Accept();
            }));
        return await OpenAsync("ann");
    }

    private IQueryable<Article> Query(Warehouse db, string room)
    {
        var isInDecision = db.Database.CurrentTransaction is not null;
        if (isInDecision) Interlocked.Increment(ref _readsInDecisions);
        return (isInDecision ? _failsInDecisions : _holdsRefreshes)
            ? db.Items.FromSqlRaw("SELECT * FROM missing").Select(static item => new Article(item.Id, item.Name, item.Price, item.Stock))
            : Warehouse.Articles(db, room);
    }

    private sealed record Named<TKey>(TKey Key, string Name);
}

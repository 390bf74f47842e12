using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Rooms.Tests.Duties;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tables;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Mirrors;

/// <summary>A backlog shares its refreshes, but each edit is judged by the rows that the earlier handlers have left.</summary>
public sealed class EditBacklogTests(PostgreSqlServer server) : AccountRig
{
    private const int Rows = 20;

    // A part of the SQL that filters the articles by their keys.
    private const string ByKey = ">= 0 AND";

    private readonly TaskCompletionSource _arrived = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentQueue<string> _asked = [], _commands = [];
    private readonly FakeTimeProvider _clock = new(DateTimeOffset.UtcNow);

    private int Queries => _commands.Count(static text => text.Contains("-- articles", StringComparison.Ordinal));

    private int QueriesByKey => _commands.Count(static text => text.Contains(ByKey, StringComparison.Ordinal));

    private int Refreshes => _commands.Count(static text => text.Contains("-- invoices", StringComparison.Ordinal));

    [Fact]
    public async Task Edits_of_many_rows_share_one_refresh_and_reach_other_rooms()
    {
        await StartAsync();

        await AcceptAsync(Enumerable.Range(1, Rows).Select(static id => Rename(id, " new ")));

        await WhenNamedAsync(Rows, "new");
        await WhenNotesAreReadAsync();
        Assert.Equal(1, Queries - QueriesByKey);
        Assert.InRange(QueriesByKey, 1, Rows);
        Assert.Equal("new", (await Host.ReadAsync(Other, Soon)).Articles[Rows].Name);
    }

    [Fact]
    public async Task A_room_that_closes_before_the_refresh_of_its_edit_stays_due()
    {
        await StartAsync((_, _) => Accidents.FailingQuery = "-- articles");
        await AcceptAsync([Rename(1, " a ")]);
        await WhenNotesAreReadAsync();
        await CloseDevicesAsync();

        await Host.Rooms.CloseAsync(Room);

        Assert.Contains(await Host.Parts.Rooms.FindDueAsync("", count: 2), static room => room.Name == Room);
    }

    [Fact]
    public async Task Conditional_and_repeated_edits_additions_and_removals_share_one_refresh()
    {
        await StartAsync();

        await AcceptAsync(
        [
            Rename(1, " a "), Rename(1, " b "), RenameIfUnchanged(2, " c "), RenameIfUnchanged(2, " d ", seen: " c "),
            new RowAdded<Article>(new(77, "draft", 0, 0)), new RowRemoved<int, Article>(3), new Quoted("needs no decision", default),
            Rename(4, " last "),
        ]);

        await WhenNamedAsync(4, "last");
        Assert.Equal(1, Refreshes);
    }

    [Fact]
    public async Task A_long_backlog_is_refreshed_each_second()
    {
        await StartAsync((_, _) => _clock.Advance(TimeSpan.FromSeconds(0.2)));

        await AcceptAsync(Enumerable.Range(1, Rows).Select(static id => Rename(id, " new ")));

        await WhenNamedAsync(Rows, "new");
        Assert.InRange(Refreshes, 2, 6);
    }

    [Fact]
    public async Task The_application_s_refresh_does_not_wait_for_the_backlog()
    {
        List<string> shown = [];
        await StartAsync((edit, db) =>
        {
            if (edit.Action.Key == 2) _ = Host.Rooms.List().Single(static room => room.Name == Room).RefreshAsync(Soon);
            shown.Add(HostStore.ConfirmedState.Articles[1].Name);
        });

        await AcceptAsync([Rename(1, " a "), Rename(2, "b"), Rename(3, "c"), Rename(4, "d")]);

        Assert.Equal("a", shown[^1]);
    }

    [Theory]
    [InlineData("deleted", 2)]
    [InlineData("moved", 2)]
    [InlineData("renumbered", 2)]
    [InlineData("moved by a statement", 2)]
    [InlineData("moved past the context", 1)]
    [InlineData("moved past the context", 2)]
    public async Task An_edit_of_a_row_that_an_earlier_handler_has_taken_away_does_not_reach_its_handler(string how, int id)
    {
        await StartAsync((_, db) =>
        {
            if (how == "deleted") db.Remove(db.Items.Find(id)!);
            else if (how == "moved") db.Items.Find(id)!.Stock = -1;
            else if (how == "renumbered") db.Items.Find(id)!.Price = 100;
            else if (how == "moved by a statement") db.Items.ExecuteUpdate(static set => set.SetProperty(item => item.Stock, -1));
            else MoveAllUnseen(db);
        });

        var verdicts = await SendAsync([Rename(1, "first"), Rename(id, "second")]);

        Assert.Equal("Article.Exists", (await verdicts[1])?.DecidedBy);
        Assert.Equal(["first"], _asked);
    }

    [Theory]
    [InlineData("""UPDATE "Items" SET "Stock" = -1""", false)]
    [InlineData("""UPDATE "Items" SET "Stock" = -1""", true)]
    [InlineData("""DELETE FROM "Items" """, false)]
    public async Task An_edit_of_a_row_that_a_trigger_has_taken_away_does_not_reach_its_handler(string statement, bool inPostgres)
    {
        if (inPostgres) Postgres = await server.CreateDatabaseAsync();
        await StartAsync();
        await RunAfterEachRenameAsync($"""{statement} WHERE "Id" = NEW."Id" + 1""");

        var verdicts = await SendAsync([Rename(1, "first"), Rename(2, "second")]);

        await Waiting.UntilAsync(() => verdicts[1].IsCompleted || _asked.Contains("second"));
        Assert.Equal(["first"], _asked);
        Assert.Equal("Article.Exists", (await verdicts[1])?.DecidedBy);
    }

    [Fact]
    public async Task A_row_that_a_trigger_has_brought_into_the_room_is_not_added_again()
    {
        await StartAsync();
        await RunAfterEachRenameAsync("UPDATE Items SET Id = 77 WHERE Id = 2");

        var verdicts = await SendAsync([Rename(1, "first"), new RowAdded<Article>(new(77, "draft", 0, 0))]);

        Assert.Equal("Article.IsNew", (await verdicts[1])?.DecidedBy);
    }

    [Fact]
    public async Task No_edit_outruns_a_refresh_that_waits_for_the_queries_of_other_rooms()
    {
        await StartAsync(static (_, db) => MoveAllUnseen(db));
        var ann = await OpenAsync("ann");
        await Host.RefreshAsync(cancellationToken: Soon);
        await WhenNotesAreReadAsync();
        await Waiting.UntilAsync(() => Host.Rooms.List().TrueForAll(static room => room.State == WorkState.Idle));
        var slots = Host.Parts.Mirrors!.Slots;
        for (var slot = 0; slot < Host.Parts.Options.MaxProjectionWrites; slot++) await slots.TakeAsync(Soon);
        _arrived.SetResult();

        Assert.Null(await DecideAsync(ann, Rename(1, "first")));
        await Waiting.UntilAsync(() => Scuttlegen.Tests.StoreWaits.Of(HostStore).Contains("the queries of other rooms"));
        var second = DecideAsync(ann, Rename(2, "second"));
        await Waiting.UntilAsync(() => HostStore.State.Articles[2].Name == "second");
        slots.Release();

        Assert.Equal("Article.Exists", (await second)?.DecidedBy);
        Assert.Equal(["first"], _asked);
    }

    [Fact]
    public async Task A_row_that_has_moved_unseen_is_not_removed()
    {
        await StartAsync(static (_, db) => MoveAllUnseen(db));

        var verdicts = await SendAsync([Rename(1, "first"), new RowRemoved<int, Article>(2)]);

        Assert.Equal("Article.Exists", (await verdicts[1])?.DecidedBy);
    }

    [Fact]
    public async Task A_conditional_patch_conflicts_with_a_change_during_the_backlog()
    {
        await StartAsync(static (_, db) => db.Items.Find(2)!.Name = "of the office");

        var verdicts = await SendAsync([Rename(1, "first"), RenameIfUnchanged(2, "second")]);

        Assert.Equal("Article.Name.IsUnchanged", (await verdicts[1])?.DecidedBy);
    }

    [Fact]
    public async Task A_handler_that_reads_the_state_saves_what_it_has_read_after_a_refresh()
    {
        await StartAsync(static (edit, db) =>
        {
            if (edit.Action.Key > 1) db.Add(new Sale { Room = Room, Order = edit.State.Articles[edit.Action.Key - 1].Name });
        });

        await AcceptAsync([Rename(1, " a "), Rename(2, " b "), Rename(3, "c")]);

        Assert.Equal(["a", "b"], await SalesAsync());
        Assert.Equal([" a ", " b ", " b ", "c"], _asked);
    }

    [Fact]
    public async Task An_edit_waits_for_the_refresh_if_the_reducer_of_the_next_action_may_read_the_table()
    {
        await StartAsync();

        await AcceptAsync([Rename(1, "a"), Rename(2, " b "), new Remarked("gets the whole state")]);

        await WhenNamedAsync(2, "b");
        Assert.InRange(Refreshes, 2, 3);
    }

    [Fact]
    public async Task An_unsaved_edit_of_a_normalized_row_is_reported()
    {
        await StartAsync();

        await AcceptAsync([Rename(1, " a "), Rename(1, "ignored"), Rename(2, "b")]);

        await Waiting.UntilAsync(async () =>
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            return (await Host.ListStuckAsync(Soon)).Any(static work => work.Problem.Contains("not saved", StringComparison.Ordinal));
        });
    }

    [Fact]
    public async Task A_query_that_fails_for_single_keys_only_costs_refreshes()
    {
        await StartAsync(static (_, db) => MoveAllUnseen(db));
        Accidents.FailingQuery = ByKey;

        var verdicts = await SendAsync([Rename(1, "first"), new RowRemoved<int, Article>(2)]);

        Assert.Equal("Article.Exists", (await verdicts[1])?.DecidedBy);
        Assert.Equal(Refreshes, Queries);
    }

    [Fact]
    public async Task A_failing_edit_does_not_hold_up_the_refresh()
    {
        await StartAsync(static (edit, _) => Assert.NotEqual(2, edit.Action.Key));

        await SendAsync([Rename(1, " good "), Rename(2, "bad")]);

        await WhenNamedAsync(1, "good");
        Assert.Equal([" good ", "bad"], _asked);
    }

    [Fact]
    public async Task An_edit_of_a_draft_whose_key_was_replaced_does_not_reach_its_handler()
    {
        await StartAsync();

        var verdicts = await SendAsync([Rename(1, "first"), new RowAdded<Article>(new(77, "draft", 0, 0)), Rename(77, "second")]);

        Assert.NotNull(await verdicts[2]);
        Assert.Equal(["first"], _asked);
    }

    private static RowPatched<int, Article> Rename(int id, string name) => new(id, Patch<Article>.Empty.With(nameof(Article.Name), name));

    private static RowPatched<int, Article> RenameIfUnchanged(int id, string name, string seen = "Saw")
    {
        var form = new Article(id, seen, 0, 0).Edit();
        form.Name = name;
        return form.PreparePatchIfUnchanged();
    }

    private static void MoveAllUnseen(Warehouse db)
    {
        using var command = db.Database.GetDbConnection().CreateCommand();
        command.CommandText = "UPDATE Items SET Stock = -1";
        command.ExecuteNonQuery();
    }

    /// <summary>Creates a trigger that the model does not declare.</summary>
    private Task RunAfterEachRenameAsync(string statement)
    {
        const string Trigger = """CREATE TRIGGER renamed AFTER UPDATE OF "Name" ON "Items" FOR EACH ROW""";
        if (Postgres is null) return RunSqlAsync($"{Trigger} BEGIN {statement}; END");

        return RunSqlAsync($"""
            CREATE FUNCTION renamed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {statement}; RETURN NEW; END $$;
            {Trigger} EXECUTE FUNCTION renamed()
            """);
    }

    private Task WhenNotesAreReadAsync() =>
        Waiting.UntilAsync(async () => await QueryAsync<int>("SELECT count(*) FROM MirrorNote") is [0]);

    private Task WhenNamedAsync(int id, string name) => Waiting.UntilAsync(() => HostStore.ConfirmedState.Articles[id].Name == name);

    private async Task AcceptAsync(IEnumerable<IGossipAction> edits) => Assert.All(await Task.WhenAll(await SendAsync(edits)), Assert.Null);

    private async Task<List<Task<UnappliedCause?>>> SendAsync(IEnumerable<IGossipAction> edits)
    {
        var ann = await OpenAsync("ann");
        await Host.RefreshAsync(Room, Soon);
        _commands.Clear();
        var verdicts = edits.Select(edit => DecideAsync(ann, edit)).ToList();
        var last = new Quoted("sent", default);
        ann.Dispatch(last);
        await Waiting.UntilAsync(() => HostStore.State.Quotes.Contains(last));
        _arrived.SetResult();
        return verdicts;
    }

    private async Task StartAsync(Action<Proposal<RowPatched<int, Article>, Account>, Warehouse>? renaming = null)
    {
        // The clock stands still, so no timer causes a refresh.
        Time = _clock;
        await DeployAsync(rooms => rooms
            .Mirror(static account => account.Articles, (Warehouse db, string room) => Articles(db, room))
            .Mirror(static account => account.Invoices, (Warehouse db, string room) => Invoices(db, room), static (Sale sale) => sale.Room)
            .Decide(static (Proposal<RowAdded<Article>, Account> edit, Warehouse db) =>
            {
                db.Add(new StockItem());
                return Task.FromResult(edit.Accept());
            })
            .Decide(static (Proposal<RowRemoved<int, Article>, Account> edit, Warehouse db) =>
            {
                db.Remove(new StockItem { Id = edit.Action.Key });
                return Task.FromResult(edit.Accept());
            })
            .Decide(async (Proposal<RowPatched<int, Article>, Account> edit, Warehouse db) =>
            {
                await _arrived.Task.WaitAsync(edit.CancellationToken);
                var name = (string)edit.Action.Patch.Values.Single().Value!;
                _asked.Enqueue(name);
                if (name != "ignored") (await db.Items.SingleAsync(item => item.Id == edit.Action.Key)).Name = name.Trim();
                renaming?.Invoke(edit, db);
                return edit.Accept();
            })
            .Services.ConfigureDbContext<Warehouse>(
                options => options.LogTo(_commands.Enqueue, [RelationalEventId.CommandExecuted]), ServiceLifetime.Singleton));
        await using (var db = OpenUnwatched())
        {
            db.AddRange(Enumerable.Range(2, Rows - 1).Select(static id => new StockItem { Id = id }));
            await db.SaveChangesAsync(Soon);
        }

        await Host.RefreshAsync(cancellationToken: Soon);

        static IQueryable<Article> Articles(Warehouse db, string room) => db.Items.TagWith(room == Room ? "articles" : room)
            .Where(static item => item.Stock >= 0).Select(static item => new Article(item.Id + (int)item.Price, item.Name, 0, item.Stock));

        static IQueryable<Invoice> Invoices(Warehouse db, string room) =>
            Warehouse.Invoices(db, room).TagWith(room == Room ? "invoices" : room);
    }
}

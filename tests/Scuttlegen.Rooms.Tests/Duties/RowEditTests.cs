using Microsoft.EntityFrameworkCore;
using Scuttlegen.Tables;
using Scuttlegen.Undo;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>Edits of mirrored rows that have changed or gone before the edits arrive.</summary>
public sealed class RowEditTests : AccountRig
{
    private static readonly Spare Draft = new(Id: -1, Stock: 0);

    [Fact]
    public async Task An_edit_of_a_draft_reaches_its_handler_after_the_database_has_replaced_the_key()
    {
        await DeployAsync(DecideSpares);
        var ann = await OpenAsync("ann");
        Assert.Null(await DecideAsync(ann, Draft.PrepareAdd()));
        await Host.RefreshAsync(Room, Soon);
        Assert.Equal([1, 2], (await Host.ReadAsync(Room, Soon)).Spares.Select(static spare => spare.Id));

        Assert.Null(await DecideAsync(ann, Draft.PreparePatch(Draft with { Stock = 5 })));
        Assert.Equal([10, 5], await QueryAsync<int>("""SELECT "Stock" FROM "Items" ORDER BY "Id" """));
    }

    [Fact]
    public async Task An_edit_of_a_missing_row_gets_the_reason_of_its_handler_and_is_still_validated()
    {
        await DeployAsync(DecideSpares);
        var ann = await OpenAsync("ann");
        Assert.Equal(new OutOfStock(0), (await DecideAsync(ann, Draft.PreparePatch(Draft with { Stock = 5 })))?.As<OutOfStock>());
        Assert.Equal(new OutOfStock(0), (await DecideAsync(ann, Draft.PrepareRemove()))?.As<OutOfStock>());
        var tooMany = await DecideAsync(ann, Draft.PreparePatch(Draft with { Stock = 100 }));
        Assert.Equal(new BrokenRule("Spare", "Stock", "Range"), tooMany?.As<BrokenRule>());
        var form = Draft.Edit();
        form.Stock = 5;
        Assert.Equal("Spare.Exists", (await DecideAsync(ann, form.PreparePatchIfUnchanged()))?.DecidedBy);

        var other = new Article(7, "Axe", Price: 1, Stock: 1);
        Assert.Equal("Article.Exists", (await DecideAsync(ann, other.PreparePatch(other with { Stock = 2 })))?.DecidedBy);
    }

    [Theory]
    [InlineData(4, 0, "Article.Stock.IsUnchanged", 4)]
    [InlineData(3, 0, null, 3)]
    [InlineData(10, 2, null, 3)]
    public async Task A_conditional_save_is_rejected_only_if_its_member_has_another_value(int stock, int price, string? rule, int result)
    {
        await DeployAsync(DecideArticles);
        var ann = await OpenAsync("ann");
        var form = ann.State.Articles[1].Edit();
        form.Stock = 3;
        await RunSqlAsync(FormattableString.Invariant($"""UPDATE "Items" SET "Stock" = {stock}, "Price" = {price}"""));
        await Host.RefreshAsync(Room, Soon);

        Assert.Equal(rule, (await DecideAsync(ann, form.PreparePatchIfUnchanged()))?.DecidedBy);
        Assert.Equal([result], await QueryAsync<int>("""SELECT "Stock" FROM "Items" """));
    }

    [Fact]
    public async Task A_form_that_has_followed_a_conflicting_change_keeps_its_value_until_the_user_overwrites()
    {
        await DeployAsync(DecideArticles);
        var ann = await OpenAsync("ann");
        var form = ann.State.Articles[1].Edit();
        form.Stock = 3;
        Assert.Null(await DecideAsync(ann, ann.State.Articles[1].PreparePatch(ann.State.Articles[1] with { Stock = 4, Name = "Axe" })));
        form.Follow(ann.State.Articles[1]);
        form.Name = "Big axe";
        form.Stock = 2;

        Assert.Equal(new BrokenRule("Article", "Stock", "IsUnchanged"), ann.SaveIfUnchanged(form)?.As<BrokenRule>());
        Assert.Null(ann.Save(form));
        form.Stock = 1;
        Assert.Null(await ann.SaveIfUnchangedAsync(form, Soon));
        await ann.Sync.WhenUpToDateAsync(Soon);
        Assert.Equal(["Big axe 1"], await QueryAsync<string>("""SELECT "Name" || ' ' || "Stock" FROM "Items" """));
    }

    [Fact]
    public async Task Undo_reverts_a_conditional_patch_and_skips_edits_of_missing_rows()
    {
        await DeployAsync(DecideArticles);
        var ann = await OpenAsync("ann");
        var undo = new UndoStack<Account>(ann);
        var form = ann.State.Articles[1].Edit();
        form.Stock = 3;
        undo.Dispatch(form.PreparePatchIfUnchanged());
        undo.Dispatch(Draft.PrepareRemove());
        undo.Dispatch(Draft.PreparePatch(Draft with { Stock = 5 }));
        await ann.Sync.WhenUpToDateAsync(Soon);

        for (var step = 0; step < 3; step++) undo.Undo();
        await ann.Sync.WhenUpToDateAsync(Soon);
        Assert.Equal((10, 0), (ann.State.Articles[1].Stock, ann.State.Spares.Count));
    }

    private static void DecideArticles(RoomsBuilder<Account> rooms) => rooms
        .Mirror(static account => account.Articles, static (Warehouse db, string room) => Warehouse.Articles(db, room))
        .Decide(static async (Proposal<RowPatched<int, Article>, Account> edit, Warehouse db) =>
        {
            db.Entry(await db.Items.SingleAsync()).CurrentValues.SetValues(edit.Action.Patch.Values.ToDictionary());
            return edit.Accept();
        });

    /// <summary>An item that a device has added has the key of its draft as its name.</summary>
    private static void DecideSpares(RoomsBuilder<Account> rooms) => rooms
        .Mirror(static account => account.Spares, static (Warehouse db, string _) => db.Items.Select(i => new Spare(i.Id, i.Stock)))
        .Decide(static (Proposal<RowAdded<Spare>, Account> edit, Warehouse db) =>
        {
            db.Add(new StockItem { Name = NameOf(edit.Action.Row.Id), Stock = edit.Action.Row.Stock });
            return Task.FromResult(edit.Accept());
        })
        .Decide(static (Proposal<RowRemoved<int, Spare>, Account> edit, Warehouse _) => Task.FromResult(edit.Reject(new OutOfStock(0))))
        .Decide(static async (Proposal<RowPatched<int, Spare>, Account> edit, Warehouse db) =>
        {
            var name = NameOf(edit.Action.Key);
            if (await db.Items.SingleOrDefaultAsync(item => item.Name == name) is not { } found) return edit.Reject(new OutOfStock(0));
            db.Entry(found).CurrentValues.SetValues(edit.Action.Patch.Values.ToDictionary());
            return edit.Accept();
        });

    private static string NameOf(int draft) => FormattableString.Invariant($"draft {draft}");
}

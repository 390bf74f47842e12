using System.Collections.Specialized;
using Scuttlegen.Undo;
using static Scuttlegen.Tables.Tests.Samples;

namespace Scuttlegen.Tables.Tests;

/// <summary>Generated edits in one store, with undo, forms and lists.</summary>
public sealed class EditTests : IAsyncLifetime
{
    private static readonly Product Saw = new(1, "Saw", Price: 10, Code: "s");

    private ShopStore _store = null!;

    private Product Stored => _store.State.Products[1];

    public async ValueTask InitializeAsync()
    {
        _store = await ShopStore.OpenAsync(null, Cancel);
        _store.Dispatch(Saw.PrepareAdd(), new Product(2, "Axe", Price: 20).PrepareAdd());
    }

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    [Fact]
    public void A_refusal_names_its_rule_and_changes_nothing()
    {
        var gone = new Product(9, "Gone");
        Refuses("Product.IsNew", Saw.PrepareAdd());
        Refuses("Product.Exists", gone.PreparePatch(gone with { Name = "Back" }));
        Refuses("Product.Exists", gone.PrepareRemove());
        Refuses("Product.IsApproved.Editable", (gone with { IsApproved = true }).PrepareAdd());
        Refuses("Product.Name.Required", (gone with { Name = " " }).PrepareAdd());
        Refuses("Product.Name.StringLength", Saw.PreparePatch(Saw with { Name = "Chain saw" }));
        Refuses("Product.ByCode.IsUnique", (gone with { Code = "s" }).PrepareAdd());
        Refuses("Product.ByCode.IsUnique", (gone with { Id = 0, Code = "s" }).PrepareAdd());
        Refuses("Product.Price.Range", gone.PrepareAdd(), gone.PreparePatch(gone with { Price = -0.4m }));
        Assert.True(_store.CanDispatch(gone.PrepareAdd()));
    }

    [Fact]
    public void The_rules_also_hold_for_actions_of_the_application()
    {
        Refuses("Product.Price.Range", new Discounted(0, 15));
        Refuses("Product.ByCode.IsUnique", new Corrected([1, 2], Patch<Product>.Empty.With("Code", "same")));
        Refuses("Product.Name.Required", new Imported([new(5, "")]));

        _store.Dispatch(new Imported([Saw with { Code = "a" }, new(2, "Axe", Code: "s")]));
        _store.Dispatch(new Corrected([1, 2], Patch<Product>.Empty.With("Group", 4)));
        Assert.Equal(["s", "a"], _store.State.Products.ByGroup(4).Select(static row => row.Code));
    }

    [Fact]
    public void A_patch_holds_only_editable_members()
    {
        Assert.Throws<ArgumentException>(() => Saw.PreparePatch(Saw with { Id = 3 }));
        Assert.Throws<ArgumentException>(() => Saw.PreparePatch(Saw with { IsApproved = true }));
        Assert.Throws<ArgumentException>(() => Patch<Product>.Empty.With("Price", 1));
        Assert.Equal(["Day"], Patch<Page>.EditableMembers);
        Assert.True(Patch<Product>.Between(Saw with { Tags = ["a"] }, Saw with { Tags = ["a"] }).IsEmpty);
    }

    [Fact]
    public void Undoing_a_patch_keeps_what_others_have_changed_since()
    {
        var undo = new UndoStack<Shop>(_store);
        undo.Dispatch(Saw.PreparePatch(Saw with { Name = "Mine", Price = 11, Code = null }));
        _store.Dispatch(Saw.PreparePatch(Saw with { Name = "Theirs", Group = 2 }));
        Assert.Null(undo.Undo());
        Assert.Equal(Saw with { Name = "Theirs", Group = 2 }, Stored);
        Assert.Null(undo.Redo());
        Assert.Equal(new Product(1, "Theirs", 2, 11), Stored);
    }

    [Fact]
    public void Undo_brings_a_row_back_and_removes_an_added_one_unless_others_have_changed_it()
    {
        var undo = new UndoStack<Shop>(_store);
        var shared = new Product(4, "Shared");
        undo.Dispatch([Saw.PrepareRemove(), new Product(3, "Own").PrepareAdd(), shared.PrepareAdd()]);
        _store.Dispatch(shared.PreparePatch(shared with { Group = 1 }));
        Assert.Null(undo.Undo());
        Assert.Equal([1, 2, 4], _store.State.Products.Keys);
        Assert.Equal(Saw, Stored);
    }

    [Fact]
    public void A_form_takes_over_the_members_that_its_user_has_not_changed()
    {
        var form = Saw.Edit();
        form.Name = "Mine";
        form.Group = 5;
        form.Group = 0;
        var raised = new List<string?>();
        form.PropertyChanged += (_, changed) => raised.Add(changed.PropertyName);
        _store.Dispatch(Saw.PreparePatch(Saw with { Name = "Theirs", Group = 2 }));
        Assert.Equal(Saw with { Name = "Mine", Group = 2 }, form.Follow(Stored).Follow(null).ToRow());
        Assert.Equal("{ Name = Mine }", form.ToPatch().ToString());

        _store.Dispatch(form.PreparePatch());
        Assert.False(form.Follow(Stored).IsModified);
        Assert.Equal(["Group", "IsModified"], raised);

        form.Name = "Unsaved";
        Assert.Equal("Axe", form.Follow(_store.State.Products[2]).ToRow().Name);
    }

    [Fact]
    public async Task The_events_of_a_bound_list_lead_to_each_range()
    {
        var random = new Random(1);
        var table = Products(600);
        var skip = 0;
        await using var idle = await ShopStore.OpenAsync(null, Cancel);
        using var rows = idle.BindRows(_ => table.ByGroupBetween(1, 3).Reverse().Skip(skip).Take(280));
        var copy = rows.ToList();
        var events = new List<NotifyCollectionChangedAction>();
        ((INotifyCollectionChanged)rows).CollectionChanged += (_, change) =>
        {
            events.Add(change.Action);
            if (change.Action == NotifyCollectionChangedAction.Reset) copy = [.. rows];
            if (change.OldItems is not null) copy.RemoveAt(change.OldStartingIndex);
            if (change.NewItems is [Product added]) copy.Insert(change.NewStartingIndex, added);
        };

        table = table.Set(rows[7] with { Name = "new" }).Remove(table.ByGroup(0)[0].Id);
        rows.Refresh();
        Assert.Equal([NotifyCollectionChangedAction.Replace], events);
        for (var round = 1; round < 300; round++)
        {
            for (var left = round % 100 == 0 ? 600 : random.Next(9); left > 0; left--)
                table = random.Next(9) == 0 ? table.Remove(random.Next(700)) : table.Set(NewProduct(random, random.Next(700)));
            if (random.Next(9) == 0) skip = random.Next(200);
            rows.Refresh();
            Assert.Equal(table.ByGroupBetween(1, 3).Reverse().Skip(skip).Take(280).Select(Show), copy.Select(Show));
        }

        Assert.Equal(2, events.Count(static action => action == NotifyCollectionChangedAction.Reset));
        Assert.Contains(NotifyCollectionChangedAction.Move, events);
    }

    [Fact]
    public async Task A_bound_list_follows_the_store()
    {
        using var rows = _store.BindRows(static shop => shop.Products.Rows);
        _store.Dispatch(Saw.PrepareRemove());
        await Scuttlegen.Tests.Eventually.Holds(() => rows.Count == 1);
    }

    private void Refuses(string rule, params IGossipAction[] actions)
    {
        var before = _store.State;
        Assert.False(_store.CanDispatch(actions, out var cause));
        Assert.Equal(rule, cause.DecidedBy);
        Assert.Equal(cause, Assert.Throws<ActionRefusedException>(() => _store.Dispatch(actions)).Cause);
        _store.DispatchUnchecked(actions);
        Assert.Same(before, _store.State);
    }
}

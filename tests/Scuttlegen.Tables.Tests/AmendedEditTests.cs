using Scuttlegen.Undo;
using static Scuttlegen.Tables.Tests.Samples;

namespace Scuttlegen.Tables.Tests;

/// <summary>Forms and undo in a store whose reducers change the rows of generated edits.</summary>
public sealed class AmendedEditTests
{
    private static readonly Product Saw = new(1, " Saw ");

    [Fact]
    public async Task Undo_reverses_what_the_reducers_have_stored()
    {
        await using var store = await TidyStore.OpenAsync(null, Cancel);
        var undo = new UndoStack<Tidy>(store);
        undo.Dispatch(Saw.PrepareAdd());
        undo.Dispatch(Saw.PreparePatch(Saw with { Name = " Axe " }));

        Assert.Null(undo.Undo());
        Assert.Equal("Saw", store.State.Tools[1].Name);
        Assert.Null(undo.Undo());
        Assert.Empty(store.State.Tools);
    }

    [Fact]
    public async Task A_form_keeps_refused_changes_and_sends_saved_ones_only_once()
    {
        await using var store = await TidyStore.OpenAsync(null, Cancel);
        store.Dispatch(Saw.PrepareAdd(), new Product(2, "Axe", Code: "a").PrepareAdd());
        var form = store.State.Tools[1].Edit();
        (form.Name, form.Code) = (" Mine ", "a");
        Assert.Equal("Product.ByCode.IsUnique", store.Save(form)?.DecidedBy);

        form.Code = "s";
        Assert.Null(store.Save(form));
        Assert.Equal("Mine", store.State.Tools[1].Name);
        store.Dispatch(Saw.PreparePatch(Saw with { Name = "Theirs" }));
        form.Price = 5;
        Assert.Null(store.Save(form.Follow(store.State.Tools[1])));
        Assert.Equal(Saw with { Name = "Theirs", Code = "s", Price = 5 }, store.State.Tools[1]);
    }
}

public sealed record Tidy([EditedBy(AccessRole.Writer)] Table<int, Product> Tools);

[GossipStore(typeof(Tidy))]
public sealed partial class TidyStore
{
    [Reducer]
    public static Tidy Apply(Tidy state, RowAdded<Product> action) => Trim(state, action.Row.Id);

    [Reducer]
    public static Tidy Apply(Tidy state, RowPatched<int, Product> action) => Trim(state, action.Key);

    private static Tidy Trim(Tidy state, int id) => new(state.Tools.Update(id, static row => row with { Name = row.Name.Trim() }));
}

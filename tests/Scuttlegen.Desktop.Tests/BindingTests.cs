using Avalonia;
using Avalonia.Controls;
using Avalonia.Controls.Primitives;
using Avalonia.Data;
using Avalonia.Headless;
using Avalonia.Headless.XUnit;
using Avalonia.Threading;
using Scuttlegen.Desktop.Tests;
using Scuttlegen.Tests;

[assembly: AvaloniaTestApplication(typeof(TestApplication))]

namespace Scuttlegen.Desktop.Tests;

/// <summary>Values of a store in the window of a desktop application.</summary>
public sealed class BindingTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Lets the window work until a condition holds.</summary>
    private static async Task ShowsAsync(Func<bool> condition)
    {
        while (!condition())
        {
            Cancel.ThrowIfCancellationRequested();
            await Dispatcher.UIThread.InvokeAsync(static () => { }, DispatcherPriority.Background);
        }
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_window_shows_the_newest_value_whoever_changes_it()
    {
        await using var store = await BoardStore.OpenAsync(null, Cancel);
        using var count = store.Bind(static board => board.Cards.Count);
        var threads = new HashSet<int>();
        count.PropertyChanged += (_, _) => threads.Add(Environment.CurrentManagedThreadId);
        var text = new TextBlock { DataContext = count, [!TextBlock.TextProperty] = new Binding("Value") };
        var window = new Window { Content = text };
        window.Show();
        Assert.Equal("0", text.Text);

        // As an update of another peer, the change comes from another thread.
        await Task.Run(() => store.Dispatch(new CardAdded("milk")), Cancel);
        await ShowsAsync(() => text.Text == "1");
        Assert.Equal([Environment.CurrentManagedThreadId], threads);

        count.Dispose();
        store.Dispatch(new CardAdded("bread"));
        using var later = store.Bind(static board => board.Cards.Count);
        Assert.Equal((1, 2), (count.Value, later.Value));
        window.Close();
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_row_stays_selected_while_it_is_edited_and_moved()
    {
        await using var store = await ShopStore.OpenAsync(null, Cancel);
        foreach (var id in new[] { 1, 2, 3 }) store.Dispatch(new Product(id, $"product {id}", []).PrepareAdd());
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        var list = new ListBox
        {
            DataContext = rows,
            ItemsSource = rows,
            [!SelectingItemsControl.SelectedItemProperty] = new Binding("Selected"),
        };
        var window = new Window { Content = list };
        window.Show();
        list.SelectedIndex = 1;
        Assert.Equal(2, rows.Selected?.Id);

        await ChangeAsync(static row => row.PreparePatch(row with { Prices = [11] }), selected: 1);
        await ChangeAsync(static row => row.PreparePatch(row with { Name = "a" }), selected: 0);
        await ChangeAsync(static row => row.PrepareRemove(), selected: -1);
        window.Close();

        async Task ChangeAsync(Func<Product, IGossipAction> change, int selected)
        {
            store.Dispatch([change(store.State.Products[2])]);
            await ShowsAsync(() => rows.SequenceEqual(store.State.Products.ByName()));
            Assert.Equal((selected, store.State.Products.Find(2)), (list.SelectedIndex, rows.Selected));
            Assert.Same(rows.Selected, list.SelectedItem);
        }
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_row_can_be_selected_right_after_it_was_dispatched()
    {
        await using var store = await ShopStore.OpenAsync(null, Cancel);
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        var list = new ListBox
        {
            DataContext = rows,
            ItemsSource = rows,
            [!SelectingItemsControl.SelectedItemProperty] = new Binding("Selected"),
        };
        var added = new Product(2, "nut", []);
        store.Dispatch(new Product(1, "bolt", []).PrepareAdd(), added.PrepareAdd());

        rows.Selected = added with { Name = "an older version" };
        Assert.Equal((1, "nut"), (list.SelectedIndex, rows.Selected.Name));

        rows.Selected = added with { Id = 3 };
        Assert.Equal((-1, null), (list.SelectedIndex, rows.Selected));
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_bound_form_follows_its_row_and_keeps_unsaved_text_while_the_row_is_missing()
    {
        await using var store = await ShopStore.OpenAsync(null, Cancel);
        using var form = store.BindForm(static shop => shop.Products, 1, static product => product.Edit());
        var box = new TextBox { DataContext = form, [!TextBox.TextProperty] = new Binding("Value.Name") };
        var bolt = new Product(1, "bolt", []);
        Assert.Null(form.Value);

        await Task.Run(() => store.Dispatch(bolt.PrepareAdd()), Cancel);
        await ShowsAsync(() => box.Text == "bolt");
        box.SetCurrentValue(TextBox.TextProperty, "screw");
        store.Dispatch(bolt.PreparePatch(new(1, "nut", [7])));
        await ShowsAsync(() => form.Value!.Prices is [7]);
        Assert.Equal("screw", box.Text);

        store.Dispatch(bolt.PrepareRemove());
        await ShowsAsync(() => form.Value is null);
        store.Dispatch(bolt.PrepareAdd());
        await ShowsAsync(() => form.Value is not null);
        Assert.Null(await store.SaveAsync(form.Value!, Cancel));
        Assert.Equal(("screw", "screw"), (box.Text, store.State.Products[1].Name));
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task The_form_of_a_list_edits_the_selected_row_and_keeps_unsaved_text_while_that_row_changes()
    {
        await using var store = await ShopStore.OpenAsync(null, Cancel);
        var (bolt, nut) = (new Product(1, "bolt", []), new Product(2, "nut", []));
        store.Dispatch(bolt.PrepareAdd(), nut.PrepareAdd());
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        using var form = rows.BindForm(static product => product.Edit());
        Assert.Null(form.Value);

        rows.Selected = bolt;
        var first = form.Value!;
        rows.Selected = nut;
        form.Value!.Name = "washer";
        store.Dispatch(nut.PreparePatch(nut with { Prices = [7] }));
        await ShowsAsync(() => form.Value.Prices is [7]);
        Assert.Null(await store.SaveAsync(form.Value, Cancel));

        Assert.Equal(["bolt", "washer"], store.State.Products.Select(static product => product.Name));
        Assert.Equal(1, first.Id);
    }
}

/// <summary>An application without a screen.</summary>
public sealed class TestApplication : Application
{
    public override void Initialize() => Styles.Add(new Avalonia.Themes.Simple.SimpleTheme());

    public static AppBuilder BuildAvaloniaApp() =>
        AppBuilder.Configure<TestApplication>().UseHeadless(new AvaloniaHeadlessPlatformOptions());
}

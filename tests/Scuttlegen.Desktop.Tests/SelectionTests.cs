using System.Collections.ObjectModel;
using System.Collections.Specialized;
using System.ComponentModel;
using Avalonia.Controls;
using Avalonia.Controls.Primitives;
using Avalonia.Data;
using Avalonia.Headless.XUnit;
using Scuttlegen.Tables;

namespace Scuttlegen.Desktop.Tests;

/// <summary>Controls change their selection by themselves when a list changes. That must not change what a form saves.</summary>
public sealed class SelectionTests
{
    [AvaloniaTheory(Timeout = 60_000)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_control_that_always_has_a_selection_stays_on_the_row_that_is_being_edited(bool isTabs)
    {
        await using var store = await OpenAsync();
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        using var form = rows.BindForm(static product => product.Edit());
        SelectingItemsControl control = isTabs ? new TabControl() : new ListBox { SelectionMode = SelectionMode.AlwaysSelected };
        (control.DataContext, control.ItemsSource) = (rows, rows);
        control[!SelectingItemsControl.SelectedItemProperty] = new Binding("Selected");
        control.SelectedIndex = 1;
        var draft = form.Value!;
        draft.Name = "draft";

        foreach (var _ in ChangeSecondProduct(store, rows, moves: true))
        {
            Assert.Same(draft, form.Value);
            Assert.Equal(store.State.Products[2], control.SelectedItem);
        }

        store.Dispatch(store.State.Products[2].PrepareRemove());
        rows.Refresh();
        Assert.Same(control.SelectedItem, rows.Selected);
        Assert.Equal(rows[0].Id, form.Value?.Id);
    }

    [AvaloniaTheory(Timeout = 60_000)]
    [InlineData(nameof(Order.Spare), nameof(Product.Id))]
    [InlineData(nameof(Order.Product), nameof(Product.Id))]
    [InlineData(nameof(Order.Label), nameof(Product.Name))]
    public async Task A_combo_box_keeps_the_value_of_a_form_while_the_row_behind_it_changes(string member, string lookedUp)
    {
        await using var store = await OpenAsync();
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        var order = new Order(1, Product: 2, Spare: 2, Label: "product 2");
        var form = order.Edit();
        var box = new ComboBox
        {
            DataContext = form,
            ItemsSource = rows,
            SelectedValueBinding = new Binding(lookedUp),
            [!SelectingItemsControl.SelectedValueProperty] = new Binding(member),
        };

        foreach (var change in ChangeSecondProduct(store, rows, moves: lookedUp == nameof(Product.Id)))
        {
            Assert.Equal((change, false, order), (change, form.IsModified, form.ToRow()));

            // In these two cases the box becomes empty without writing to the form, so the form cannot make it select the row again.
            if (member != nameof(Order.Product) && change != "replaced in a reset") Assert.Equal(store.State.Products[2], box.SelectedItem);
        }

        // The user can still clear it.
        box.SelectedItem = store.State.Products[2];
        box.SelectedIndex = -1;
        Assert.Equal(member != nameof(Order.Product), form.IsModified);
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_form_keeps_a_value_that_two_controls_clear_in_one_change()
    {
        await using var store = await OpenAsync();
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        var form = new Order(1, Product: 2, Spare: 2, Label: null).Edit();
        ComboBox[] boxes = [ChooseSpare(form, rows), ChooseSpare(form, rows)];

        foreach (var change in ChangeSecondProduct(store, rows, moves: true))
            Assert.Equal((change, 2, false), (change, form.Spare, form.IsModified));
        GC.KeepAlive(boxes);
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_form_keeps_its_value_if_a_handler_passes_the_change_on_to_the_list_of_a_combo_box()
    {
        await using var store = await OpenAsync();
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        var copy = new ObservableCollection<Product>(rows);
        ((INotifyCollectionChanged)rows).CollectionChanged += (_, change) => copy[change.NewStartingIndex] = rows[change.NewStartingIndex];
        var form = new Order(1, Product: 2, Spare: 2, Label: null).Edit();
        var box = ChooseSpare(form, copy);

        var change = ChangeSecondProduct(store, rows, moves: false).First();

        Assert.Equal((change, 2, false, rows[1]), (change, form.Spare, form.IsModified, box.SelectedItem));
    }

    [AvaloniaTheory(Timeout = 60_000)]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task A_handler_can_clear_a_value_that_the_list_has(bool handlesProperties, bool hasBox)
    {
        await using var store = await OpenAsync();
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        rows.KeepsFormValues = handlesProperties;
        var form = new Order(1, Product: 2, Spare: 2, Label: null).Edit();
        var box = hasBox ? ChooseSpare(form, rows) : null;
        if (handlesProperties) ((INotifyPropertyChanged)rows).PropertyChanged += (_, _) => Clear();
        else ((INotifyCollectionChanged)rows).CollectionChanged += (_, _) => Clear();

        foreach (var change in ChangeSecondProduct(store, rows, moves: true))
        {
            Assert.Equal((change, null, true, null), (change, form.Spare, form.IsModified, box?.SelectedItem));
            form.Reset();
        }

        // The box may have handled the change first. The handler must still find the value in the form.
        void Clear()
        {
            if (form.Spare == 2) form.Spare = null;
        }
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_handler_can_select_an_added_row_and_clear_a_value_that_the_list_lacks()
    {
        await using var store = await OpenAsync();
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        var form = new Order(1, Product: 2, Spare: 99, Label: null).Edit();
        rows.Selected = rows[0];
        ((INotifyCollectionChanged)rows).CollectionChanged += (_, change) =>
        {
            if (change.Action == NotifyCollectionChangedAction.Add) rows.Selected = (Product?)change.NewItems![0];
            else form.Spare = null;
        };

        store.Dispatch(new Product(4, "nut", []).PrepareAdd(), rows[1].PreparePatch(rows[1] with { Prices = [7] }));
        rows.Refresh();
        Assert.Equal((4, null), (rows.Selected.Id, form.Spare));
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task Unsaved_changes_come_back_with_their_row()
    {
        await using var store = await OpenAsync();
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        using var form = rows.BindForm(static product => product.Edit());
        rows.Selected = rows[0];
        form.Value!.Name = "draft";
        rows.Selected = rows[1];
        var untouched = form.Value;
        store.Dispatch(rows[0].PreparePatch(rows[0] with { Prices = [7] }));
        rows.Refresh();

        rows.Selected = rows[0];
        Assert.Equal(("draft", 7), (form.Value.Name, form.Value.Prices.Single()));
        rows.Selected = rows[1];
        Assert.NotSame(untouched, form.Value);
    }

    private static ComboBox ChooseSpare(Order.FormModel form, IEnumerable<Product> products) => new()
    {
        DataContext = form,
        ItemsSource = products,
        SelectedValueBinding = new Binding(nameof(Product.Id)),
        [!SelectingItemsControl.SelectedValueProperty] = new Binding(nameof(Order.Spare)),
    };

    private static async Task<ShopStore> OpenAsync()
    {
        var store = await ShopStore.OpenAsync(null, TestContext.Current.CancellationToken);
        foreach (var id in Enumerable.Range(1, 3)) store.Dispatch(new Product(id, $"product {id}", []).PrepareAdd());
        return store;
    }

    /// <summary>Makes one change for each step of the enumeration, and names it.</summary>
    private static IEnumerable<string> ChangeSecondProduct(ShopStore store, BoundRows<Product> rows, bool moves)
    {
        yield return Change("replaced", static row => row with { Prices = [1] });
        if (moves) yield return Change("moved", static row => row with { Name = "z" });
        AddMany(first: 100);
        yield return Change("reset", static row => row);
        AddMany(first: 400);
        yield return Change("replaced in a reset", static row => row with { Prices = [2] });

        void AddMany(int first)
        {
            foreach (var id in Enumerable.Range(first, 300)) store.Dispatch(new Product(id, $"{id}", []).PrepareAdd());
        }

        string Change(string name, Func<Product, Product> change)
        {
            store.Dispatch(store.State.Products[2].PreparePatch(change(store.State.Products[2])));
            rows.Refresh();
            return name;
        }
    }
}

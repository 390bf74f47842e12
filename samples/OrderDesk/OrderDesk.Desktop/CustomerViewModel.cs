using System.Collections.Immutable;
using CommunityToolkit.Mvvm.ComponentModel;
using CommunityToolkit.Mvvm.Input;
using Scuttlegen;
using Scuttlegen.Sync;
using Scuttlegen.Tables;

namespace OrderDesk.Desktop;

/// <summary>One customer's orders, basket and details. The commands wait for the device's storage, never for the network.</summary>
public sealed partial class CustomerViewModel : ObservableObject, IDisposable
{
    private readonly CustomerStore _store;

    public CustomerViewModel(CustomerStore store, string id, CatalogueViewModel catalogue)
    {
        (_store, Catalogue, Status) = (store, catalogue, store.Sync.Bind());
        var newestFirst = new TableView<Order>((one, other) => (other.Number ?? int.MaxValue).CompareTo(one.Number ?? int.MaxValue));
        Orders = store.BindRows(customer => newestFirst.RowsOf(customer.Orders));
        Orders.Selected = Orders.FirstOrDefault();
        Form = store.BindForm(customer => customer.Details, id, details => details.Edit());
    }

    public CatalogueViewModel Catalogue { get; }

    public BoundRows<Order> Orders { get; }

    public BoundValue<SyncStatus> Status { get; }

    public BoundValue<Details.FormModel?> Form { get; }

    [ObservableProperty] public partial ImmutableList<Line> Basket { get; private set; } = [];

    [ObservableProperty] public partial decimal? Quantity { get; set; } = 1;

    [ObservableProperty] public partial int Tab { get; set; }

    /// <summary>Why this device has refused the last order or edit. The office's rejections are in <see cref="Status"/>.</summary>
    [ObservableProperty] public partial UnappliedCause? Refusal { get; private set; }

    public void Dispose()
    {
        Orders.Dispose();
        Status.Dispose();
        Form.Dispose();
    }

    partial void OnTabChanged(int value) => Refusal = null;

    [RelayCommand]
    private static Task DismissAsync(RejectedUpdate rejected) => rejected.DismissAsync();

    [RelayCommand]
    private void Add(Product product) => Basket = Basket.Add(new(product.Id, (int)(Quantity ?? 1), product.Price));

    [RelayCommand]
    private void Remove(Line line) => Basket = Basket.Remove(line);

    [RelayCommand]
    private async Task PlaceOrderAsync()
    {
        var order = new OrderPlaced(Guid.NewGuid(), Basket);
        Refusal = await _store.TryDispatchAsync(order);
        if (Refusal is not null) return;
        (Basket, Tab) = ([], 0);
        Orders.Selected = _store.State.Orders.Find(order.Id);
    }

    [RelayCommand]
    private async Task SaveAsync(Details.FormModel form) => Refusal = await _store.SaveAsync(form);
}

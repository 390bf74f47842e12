using CommunityToolkit.Mvvm.ComponentModel;
using CommunityToolkit.Mvvm.Input;
using Scuttlegen;
using Scuttlegen.Rooms;

namespace OrderDesk.Desktop;

public sealed record CustomerItem(string Id, string Name, string City, int Rejected);

/// <summary>Lists a user's customers from their summaries. Only the catalogue and the chosen customer are open.</summary>
public sealed partial class DeskViewModel : ObservableObject
{
    private readonly Desk _desk;

    public DeskViewModel(string user, Desk desk)
    {
        (User, _desk) = (user, desk);
        Catalogue = desk.Catalogues.Bind(store => new CatalogueViewModel(store));
        Catalogue.Name = OrderDesk.Catalogue.Room;
        Customer = Rooms.Bind(store => new CustomerViewModel(store, Catalogue.Value!));
    }

    public string User { get; }

    public RoomSet<CustomerStore> Rooms => _desk.Customers;

    /// <summary>The window shows the customers only while the catalogue is open.</summary>
    public BoundRoom<CatalogueViewModel> Catalogue { get; }

    public BoundRoom<CustomerViewModel> Customer { get; }

    [ObservableProperty] public partial string Hint { get; private set; } = "";

    [ObservableProperty] public partial IReadOnlyList<CustomerItem> Customers { get; private set; } = [];

    [ObservableProperty] public partial CustomerItem? Chosen { get; set; }

    /// <summary>Runs until the user signs out or the application ends.</summary>
    [RelayCommand]
    private async Task RunAsync()
    {
        try
        {
            await Rooms.FollowListedAsync();
            await foreach (var overviews in _desk.Overviews.WatchAsync())
            {
                var items = overviews.Select(o => new CustomerItem(o.Key, o.Value.Name, o.Value.City, o.Value.Rejected))
                    .OrderBy(item => item.Name, StringComparer.CurrentCulture).ToList();
                if (!items.SequenceEqual(Customers)) Customers = items;
                Chosen = Customers.FirstOrDefault(item => item.Id == Customer.Name);
                Hint = items.Count == 0 ? "No customers are on this device yet." : "Choose a customer.";
            }
        }
        catch (Exception failure) when (failure is IOException or ObjectDisposedException)
        {
            Hint = failure.Message;
        }
    }

    // A list box clears its selection when it gets a new list. That must not close the customer.
    partial void OnChosenChanged(CustomerItem? value)
    {
        if (value is not null) Customer.Name = value.Id;
    }
}

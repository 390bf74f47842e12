using CommunityToolkit.Mvvm.ComponentModel;
using CommunityToolkit.Mvvm.Input;
using Scuttlegen;
using Scuttlegen.Rooms;

namespace OrderDesk.Desktop;

/// <summary>Lists a user's customers from their summaries. Only the catalogue and the chosen customer are open.</summary>
public sealed partial class DeskViewModel : ObservableObject
{
    private readonly Desk _desk;

    public DeskViewModel(string user, Desk desk)
    {
        (User, _desk) = (user, desk);
        Catalogue = desk.Catalogues.Bind(store => new CatalogueViewModel(store));
        Catalogue.Name = OrderDesk.Catalogue.Room;
        Customer = Rooms.Bind(store => new CustomerViewModel(store, Customer!.Name!, Catalogue.Value!));
        Customers = desk.Overviews.Bind(overview => overview.Name).OpenSelectedIn(Customer);
    }

    public string User { get; }

    public RoomSet<CustomerStore> Rooms => _desk.Customers;

    /// <summary>The window shows the customers only while the catalogue is open.</summary>
    public BoundRoom<CatalogueViewModel> Catalogue { get; }

    public BoundRoom<CustomerViewModel> Customer { get; }

    public BoundSummaries<Overview> Customers { get; }

    [ObservableProperty] public partial string? Failure { get; private set; }

    /// <summary>Fetches the user's customers, and keeps them up to date until the user signs out.</summary>
    [RelayCommand]
    private async Task FollowAsync()
    {
        try
        {
            await Rooms.FollowListedAsync();
        }
        catch (Exception failure) when (failure is IOException or ObjectDisposedException)
        {
            Failure = failure.Message;
        }
    }
}

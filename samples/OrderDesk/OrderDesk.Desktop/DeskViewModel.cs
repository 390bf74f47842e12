using CommunityToolkit.Mvvm.ComponentModel;
using CommunityToolkit.Mvvm.Input;
using Scuttlegen;
using Scuttlegen.Rooms;
using Scuttlegen.Sync;

namespace OrderDesk.Desktop;

public sealed record CustomerItem(string Id, string Name, string City, int Rejected);

/// <summary>Lists a user's customers from their summaries. Only the catalogue and the chosen customer are open.</summary>
public sealed partial class DeskViewModel(string user, Desk desk) : ObservableObject
{
    private string? _shownId;

    public string User => user;

    public RoomSet<CustomerStore> Rooms => desk.Customers;

    [ObservableProperty] public partial string Placeholder { get; private set; } = "Loading…";

    [ObservableProperty] public partial SyncPhase Phase { get; private set; } = SyncPhase.Offline;

    [ObservableProperty] public partial IReadOnlyList<CustomerItem> Customers { get; private set; } = [];

    [ObservableProperty] public partial CustomerItem? Chosen { get; set; }

    [ObservableProperty] public partial CustomerViewModel? Customer { get; private set; }

    private CatalogueViewModel? Catalogue { get; set; }

    /// <summary>Runs until the user signs out or the application ends.</summary>
    [RelayCommand]
    private Task RunAsync() => UseAsync(desk.Catalogues, OrderDesk.Catalogue.Room, async lease =>
    {
        using var status = lease.Store.Sync.Subscribe(status => Phase = status.Phase);
        using var catalogue = Catalogue = new CatalogueViewModel(lease.Store);
        await Rooms.FollowListedAsync();
        await foreach (var overviews in desk.Overviews.WatchAsync())
        {
            var items = overviews.Select(o => new CustomerItem(o.Key, o.Value.Name, o.Value.City, o.Value.Rejected))
                .OrderBy(item => item.Name, StringComparer.CurrentCulture).ToList();
            if (!items.SequenceEqual(Customers)) Customers = items;
            Chosen = Customers.FirstOrDefault(item => item.Id == _shownId);
            Placeholder = items.Count == 0 ? "No customers are on this device yet." : "Choose a customer.";
        }
    }, CancellationToken.None);

    // A list box clears its selection when it gets a new list. That must not close the customer.
    partial void OnChosenChanged(CustomerItem? value)
    {
        if (value is not null && value.Id != _shownId) ShowCommand.Execute(_shownId = value.Id);
    }

    /// <summary>The next call cancels this one, which closes its room.</summary>
    [RelayCommand(AllowConcurrentExecutions = true)]
    private async Task ShowAsync(string id, CancellationToken left)
    {
        Customer = null;
        await UseAsync(Rooms, id, async lease =>
        {
            using var customer = Customer = new CustomerViewModel(lease.Store, Catalogue!);
            await lease.Ended.WaitAsync(left);
        }, left);

        // The room did not open, or the customer was deleted or given to another rep.
        if (!left.IsCancellationRequested) (Customer, Chosen, _shownId) = (null, null, null);
    }

    private async Task UseAsync<T>(RoomSet<T> rooms, string room, Func<RoomLease<T>, Task> use, CancellationToken left)
        where T : class, IGossipStore
    {
        try
        {
            var delays = new Progress<(SyncCause Cause, string Detail)>(delay => Placeholder = $"Waiting for the server. {delay.Detail}");
            await using var lease = await rooms.OpenAsync(room, progress: null, delays, left);
            left.ThrowIfCancellationRequested();
            await use(lease);
        }
        catch (OperationCanceledException)
        {
            // The user has chosen another customer, signed out or closed the window.
        }
        catch (Exception refusal) when (refusal is UnauthorizedAccessException or IOException or ObjectDisposedException)
        {
            Placeholder = refusal.Message;
        }
    }
}

using Scuttlegen;

namespace Board.Server;

/// <summary>Fills a new board with an example, and makes the first person who comes an owner. Owners let everybody else in.</summary>
internal static class FirstSteps
{
    /// <summary>The subscription ends with the store.</summary>
    public static void Take(BoardStore store)
    {
        if (store.History.Count == 0) ExampleBoard.Fill(store);
        store.Subscribe(_ => AppointFirstOwner(store));
        AppointFirstOwner(store);
    }

    private static void AppointFirstOwner(BoardStore store)
    {
        if (!store.State.Access.Grants.IsEmpty || store.State.People.IsEmpty) return;
        var first = store.History.First(update => update.Action is Introduced);
        store.Dispatch(new AccessGranted(first.Source.Peer, AccessRole.Owner));
    }
}

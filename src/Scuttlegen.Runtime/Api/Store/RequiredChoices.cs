using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>Refuses options that leave out a choice whose default would lose or leak data.</summary>
internal static class RequiredChoices
{
    /// <summary>Call this before the storage is opened, because a log that begins without an owner cannot get one.</summary>
    public static void CheckStorage(StoreOptions options, bool isKeeper, IFeedStorage storage)
    {
        if (storage is not InMemoryFeedStorage) RequireOwner(options, isKeeper);
    }

    public static void CheckTransport(StoreOptions options, bool isKeeper, ITransport? transport)
    {
        if (transport is not { StaysOnDevice: false, IsInProcess: false }) return;
        options.RequireStorage();
        RequireOwner(options, isKeeper);
    }

    public static void CheckOrder<TState>(StoreOptions options, ReplayTable<TState> table)
    {
        if (options.RoomCipherFactory is null || table is not { HasDefaultOrder: true, OrdersByClock: true }) return;
        throw new ArgumentException(
            $"The store '{table.StoreName}' is encrypted, so its [GossipStore] must set OrdersByClock. "
            + "With 'OrdersByClock = true', the later of two edits wins, but relays see when each update was written, "
            + "and deployed peers without it take no new updates. "
            + "With 'OrdersByClock = false', the times stay secret, but a peer that has written much can win against a later edit.",
            nameof(options));
    }

    // A keeper holds the store that its peers have chosen.
    private static void RequireOwner(StoreOptions options, bool isKeeper)
    {
        if (options.SignerFactory is null || options.Genesis is not null || options.NeedsNoOwner || isKeeper) return;
        throw new ArgumentException(
            "The store signs its updates, but has no owner. Nobody could compact its log or erase data, and it would share its data "
            + "with each store of the same name that it reaches. "
            + "For a new store, add UseInvitation(\"invitation.txt\", create: true) on one peer. The others copy that file, and leave "
            + "out 'create'. A browser sets StoreOptions.Genesis instead. "
            + "An existing store needs the invitation with which it began. "
            + "If the store is deployed without an owner, add WithoutOwner(): its log cannot get one.",
            nameof(options));
    }
}

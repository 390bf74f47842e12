using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;

namespace Scuttlegen.Testing;

/// <content>What all other rules are for: real stores reach the same state.</content>
public static partial class TransportRules
{
    private static async Task CheckConvergenceAsync(TransportTrial trial)
    {
        var room = Guid.NewGuid().ToString();
        var storages = new[] { new InMemoryFeedStorage(), new InMemoryFeedStorage(), new InMemoryFeedStorage() };
        var stores = new List<GuestBookStore>();
        try
        {
            for (var i = 0; i < storages.Length; i++) stores.Add(await OpenAsync(trial, room, i, storages[i]).ConfigureAwait(false));
            var written = await WriteAsync(trial, stores, 0, "all are there").ConfigureAwait(false);

            // Closed, so that it must ask for what it has missed.
            await CloseAsync(trial, stores[2]).ConfigureAwait(false);
            written = await WriteAsync(trial, stores[..2], written, "one is away").ConfigureAwait(false);
            stores[2] = await OpenAsync(trial, room, 2, storages[2]).ConfigureAwait(false);
            written = await WriteAsync(trial, stores, written, "it is back").ConfigureAwait(false);

            if (trial.Options.Outage is not { } outage) return;
            await DuringAsync(outage, () =>
            {
                written = Dispatch(stores, written);
                return Task.CompletedTask;
            }).ConfigureAwait(false);
            await AgreeAsync(trial, stores, written, "all had written during an outage").ConfigureAwait(false);
        }
        finally
        {
            foreach (var store in stores) await store.DisposeAsync().ConfigureAwait(false);
        }
    }

    private static Task<GuestBookStore> OpenAsync(TransportTrial trial, string room, int transport, InMemoryFeedStorage storage)
    {
        // Lost frames are noticed sooner than by default.
        var gossip = new GossipOptions
        {
            HeartbeatInterval = TimeSpan.FromMilliseconds(100),
            ReconcileInterval = TimeSpan.FromMilliseconds(500),
            PullTimeout = TimeSpan.FromMilliseconds(500),
        };
        return trial.Watch.CallAsync(TransportRule.Convergence, "opening a store over the transport", async () =>
        {
            var store = await GuestBookStore.OpenAsync(o => o.AllowUnsigned().UseTransport(trial.Transports[transport]) with
            {
                Room = room, StorageFactory = _ => storage, Gossip = gossip, LoggerFactory = NullLoggerFactory.Instance,
            }).ConfigureAwait(false);
            store.Subscribe(_ => trial.Watch.Notify(), Delivery.Immediate);
            return store;
        });
    }

    private static Task CloseAsync(TransportTrial trial, GuestBookStore store) =>
        trial.Watch.CallAsync(TransportRule.Convergence, "closing a store over the transport", store.DisposeAsync);

    /// <summary>All stores write at the same time, and reach the same state.</summary>
    private static async Task<int> WriteAsync(TransportTrial trial, List<GuestBookStore> stores, int written, string when)
    {
        written = Dispatch(stores, written);
        await AgreeAsync(trial, stores, written, when).ConfigureAwait(false);
        return written;
    }

    /// <returns>How many updates there are now.</returns>
    private static int Dispatch(List<GuestBookStore> stores, int written)
    {
        foreach (var store in stores)
        {
            // One in four fills a batch.
            for (var i = 0; i < 4; i++)
                store.Dispatch(new GuestArrived((written++).ToString(CultureInfo.InvariantCulture).PadRight(i == 0 ? 30_000 : 0)));
        }

        return written;
    }

    private static Task AgreeAsync(TransportTrial trial, List<GuestBookStore> stores, int written, string when) => trial.Watch.UntilAsync(
        TransportRule.Convergence,
        () => stores.TrueForAll(store => store.State.Names.Count == written && store.State.Names.SequenceEqual(stores[0].State.Names)),
        () => $"{stores.Count} stores wrote over the transport ({when}) and did not reach the same state: of {written} updates they have "
            + string.Join(", ", stores.Select(static store => store.State.Names.Count)));
}

using Scuttlegen.Tests;

namespace Scuttlegen.Cuts.Tests;

/// <summary>Opens pads, and compares them.</summary>
internal static class Pads
{
    /// <summary>Covers everything, and remembers it.</summary>
    public static CutOptions Everything { get; } = new() { OlderThan = TimeSpan.Zero };

    /// <summary>Covers everything, and deletes it.</summary>
    public static CutOptions Forgetting { get; } = new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Opens a pad that takes unsigned updates.</summary>
    /// <param name="network">The network; <see langword="null"/> for a peer that is offline.</param>
    /// <param name="storage">The storage; <see langword="null"/> for a new one.</param>
    /// <param name="configure">Changes other options.</param>
    public static ValueTask<PadStore> OpenAsync(
        InMemoryNetwork? network, IFeedStorage? storage = null, Func<StoreOptions, StoreOptions>? configure = null) =>
        PadStore.OpenAsync(
            o =>
            {
                o = o with { StorageFactory = _ => storage ?? new InMemoryFeedStorage() };
                if (network is not null) o = o.UseTransport(network.Connect()).AllowUnsigned();
                return configure?.Invoke(o) ?? o;
            },
            Cancel);

    /// <summary>Waits until all pads show the same state and have the same cut.</summary>
    public static Task AgreeAsync(params PadStore[] pads) => Eventually.Holds(
        () => pads.Select(static pad => (pad.ComputeStateHash(), pad.Statistics.UpdatesCut)).Distinct().Count() == 1,
        () => string.Join('\n', pads.Select(static pad => $"{string.Join(',', pad.State.Lines)}, {pad.Statistics}")));

    /// <summary>Collects the events of a store.</summary>
    public static Func<StoreEvent[]> Listen<TState>(Store<TState> store)
    {
        var events = new List<StoreEvent>();
        store.SubscribeToEvents(happened =>
        {
            lock (events) events.Add(happened);
        });
        return () =>
        {
            lock (events) return [.. events];
        };
    }
}

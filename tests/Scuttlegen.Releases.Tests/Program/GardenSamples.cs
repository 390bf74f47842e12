using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;
using Scuttlegen.Extensions;
using Scuttlegen.Wire;

namespace ReleaseProgram;

/// <summary>Maps of any CRDT, queues and stacks: as values, and in a compacted log whose owner an invitation names.</summary>
public static class GardenSamples
{
    private static readonly Source Author = WireSamples.Author;

    public static IReadOnlyList<Sample> All { get; } = Create();

    public static Log Log { get; } = new("garden", WriteAsync, DescribeAsync);

    private static PlotSown Sown(string plot, string crop) =>
        new(plot, crop, ImmutableQueue.Create($"dig {plot}", $"water {crop}"), ImmutableStack.Create(1, crop.Length));

    private static Sample[] Create()
    {
        var plots = ORMap<string, Plot>.Empty.Update("north", static plot => plot.With(
            crop: plot.Crop.Set("beans", new Stamp(1, Author)), pests: plot.Pests.Add("slugs", new Dot(Author, 1, 0))));
        var labels = ORMap<string, LWWRegister<string>>.Empty;
        var sowings = ORMap<string, GCounter>.Empty;
        var balances = ORMap<string, PNCounter>.Empty;
        foreach (var key in new[] { "kept", "gone" })
        {
            labels = labels.Update(key, label => label.Set(key, new Stamp(2, Author)));
            sowings = sowings.Update(key, static count => count.Increment(Author, 3));
            balances = balances.Update(key, static count => count.Decrement(Author, 4));
        }

        var flags = ORMap<string, OneWayFlag>.Empty.Update("sown", static flag => flag.Enable());
        var nested = ORMap<string, ORMap<int, MaxRegister<int>>>.Empty
            .Update("outer", static inner => inner.Update(7, static most => most.Raise(12)));
        return
        [
            .. Sample.OfValue("ORMap.OfStates", plots.Value),
            .. Sample.OfValue("ORMap.OfStates.Delta", plots.Delta),
            .. Sample.OfValue("ORMap.OfFlags", flags.Value),
            .. Sample.OfValue("ORMap.OfMaps", nested.Value),
            .. Sample.OfValue("ORMap.OfMaps.Delta", nested.Delta),
            .. WithRemoval("ORMap.OfRegisters", labels.Observe("gone"), labels.Remove("gone")),
            .. WithRemoval("ORMap.OfGCounters", sowings.Observe("gone"), sowings.Remove("gone")),
            .. WithRemoval("ORMap.OfPNCounters", balances.Observe("gone"), balances.Remove("gone")),
            Sample.OfAction("queue and stack", Sown("north", "beans")),
            Sample.OfAction("empty queue and stack", new PlotSown("", "", [], [])),
        ];
    }

    private static IEnumerable<Sample> WithRemoval<TValue>(
        string name, ORMap<string, TValue>.Removal removal, Mutation<ORMap<string, TValue>, ORMap<string, TValue>.Delta> removed)
        where TValue : ICrdt<TValue>, ICborCodec<TValue> =>
    [
        .. Sample.OfValue(name, removed.Value),
        .. Sample.OfValue(name + ".Delta", removed.Delta),
        .. Sample.OfValue(name + ".Removal", removal),
        .. Sample.OfValue(name + ".Erased", removed.Value.EraseHidden().Value),
    ];

    private static ValueTask<GardenStore> OpenAsync(string path, TimeProvider clock, bool create) => GardenStore.OpenAsync(o =>
        Log.Signed(o with { TimeProvider = clock }).UseInvitation(path + "-invitation", create).UseSqlite(path));

    private static async Task WriteAsync(string path)
    {
        var room = new WorkshopRoom();
        await using var store = await OpenAsync(path, room.Clock, create: true);
        await store.DispatchAsync(Sown("north", "beans"));
        await store.DispatchAsync(Sown("south", "peas"));
        await ClearAsync("north");
        await room.CutAsync(store, forgets: true);
        await store.DispatchAsync(Sown("north", "potatoes"));
        await store.DispatchAsync(Sown("west", "kale"));
        await ClearAsync("south");

        async Task ClearAsync(string plot) =>
            await store.DispatchAsync(new PlotCleared(store.State.Labels.Observe(plot), store.State.Sowings.Observe(plot)));
    }

    private static async Task<IReadOnlyList<string>> DescribeAsync(string path)
    {
        await using var store = await OpenAsync(path, new Clock(), create: false);
        return WorkshopRoom.Describe(store, static garden => new
        {
            Plots = garden.Plots.Select(static plot => $"{plot.Key}: {plot.Value.Crop.Value} {plot.Value.Harvest.Value}"),
            Labels = garden.Labels.Select(static label => $"{label.Key}: {label.Value.Value}"),
            Sowings = garden.Sowings.Select(static count => $"{count.Key}: {count.Value.Value}"),
            garden.Chores,
            garden.Layers,
        });
    }
}

using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;
using Scuttlegen.Extensions;

namespace ReleaseProgram;

[CrdtState]
public sealed partial record Plot(LWWRegister<string> Crop, ORSet<string> Pests, PNCounter Harvest);

[GossipAction("garden.sown")]
public sealed partial record PlotSown(string Plot, string Crop, ImmutableQueue<string> Chores, ImmutableStack<int> Layers);

[GossipAction("garden.cleared")]
public sealed partial record PlotCleared(ORMap<string, LWWRegister<string>>.Removal Label, ORMap<string, GCounter>.Removal Sowings);

public sealed record Garden(
    ORMap<string, Plot> Plots,
    ORMap<string, LWWRegister<string>> Labels,
    ORMap<string, GCounter> Sowings,
    ImmutableQueue<string> Chores,
    ImmutableStack<int> Layers);

/// <summary>Has maps of any CRDT, a queue and a stack, in its actions and in its state.</summary>
[GossipStore(typeof(Garden), Name = "garden", StateVersion = 1, OrdersByClock = true)]
public sealed partial class GardenStore
{
    [Reducer]
    public static Garden Sow(Garden garden, PlotSown action, ReplayContext context) => new(
        garden.Plots.Update(
            action.Plot, plot => plot.With(crop: plot.Crop.Set(action.Crop, context), harvest: plot.Harvest.Increment(context))),
        garden.Labels.Update(action.Plot, label => label.Set(action.Crop, context)),
        garden.Sowings.Update(action.Plot, count => count.Increment(context)),
        action.Chores.Aggregate(garden.Chores, static (queue, chore) => queue.Enqueue(chore)),
        action.Layers.Aggregate(garden.Layers, static (stack, layer) => stack.Push(layer)));

    [Reducer]
    public static Garden Clear(Garden garden, PlotCleared action) => garden with
    {
        Labels = garden.Labels.Remove(action.Label),
        Sowings = garden.Sowings.Remove(action.Sowings),
        Chores = garden.Chores.Dequeue(),
        Layers = garden.Layers.Pop(),
    };
}

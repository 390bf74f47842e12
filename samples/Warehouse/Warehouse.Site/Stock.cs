using Scuttlegen;
using Scuttlegen.Crdt;

namespace Warehouse;

[GossipAction("parcels.shipped")]
public sealed partial record ParcelsShipped(uint Count);

[GossipAction("carrier.chosen")]
public sealed partial record CarrierChosen(string Name);

[GossipAction("lot.held")]
public sealed partial record LotHeld(string Lot);

/// <summary>Lifts only the holds that its author has seen.</summary>
[GossipAction("lot.released")]
public sealed partial record LotReleased(ORSet<string>.Removal Holds);

/// <summary>The state that all sites share.</summary>
/// <param name="Shipped">The parcels of all sites add up.</param>
/// <param name="Carrier">The later choice wins.</param>
/// <param name="OnHold">If one site releases a lot while another puts it on hold, it stays on hold.</param>
public sealed record Stock(GCounter Shipped, LWWRegister<string> Carrier, ORSet<string> OnHold)
{
    public static Stock Initial { get; } =
        new(GCounter.Empty, LWWRegister<string>.Empty, ORSet<string>.Empty);

    public string Describe() => $"shipped {Shipped.Value}, carrier {Carrier.GetValueOrDefault("none")}, "
        + $"on hold [{string.Join(", ", OnHold.Order(StringComparer.Ordinal))}]";
}

internal static class StockRules
{
    [Reducer]
    public static Stock Ship(Stock stock, ParcelsShipped action, ReplayContext context) =>
        stock with { Shipped = stock.Shipped.Increment(context, action.Count) };

    [Reducer]
    public static Stock Choose(Stock stock, CarrierChosen action, ReplayContext context) =>
        stock with { Carrier = stock.Carrier.Set(action.Name, context) };

    [Reducer]
    public static Stock Hold(Stock stock, LotHeld action, ReplayContext context) =>
        stock with { OnHold = stock.OnHold.Add(action.Lot, context) };

    [Reducer]
    public static Stock Release(Stock stock, LotReleased action) =>
        stock with { OnHold = stock.OnHold.Remove(action.Holds) };
}

[GossipStore(typeof(Stock), Name = "warehouse")]
public sealed partial class StockStore;

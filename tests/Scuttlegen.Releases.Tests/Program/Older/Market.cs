using Scuttlegen;

namespace OlderApplication;

[GossipAction("market.rented")]
public sealed partial record StallRented(int Rent);

/// <summary>The next version retires this kind in its wire contract.</summary>
[GossipAction("market.doubled")]
public sealed partial record RentsDoubled;

/// <summary>The next version does not know this kind.</summary>
[GossipAction("market.halved")]
public sealed partial record RentsHalved;

public sealed record Market(long Rents = 0);

[GossipStore(typeof(Market), Name = "market", OrdersByClock = true)]
public sealed partial class MarketStore
{
    [Reducer]
    public static Market Rent(Market market, StallRented action) => new(market.Rents + action.Rent);

    [Reducer]
    public static Market Double(Market market, RentsDoubled action) => new(market.Rents * 2);

    [Reducer]
    public static Market Halve(Market market, RentsHalved action) => new(market.Rents / 2);
}

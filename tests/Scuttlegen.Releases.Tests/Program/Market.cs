using Scuttlegen;

namespace ReleaseProgram;

[GossipAction("market.rented")]
public sealed partial record StallRented(int Rent);

/// <param name="Rents">The sum of all rents.</param>
/// <param name="Order">Depends on the order of all updates.</param>
public sealed record Market(long Rents = 0, long Order = 0);

/// <summary>The version after <see cref="OlderApplication.MarketStore"/>. It has retired one kind, and does not know another.</summary>
[GossipStore(typeof(Market), Name = "market", OrdersByClock = true)]
public sealed partial class MarketStore
{
    [Reducer]
    public static Market Rent(Market market, StallRented action) =>
        new(market.Rents + action.Rent, ((market.Order * 31) + action.Rent) % 1_000_003);
}

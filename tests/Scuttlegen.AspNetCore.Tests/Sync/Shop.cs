using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace Scuttlegen.AspNetCore.Tests.Sync;

[GossipAction]
public sealed partial record ProductListed(int Product);

[GossipAction]
public sealed partial record ProductDelisted(int Product);

[GossipAction]
public sealed partial record ProductSold(int Product);

[GossipAction]
public sealed partial record ShopVisited(Guid Visitor);

public sealed record Shop(ImmutableSortedDictionary<int, int> Prices, int Takings, int Visits)
{
    public static Shop Initial { get; } = new(ImmutableSortedDictionary<int, int>.Empty.Add(1, 100), Takings: 0, Visits: 0);
}

/// <summary>Has no guard. The sale of a product that is not listed throws.</summary>
[GossipStore(typeof(Shop), StateVersion = 1)]
public sealed partial class ShopStore
{
    /// <summary>How often the visits of each visitor were reduced.</summary>
    public static ConcurrentDictionary<Guid, int> Reductions { get; } = [];

    /// <summary>The authors whose products no further peer accepts.</summary>
    public static ConcurrentDictionary<Source, bool> Unwelcome { get; } = [];

    [Admission]
    public static bool IsWelcome(ProductListed action, Update update, History<Shop> history) => !Unwelcome.ContainsKey(update.Source);

    [Reducer]
    public static Shop List(Shop shop, ProductListed action) => shop with { Prices = shop.Prices.SetItem(action.Product, 100) };

    [Reducer]
    public static Shop Delist(Shop shop, ProductDelisted action) => shop with { Prices = shop.Prices.Remove(action.Product) };

    [Reducer]
    public static Shop Sell(Shop shop, ProductSold action) => shop with { Takings = shop.Takings + shop.Prices[action.Product] };

    [Reducer]
    public static Shop Visit(Shop shop, ShopVisited action)
    {
        Reductions.AddOrUpdate(action.Visitor, 1, static (_, count) => count + 1);
        return shop with { Visits = shop.Visits + 1 };
    }
}

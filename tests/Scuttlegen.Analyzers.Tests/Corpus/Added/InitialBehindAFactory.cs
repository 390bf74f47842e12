// since 0.8: 0.7.0 only warned of the first overload, and did not see that the second one is certainly ignored.
public sealed record Stock
{
    public int Count { get; init; }

    public static Stock Initial(int count) => new() { Count = count };

    public static Stock Initial() => new() { Count = 10 };
}

[GossipAction] public sealed partial record Sold;

[GossipStore(typeof(Stock))]
public sealed partial class StockStore // SCUT4022
{
    [Reducer] public static Stock Sell(Stock stock, Sold action) => stock with { Count = stock.Count - 1 };
}

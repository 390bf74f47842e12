// SCUT4022: the first overload needs an argument, and the second one is certainly ignored.
public sealed record Stock
{
    public int Count { get; init; }

    public static Stock Initial(int count) => new() { Count = count };

    public static Stock Initial() => new() { Count = 10 };
}

[GossipAction] public sealed partial record Sold;

[GossipStore(typeof(Stock))]
public sealed partial class StockStore // here
{
    [Reducer] public static Stock Sell(Stock stock, Sold action) => stock with { Count = stock.Count - 1 };
}

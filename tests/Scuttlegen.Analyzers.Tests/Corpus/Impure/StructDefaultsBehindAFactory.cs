// SCUT4023: the method 'Initial' needs an argument, so the store begins with the struct's default.
public readonly record struct Stock(int Count = 10)
{
    public static Stock Initial(int count) => new(count);
}

[GossipAction] public sealed partial record Sold;

[GossipStore(typeof(Stock))]
public sealed partial class StockStore // here
{
    [Reducer] public static Stock Sell(Stock stock, Sold action) => new(stock.Count - 1);
}

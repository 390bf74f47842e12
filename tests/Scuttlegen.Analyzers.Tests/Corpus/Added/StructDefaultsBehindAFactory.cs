// since 0.8: 0.7.0 reported the method 'Initial' as SCUT4022, and looked no further.
public readonly record struct Stock(int Count = 10)
{
    public static Stock Initial(int count) => new(count);
}

[GossipAction] public sealed partial record Sold;

[GossipStore(typeof(Stock))]
public sealed partial class StockStore // SCUT4023
{
    [Reducer] public static Stock Sell(Stock stock, Sold action) => new(stock.Count - 1);
}

using NativePrices;
using Scuttlegen;

await using var store = await TillStore.OpenAsync(o => o.UseSqlite("till.db"));
Console.WriteLine($"total {store.State.Total}, reduced {Calls.Count}");
for (var i = store.Statistics.Updates; i < 2000; i++) store.Dispatch(new Sold(1));

[GossipAction("sold")]
public sealed partial record Sold(int Tickets);

public sealed record Till(int Total)
{
    public static Till Initial { get; } = new(0);
}

[GossipStore(typeof(Till))]
public sealed partial class TillStore
{
    [Reducer]
    public static Till Sell(Till till, Sold action)
    {
        Calls.Count++;
        return new(till.Total + Prices.Of(action.Tickets));
    }
}

internal static class Calls
{
    public static int Count { get; set; }
}

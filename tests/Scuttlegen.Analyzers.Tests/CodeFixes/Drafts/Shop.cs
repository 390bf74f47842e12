using Scuttlegen;

await using var store = await ShopStore.OpenAsync();
store.Dispatch(new Stocked("tea", 1));
store.Dispatch(new Stocked("tea", 4));
store.Dispatch(new Ordered("Ann", "tea", 2));
store.Dispatch(new Shipped());
var end = store.State;
var last = end.Sent["Ann"][0];
Console.WriteLine($"tea {end.Stock["tea"]}; {last.Number} {last.Buyer} {last.Item} {last.Amount} {last.IsSent}; waiting {end.Open.Count}");

[GossipAction] public sealed partial record Stocked(string Item, int Amount);
[GossipAction] public sealed partial record Ordered(string Buyer, string Item, int Amount);
[GossipAction] public sealed partial record Shipped;

public record Order(int Number, string Buyer, string Item, int Amount)
{
    public bool IsSent { get; set; }
}

public class Shop
{
    public static Shop Initial => new();

    public Dictionary<string, int> Stock { get; set; } = new() { ["milk"] = 1 };
    public Dictionary<string, List<Order>> Sent { get; set; } = new();
    public Queue<Order> Open { get; set; } = new();
    public HashSet<string> Buyers { get; set; } = ["Zoe"];
    public int Orders { get; set; }
}

[GossipStore(typeof(Shop))]
public sealed partial class ShopStore
{
    [Reducer]
    public static Shop Stock(Shop shop, Stocked action)
    {
        if (!shop.Stock.ContainsKey(action.Item))
            shop.Stock[action.Item] = 0;
        shop.Stock[action.Item] += action.Amount;
        return shop;
    }

    [Reducer]
    public static Shop Take(Shop shop, Ordered action)
    {
        shop.Buyers.Add(action.Buyer);
        shop.Open.Enqueue(new Order(++shop.Orders, action.Buyer, action.Item, action.Amount));
        return shop;
    }

    [Reducer]
    public static Shop Ship(Shop shop, Shipped action)
    {
        if (!shop.Open.TryDequeue(out var order))
            return shop;
        order.IsSent = true;
        shop.Stock[order.Item] -= order.Amount;
        if (!shop.Sent.TryGetValue(order.Buyer, out var sent))
        {
            sent = new List<Order>();
            shop.Sent[order.Buyer] = sent;
        }

        sent.Add(order);
        return shop;
    }
}

using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;
using Scuttlegen.Numerics;

namespace PlatformPeer;

[GossipAction]
public sealed partial record Sold(string Item, double Price, ReplicatedText.Edit Note);

public sealed record Sale(Guid Id, double Draw, double Price, decimal Amount, byte Level, double Share, ImmutableArray<double> Shares);

public sealed record Till(ImmutableList<Sale> Sales, ORSet<string> Items, ReplicatedText Notes)
{
    public static Till Initial { get; } = new([], ORSet<string>.Empty, ReplicatedText.Empty);
}

[GossipStore(typeof(Till))]
public sealed partial class TillStore
{
    [Reducer]
    internal static Till Sell(Till till, Sold sold, ReplayContext context)
    {
        // The first price is 0, so its share is the processor's own NaN.
        var (price, share) = (sold.Price, sold.Price / sold.Price);
        var level = (byte)StableMath.ToInt32(price);
        return till with
        {
            Sales = till.Sales.Add(new Sale(
                context.NewGuid(), context.NextDouble(), StableMath.Round(price, 2), StableMath.ToDecimal(price), level, share, [share])),
            Items = till.Items.Add(sold.Item, Dot.From(context)),
            Notes = till.Notes.Apply(sold.Note, Dot.From(context)),
        };
    }
}

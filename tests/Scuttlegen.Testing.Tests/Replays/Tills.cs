using System.Collections.Immutable;
using Scuttlegen.Tables;

namespace Scuttlegen.Testing.Tests.Replays;

[GossipAction("till.sold")]
public sealed partial record Sold(int Price);

[GossipAction("till.paid")]
public sealed partial record Paid(int Price);

public sealed record Sale(Guid Id, int Price);

public sealed record Till(ImmutableList<Sale> Sales, int Total)
{
    public static Till Initial { get; } = new([], 0);
}

/// <summary>The released version.</summary>
[GossipStore(typeof(Till), Name = "till", StateVersion = 1)]
public sealed partial class TillStore
{
    [Reducer]
    public static Till Sell(Till till, Sold sold, ReplayContext context) =>
        new(till.Sales.Add(new Sale(context.NewGuid(), sold.Price)), till.Total + sold.Price);
}

public sealed record NotedSale(Guid Id, long Amount, string Note);

public sealed record CappedTill(ImmutableList<NotedSale> Sales, long Total)
{
    public static CappedTill Initial { get; } = new([], 0);
}

/// <summary>Renames, widens and appends members. It also changes what prices above 100 and above 110 did.</summary>
[GossipStore(typeof(CappedTill), Name = "till", StateVersion = 2)]
public sealed partial class CappedTillStore
{
    [Reducer, DrawsAs("Scuttlegen.Testing.Tests.Replays.TillStore.Sell(till.sold)")]
    public static CappedTill Sell(CappedTill till, Sold sold, ReplayContext context) =>
        new(till.Sales.Add(new NotedSale(context.NewGuid(), Math.Min(sold.Price, 100), "new")), till.Total + Math.Min(sold.Price, 110));

    [StateMigration(From = 1)]
    private static CappedTill Migrate(Till old) =>
        new([.. old.Sales.Select(sale => new NotedSale(sale.Id, Math.Min(sale.Price, 100), ""))], old.Total);
}

public sealed record PaidTill(int Total)
{
    public static PaidTill Initial { get; } = new(0);
}

/// <summary>Has renamed the action.</summary>
[GossipStore(typeof(PaidTill), Name = "till", StateVersion = 2)]
public sealed partial class PaidTillStore
{
    [Reducer]
    public static PaidTill Pay(PaidTill till, Paid paid) => new(till.Total + paid.Price);
}

[Row]
public sealed partial record Receipt(int Number, int Price);

public sealed record OwnedTill(AccessControl Access, Table<int, Receipt> Receipts);

[GossipStore(typeof(OwnedTill), Name = "till", StateVersion = 1, HasAuthority = true)]
public sealed partial class OwnedTillStore
{
    [Reducer]
    public static OwnedTill Sell(OwnedTill till, Sold sold) => till with { Receipts = till.Receipts.Set(new(sold.Price, sold.Price)) };
}

public sealed record FreeTill(AccessControl Access, Table<int, Receipt> Receipts);

[GossipStore(typeof(FreeTill), Name = "till", StateVersion = 1, HasAuthority = true)]
public sealed partial class FreeTillStore
{
    [Reducer]
    public static FreeTill Sell(FreeTill till, Sold sold) => till with { Receipts = till.Receipts.Set(new(sold.Price, 0)) };
}

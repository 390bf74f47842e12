using System.Collections.Immutable;
using System.ComponentModel.DataAnnotations;
using Scuttlegen.Crdt;
using Scuttlegen.People;

namespace Scuttlegen.Tables.Tests;

[Row("product"), SortedBy(nameof(Group), nameof(Price)), SortedBy(nameof(Code), IsUnique = true)]
public sealed partial record Product(
    int Id,
    [Required, StringLength(8)] string Name,
    int Group = 0,
    [Range(0, 1000)] decimal Price = 0,
    string? Code = null,
    [property: Editable(false)] bool IsApproved = false)
{
    public ImmutableList<string> Tags { get; init; } = [];
}

/// <summary>Has a key of two parts, a CRDT and a table.</summary>
[Row]
public sealed partial record Page((string Book, int Number) Id, ReplicatedText Text, Table<int, Line> Lines, DayOfWeek? Day = null);

[Row, SortedBy(nameof(Text))]
public sealed partial record Line(int Id, string Text);

public sealed record Shop([EditedBy(AccessRole.Writer)] Table<int, Product> Products, decimal Discounts = 0);

[GossipAction]
public sealed partial record Discounted(int Group, decimal By);

[GossipAction]
public sealed partial record Corrected(ImmutableArray<int> Ids, Patch<Product> Patch);

[GossipAction]
public sealed partial record Imported(Table<int, Product> Products);

[GossipStore(typeof(Shop), Name = "shop", StateVersion = 1)]
public sealed partial class ShopStore
{
    [Reducer]
    public static Shop Apply(Shop shop, Discounted action) => shop with
    {
        Products = shop.Products.ByGroup(action.Group).Take(3)
            .Aggregate(shop.Products, (all, product) => all.Set(product with { Price = product.Price - action.By })),
        Discounts = shop.Discounts + action.By,
    };

    [Reducer]
    public static Shop Apply(Shop shop, Corrected action) => shop with
    {
        Products = action.Ids.Where(shop.Products.ContainsKey).Aggregate(shop.Products, (all, id) => all.Update(id, action.Patch.ApplyTo)),
    };

    [Reducer]
    public static Shop Apply(Shop shop, Imported action) =>
        shop with { Products = [.. shop.Products.RemoveRange(action.Products.Keys), .. action.Products] };
}

public sealed record Office(AccessControl Access, [EditedBy("Buyer", "Manager")] Table<int, Product> Stock, int Credit = 0);

[DispatchedBy("Manager")]
public interface IByManager;

[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record Credited(int Amount);

[GossipAction]
public sealed partial record Approved(int Id) : IByManager;

[GossipAction, DispatchedBy(AccessRole.Writer)]
public sealed partial record Spent(int Amount);

[GossipStore(typeof(Office), StateVersion = 1, HasAuthority = true, RequireRights = true)]
public sealed partial class OfficeStore
{
    [Guard]
    public static bool KeepsApprovedPrice(Office office, RowPatched<int, Product> action) =>
        !(office.Stock[action.Key].IsApproved && action.Patch.Has(nameof(Product.Price)));

    [Reducer]
    public static Office Apply(Office office, Credited action) => office with { Credit = office.Credit + action.Amount };

    [Reducer]
    public static Office Apply(Office office, Spent action) => office with { Credit = office.Credit - action.Amount };

    [Reducer]
    public static Office Apply(Office office, Approved action) =>
        office with { Stock = office.Stock.Update(action.Id, static product => product with { IsApproved = true }) };
}

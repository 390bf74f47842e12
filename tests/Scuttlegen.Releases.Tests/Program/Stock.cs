using System.ComponentModel.DataAnnotations;
using Scuttlegen;
using Scuttlegen.Sync;
using Scuttlegen.Tables;

namespace ReleaseProgram;

public enum Grade
{
    Plain,
    Fine,
}

[Row("stock.article"), SortedBy(nameof(Grade), nameof(Price)), SortedBy(nameof(Name), IsUnique = true)]
public sealed partial record Article(
    int Id,
    [Required, StringLength(12)] string Name,
    Grade Grade,
    [Range(0, 9999)] decimal Price,
    [EmailAddress] string? Supplier = null,
    [property: Editable(false)] int Sold = 0);

[Row("stock.bin")]
public sealed partial record Bin((string Aisle, int Level) Place, Guid Label, DateTimeOffset Counted, double Weight);

[GossipAction("stock.repriced")]
public sealed partial record Repriced(int Id, Patch<Article> Patch);

[Reason("stock.tooDear")]
public sealed partial record TooDear(decimal Most);

/// <summary>Tables in a store without an authority, where each peer checks the rules itself.</summary>
public sealed record Stock(
    [EditedBy(AccessRole.Writer)] Table<int, Article> Articles,
    [EditedBy(AccessRole.Writer)] Table<(string Aisle, int Level), Bin> Bins)
{
    public static Stock Initial { get; } = new([], []);
}

[GossipStore(typeof(Stock), Name = "stock", StateVersion = 1, OrdersByClock = false)]
public sealed partial class StockStore
{
    [Guard]
    public static IReason? IsCheap(Stock stock, Repriced action) =>
        stock.Articles.Find(action.Id) is { } article && action.Patch.ApplyTo(article).Price > 500 ? new TooDear(500) : null;

    [Reducer]
    public static Stock Reprice(Stock stock, Repriced action) =>
        stock with { Articles = stock.Articles.Update(action.Id, action.Patch.ApplyTo) };
}

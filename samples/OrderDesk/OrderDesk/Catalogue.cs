using System.Globalization;
using Scuttlegen;
using Scuttlegen.Tables;

namespace OrderDesk;

/// <summary>The one room that all users read.</summary>
public sealed record Catalogue(AccessControl Access, [Mirrored] Table<int, Product> Products)
{
    public const string Room = "catalogue";

    /// <summary>Finds the product with a number, or those whose names have all the words.</summary>
    public IEnumerable<Product> Search(string text)
    {
        if (int.TryParse(text, CultureInfo.InvariantCulture, out var id) && Products.Find(id) is { } numbered) return [numbered];
        var words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return Products.Where(product => Array.TrueForAll(words, word => product.Name.Contains(word, StringComparison.OrdinalIgnoreCase)));
    }
}

[Row("product")]
public sealed partial record Product(int Id, string Name, decimal Price);

[GossipStore(typeof(Catalogue), Name = "catalogue", StateVersion = 1, HasAuthority = true, RequireRights = true)]
public sealed partial class CatalogueStore;

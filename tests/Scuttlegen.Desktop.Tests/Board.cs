using System.Collections.Immutable;
using Scuttlegen.Tables;

namespace Scuttlegen.Desktop.Tests;

[GossipAction("card.added")]
public sealed partial record CardAdded(string Text);

public sealed record Board(ImmutableList<string> Cards)
{
    public static Board Initial { get; } = new([]);
}

internal static class BoardReducer
{
    [Reducer]
    public static Board Add(Board state, CardAdded action) => new(state.Cards.Add(action.Text));
}

[GossipStore(typeof(Board))]
public sealed partial class BoardStore;

[Row, SortedBy(nameof(Name))]
public sealed partial record Product(int Id, string Name, ImmutableList<int> Prices);

[Row]
public sealed partial record Order(int Id, int Product, int? Spare, string? Label);

public sealed record Shop([EditedBy(AccessRole.Writer)] Table<int, Product> Products);

[GossipStore(typeof(Shop))]
public sealed partial class ShopStore;

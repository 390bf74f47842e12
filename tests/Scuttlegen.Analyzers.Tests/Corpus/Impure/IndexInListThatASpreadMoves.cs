// SCUT4026: the spread is in a helper that calls no method.
using System.Collections.Immutable;

public sealed record Line(string Product, int Amount);

public sealed record Cart(ImmutableList<Line> Lines)
{
    public static Cart Initial { get; } = new([]);

    public Cart Plus(Line line) => this with { Lines = [.. Lines, line] };
}

[GossipAction] public sealed partial record Added(string Product);
[GossipAction] public sealed partial record LineSet(int Row, Line Line);

[GossipStore(typeof(Cart))]
public sealed partial class CartStore
{
    [Reducer] public static Cart Add(Cart cart, Added a) => cart.Plus(new Line(a.Product, 1));
    [Reducer] public static Cart Set(Cart cart, LineSet a) => new(cart.Lines.SetItem(a.Row, a.Line)); // here
}

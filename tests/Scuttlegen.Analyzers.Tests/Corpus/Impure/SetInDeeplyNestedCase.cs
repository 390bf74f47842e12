// SCUT2005: the action holds a set in a case that is not nested directly in its union.
#pragma warning disable SCUT4001 // The set has no canonical form.

public abstract record Change
{
    private Change() { }

    public sealed record None : Change;

    public static class OfSet
    {
        public sealed record Replaced(IReadOnlySet<int> Items) : Change;
    }
}

public sealed record Shelf(Change Last)
{
    public static Shelf Initial { get; } = new(new Change.None());
}

[GossipAction] public sealed partial record Changed(Change Change);

[GossipStore(typeof(Shelf))]
public sealed partial class TheStore
{
    [Reducer]
    public static Shelf Apply(Shelf shelf, Changed action) => shelf with { Last = action.Change }; // here
}

// since 0.8: 0.7.0 followed the next key only through 'out' arguments.
using System.Collections.Immutable;

public sealed record Tree(ImmutableSortedDictionary<int, int> Parents, int Root)
{
    public static Tree Initial { get; } = new(ImmutableSortedDictionary<int, int>.Empty, 0);
}

[GossipAction] public sealed partial record Selected(int Id);

[GossipStore(typeof(Tree))]
public sealed partial class TheStore
{
    [Reducer] public static Tree Select(Tree tree, Selected action) => tree with { Root = RootOf(tree.Parents, action.Id) };

    private static int RootOf(ImmutableSortedDictionary<int, int> parents, int id)
    {
        var parent = 0;
        Set(ref parent, parents.GetValueOrDefault(id));
        return parent == 0 ? id : RootOf(parents, parent); // SCUT2008
    }

    private static void Set(ref int place, int value) => place = value;
}

// SCUT2008: the next key comes through a 'ref' argument.
using System.Collections.Immutable;

public sealed record Tree(ImmutableSortedDictionary<int, int> Parents, int Root)
{
    public static Tree Initial { get; } = new(ImmutableSortedDictionary<int, int>.Empty, 0);
}

[GossipAction] public sealed partial record Selected(int Id);

[GossipStore(typeof(Tree))]
public sealed partial class TheStore
{
    [Reducer] public static Tree Select(Tree tree, Selected action) => tree with { Root = RootOf(tree.Parents, action.Id) }; // here

    private static int RootOf(ImmutableSortedDictionary<int, int> parents, int id)
    {
        var parent = 0;
        Set(ref parent, parents.GetValueOrDefault(id));
        return parent == 0 ? id : RootOf(parents, parent);
    }

    private static void Set(ref int place, int value) => place = value;
}

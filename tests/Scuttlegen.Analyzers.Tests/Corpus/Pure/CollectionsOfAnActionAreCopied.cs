// silent: the reducer only reads the action's collections, and sorts the set
using System.Collections.Immutable;

public sealed record Till(ImmutableList<int> Articles, ImmutableList<int> Coupons, long Total);

[GossipAction] public sealed partial record Sold(List<int> Articles, HashSet<int> Coupons, Dictionary<int, int> Prices);

public static class TillReducer
{
    [Reducer]
    public static Till Apply(Till state, Sold action) => new(
        state.Articles.AddRange(action.Articles),
        [.. action.Coupons.Order()],
        action.Articles.Sum(article => (long)action.Prices.GetValueOrDefault(article)));
}

// SCUT2005: the outer list is copied, but the state keeps the action's inner lists
using System.Collections.Immutable;

public sealed record Sheet(ImmutableList<IReadOnlyList<int>> Rows);

[GossipAction] public sealed partial record Pasted(List<List<int>> Rows);

public static class SheetReducer
{
    [Reducer]
    public static Sheet Apply(Sheet state, Pasted action) => new(state.Rows.AddRange(action.Rows)); // here
}

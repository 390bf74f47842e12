// silent: Update changes one element, so the order of a hashed dictionary does not show
using System.Collections.Immutable;
using Scuttlegen.Extensions;

public static class Reducers
{
    [Reducer]
    public static Tally Apply(Tally state, Bumped action)
    {
        var counts = ImmutableDictionary<string, long>.Empty.Add("a", state.Value).Add("b", 2).Update(action.Text, count => count + 1);
        var steps = ImmutableArray.Create(1, 2).Update(step => step == action.By, step => -step);
        return state with { Value = counts.UpdateExisting("a", count => count * 2)["a"] + steps[0] };
    }
}

// SCUT2008: follows parents by their ids, which may form a cycle
using System.Collections.Immutable;

public sealed record Drive(ImmutableDictionary<int, int> Links, int Depth);

public sealed record Asked(int Folder);

public static class DriveReducer
{
    [Reducer]
    public static Drive Apply(Drive state, Asked action) => state with { Depth = Depth(state.Links.Remove(0), action.Folder) }; // here

    private static int Depth(ImmutableDictionary<int, int> parents, int folder) =>
        parents.TryGetValue(folder, out var parent) ? Depth(parents, parent) + 1 : 0;
}

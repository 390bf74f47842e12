// silent: counts the levels while it follows parents by their ids
using System.Collections.Immutable;

public sealed record Drive(ImmutableDictionary<int, int> Links, int Depth);

public sealed record Asked(int Folder);

public static class DriveReducer
{
    [Reducer]
    public static Drive Apply(Drive state, Asked action) => state with { Depth = Depth(state.Links, action.Folder, 0) };

    private static int Depth(ImmutableDictionary<int, int> parents, int folder, int level) =>
        level < 32 && parents.TryGetValue(folder, out var parent) ? Depth(parents, parent, level + 1) : level;
}

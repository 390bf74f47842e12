// SCUT2008: finds children by the id of their parent
using System.Collections.Immutable;

public sealed record Drive(ImmutableList<(int Id, int Parent)> Links, int Depth);

public sealed record Asked(int Folder);

public static class DriveReducer
{
    [Reducer]
    public static Drive Apply(Drive state, Asked action) => state with { Depth = Depth(state, action.Folder) }; // here

    private static int Depth(Drive drive, int folder) =>
        1 + drive.Links.Where(link => link.Parent == folder).Sum(child => Depth(drive, child.Id));
}

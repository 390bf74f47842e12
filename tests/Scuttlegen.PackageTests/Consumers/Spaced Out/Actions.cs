using Scuttlegen;

namespace Spaced;

[GossipAction("moved")] public sealed partial record Moved(int By);

public sealed record Place(int At) { public static Place Initial { get; } = new(0); }

public static class Moves
{
    [Reducer] public static Place Apply(Place state, Moved action) => new(state.At + action.By);
}

// Only the first framework has the store, so its line shows that the listings of all frameworks count.
#if !WINDOWS
[GossipStore(typeof(Place))] public sealed partial class PlaceStore;
#endif

namespace Scuttlegen.Simulation.Costs;

[GossipAction("tallied")]
public sealed partial record Tallied(string Text);

public sealed record Tally(int Count)
{
    public static Tally Initial { get; } = new(0);
}

/// <summary>A store without an authority, whose own code costs next to nothing.</summary>
[GossipStore(typeof(Tally))]
public sealed partial class TallyStore
{
    [Reducer]
    public static Tally Add(Tally tally, Tallied action) => new(tally.Count + 1);
}

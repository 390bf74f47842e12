namespace Scuttlegen.Simulation.Costs;

[GossipAction("pressed")]
public sealed partial record ClickerPressed(string Text);

public sealed record Clicker(int Count)
{
    public static Clicker Initial { get; } = new(0);
}

/// <summary>A store without an authority, whose own code costs next to nothing.</summary>
[GossipStore(typeof(Clicker))]
public sealed partial class ClickerStore
{
    [Reducer]
    public static Clicker Add(Clicker clicker, ClickerPressed action) => new(clicker.Count + 1);
}

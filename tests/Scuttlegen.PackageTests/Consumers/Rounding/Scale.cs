using Scuttlegen;

[GossipAction]
public sealed partial record Weighed(double Kilos);

public sealed record Scale(decimal Kilos)
{
    public static Scale Initial { get; } = new(0m);
}

[GossipStore(typeof(Scale))]
public sealed partial class ScaleStore
{
    [Reducer]
    public static Scale Weigh(Scale state, Weighed action) => new((decimal)action.Kilos);
}

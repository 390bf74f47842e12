namespace Scuttlegen.Authority.Tests.Problems;

[GossipAction("paid")]
public sealed partial record Paid(int Amount);

public sealed record Till(int Sum)
{
    public static Till Initial { get; } = new(0);

    [Reducer]
    public static Till Pay(Till till, Paid action) => new(till.Sum + action.Amount);
}

public sealed record WiderTill(int Sum, int Payments = 0)
{
    public static WiderTill Initial { get; } = new(0);

    [Reducer]
    public static WiderTill Pay(WiderTill till, Paid action) => new(till.Sum + action.Amount, till.Payments + 1);
}

[GossipStore(typeof(Till), Name = "till", StateVersion = 1, HasAuthority = true)]
public sealed partial class TillStore;

/// <summary>A later build, whose state has one more member.</summary>
[GossipStore(typeof(WiderTill), Name = "till", StateVersion = 1, HasAuthority = true)]
public sealed partial class WiderTillStore;

/// <summary>A later build, whose snapshots the first one cannot read.</summary>
[GossipStore(typeof(Till), Name = "till", StateVersion = 2, HasAuthority = true)]
public sealed partial class SecondTillStore;

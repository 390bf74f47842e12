namespace Scuttlegen.Testing.Tests.Contract;

[GossipAction("tally.counted")]
public sealed partial record Counted(int By);

/// <summary>The contract file beside this one records this kind as removed. That affects the stores which have no reducer for it.</summary>
[GossipAction("tally.doubled")]
public sealed partial record Doubled;

[GossipAction("tally.halved")]
public sealed partial record Halved;

public readonly record struct Tally(int Sum);

[GossipStore(typeof(Tally), Name = "tally", StateVersion = 1)]
public sealed partial class FirstTallyStore
{
    [Reducer] public static Tally Count(Tally tally, Counted action) => new(tally.Sum + action.By);

    [Reducer] public static Tally Twice(Tally tally, Doubled action) => new(tally.Sum * 2);

    [Reducer] public static Tally Halve(Tally tally, Halved action) => new(tally.Sum / 2);
}

public readonly record struct PlainTally(int Sum);

/// <summary>Has retired <see cref="Doubled"/>, and has never heard of <see cref="Halved"/>.</summary>
[GossipStore(typeof(PlainTally), Name = "tally", StateVersion = 1)]
public sealed partial class PlainTallyStore
{
    [Reducer] public static PlainTally Count(PlainTally tally, Counted action) => new(tally.Sum + action.By);
}

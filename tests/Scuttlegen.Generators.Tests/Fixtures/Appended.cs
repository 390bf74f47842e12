// One kind as two versions of a program know it: with every sort of default that a member can be appended with.
#pragma warning disable SCUT0003, CA1720

using System.Collections.Immutable;
using System.Numerics;

namespace Scuttlegen.Generators.Tests.Fixtures;

public enum Wide : ulong
{
    None,
    Most = ulong.MaxValue,
}

public readonly record struct Sized(int Width, string? Label);

[GossipAction("appended")]
public sealed partial record Before(int A);

[GossipAction("appended")]
public sealed partial record After(
    int A,
    decimal Price = -1.50m, decimal? Rebate = 0.0m, Wide Wide = Wide.Most, Wide? MaybeWide = Wide.Most, Depth Depth = Depth.Deep, char Quote = '\'', char? Line = '\u2028',
    string Text = "a \"b\"\\\n\0é\u2028{0}", string? Nothing = null, DateTime Time = default, Guid Id = default, bool Flag = true, byte Small = 255, sbyte Least = sbyte.MinValue,
    long Long = long.MinValue, ulong Unsigned = ulong.MaxValue, uint? Count = uint.MaxValue, float Single = float.Epsilon, double Real = double.MinValue, double Zero = -0.0,
    float Infinite = float.NegativeInfinity)
{
    public Figure? Figure { get; init; }

    public (int X, string? Y) Pair { get; init; }

    public Sized Sized { get; init; }

    public ImmutableArray<Sized> Many { get; init; }

    public ReadOnlyMemory<float> Block { get; init; }

    public BigInteger Integer { get; init; }

    public Half Half { get; init; }

    public Money Money { get; init; }

    public TimeOnly? At { get; init; }
}

[GossipAction("appended")]
public sealed partial record AfterWithPair(int A, (int X, string Name) Pair);

[GossipAction("appended")]
public sealed partial record AfterWithText(int A, Labelled Label);

public readonly record struct Labelled(Lettering Inner);

public readonly record struct Lettering(string Text);

public sealed record Packing(int Size = 6)
{
    public string Unit { get; init; } = "box";
}

[GossipAction("appended")]
public sealed partial record AfterWithInitializers(int A)
{
    private static readonly TimeSpan Usual = TimeSpan.FromMinutes(5);

    public bool IsVisible { get; init; } = true;

    public long? Count { get; init; } = 1;

    public Depth Depth { get; init; } = Depth.Deep;

    public string Text { get; init; } = string.Empty;

    public required string Label { get; init; } = "none";

    public TimeSpan Timeout { get; init; } = Usual;

    public ImmutableList<string> Tags { get; init; } = ["new"];

    public Packing Packing { get; init; } = new();

    public int Twice { get; init; } = A * 2;

    public Guid Id { get; init; } = Guid.NewGuid();
}

[GossipAction("appended")]
public sealed partial record AfterWithConstructor
{
    public AfterWithConstructor() => Count = 7;

    public int A { get; init; }

    public int Count { get; init; }
}

public sealed record Quota(int Used, int Most)
{
    public int Peak { get; init; } = Used;
}

public sealed record Tariff(int A, Quota Quota, int Limit, int Free = 1)
{
    public static Tariff Initial { get; } = new(0, new(0, Most: 5), Limit: 10, Free: 2) { Currency = "EUR" };

    public string? Currency { get; init; }

    [Reducer]
    public static Tariff Set(Tariff state, Before action) => state with { A = action.A };
}

[GossipStore(typeof(Tariff), StateVersion = 1)]
public sealed partial class TariffStore;

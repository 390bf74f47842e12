using System.Collections.Immutable;
using System.Globalization;
using Scuttlegen.Testing;

namespace Scuttlegen.Crdt.Tests;

public sealed class PrintingTests
{
    private static readonly Dot First = Peers.Dot(1, 1);
    private static readonly Stamp Stamp = new(1, First.Source);

    [Fact]
    public void Every_type_prints_itself() => Assert.All(
        typeof(Dot).Assembly.GetExportedTypes()
            .Where(type => type is { IsClass: true, IsNested: false } && type.GetInterface(typeof(ICrdt<>).Name) is not null),
        type => Assert.Equal(type, type.GetMethod(nameof(ToString), [])!.DeclaringType));

    [Fact]
    public void Values_are_printed()
    {
        var tree = ReplicatedTree<string>.Empty.Create(TreeNodeId.Root, "a", First, Stamp).Value;
        Assert.Equal("[a [b]]", tree.Create(new TreeNodeId(First), "b", First with { N = 1 }, Stamp).Value.ToString());
        Assert.Equal("[k: [1]]", ORMultiMap<string, int>.Empty.Add("k", 1, First).Value.ToString());
        Assert.Equal("[a, b]", GSet<string>.Empty.Add("b").Value.Add("a").Value.ToString());
        Assert.Equal("(never written) False []", $"{LWWRegister<int>.Empty} {EWFlag.Empty} {TextMarks.Empty}");
        Assert.Equal("null", LWWRegister<string?>.Empty.Set(null, Stamp).Value.ToString());
        Assert.Equal("[[1, 2], []]", Printer.List<ImmutableArray<byte>>([[1, 2], default]));
    }

    [Fact]
    public void The_culture_has_no_effect_and_is_kept()
    {
        var original = CultureInfo.CurrentCulture;
        var odd = new CultureInfo("") { NumberFormat = { NegativeSign = "~", NumberDecimalSeparator = "," } };
        odd.DateTimeFormat.ShortDatePattern = "yy";
        CultureInfo.CurrentCulture = odd;
        try
        {
            Assert.Equal("-2", PNCounter.Empty.Add(First.Source, -2).Value.ToString());
            Assert.Equal("[Price { Amount = -1.5, Day = 01/02/2026 }]", Printer.Set([new Price(-1.5m, new DateOnly(2026, 1, 2))]));
            Assert.Same(odd, CultureInfo.CurrentCulture);
        }
        finally
        {
            CultureInfo.CurrentCulture = original;
        }
    }

    [Fact]
    public void Length_and_work_are_limited()
    {
        var visited = 0;
        Assert.Equal(501, Printer.Value(Enumerable.Range(0, 100_000).Select(_ => visited++)).Length);
        Assert.InRange(visited, 1, 250);
        Assert.Equal("(10001 items)", Printer.Set(new int[10_001]));
        Assert.EndsWith("x…", Printer.Value(new string('x', 499) + "😀"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_reducer_gets_the_type_name_as_in_released_logs()
    {
        var network = new SimulatedNetwork<BinderStore, Binder>(peers: 1);
        network.Dispatch(0, new BinderPrinted());
        Assert.Equal("Scuttlegen.Crdt.ORSet`1[System.Int32]", network[0].Status.ToString());
    }

    private sealed record Price(decimal Amount, DateOnly Day);
}

using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Emit;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Members;

/// <summary>What an instance holds and no member on the wire shows is an error in an action, and leaves a state without a canonical form.</summary>
public sealed class UnsentDataTests
{
    [Theory]
    [InlineData("internal readonly struct P(int x) { public int Twice() => 2 * x; }", "x")]
    [InlineData("internal class P(int x) { public P() : this(1) { } public int Twice => 2 * x; }", "x")]
    [InlineData("internal partial class P(int x) { public P() : this(1) { } }\ninternal partial class P { public int Twice() => 2 * x; }", "x")]
    [InlineData("internal class P(int x) { public P() : this(1) { } public int X { get; init; } = x; public int Sum => X + x; }", "x")]
    [InlineData("internal sealed record P { private int _n; public P With(int n) => this with { _n = n }; }", "_n")]
    [InlineData("internal sealed record P { private int N { get; init; } public P With(int n) => this with { N = n }; }", "N")]
    [InlineData("internal sealed record P { protected internal int M { get; init; } private protected int N { get; init; } public P With(int n) => this with { N = n }; }", "N")]
    [InlineData("internal struct P { private readonly int _n; public P(int n) => _n = n; public int Half => _n / 2; }", "_n")]
    [InlineData("internal sealed record P(int X) { private readonly Guid _id = Guid.NewGuid(); public Guid Id() => _id; }", "_id")]
    [InlineData("internal sealed record P(int X) { private readonly DateTime _at = DateTime.UtcNow; public DateTime At() => _at; }", "_at")]
    [InlineData("internal sealed class P { public event Action? Changed; public void Change() => Changed?.Invoke(); }", "Changed")]
    [InlineData("internal interface IN { int N { get; set; } } internal sealed class P : IN { int IN.N { get; set; } }", "IN.N")]
    [InlineData("internal class Base { public int N { get; set; } } internal sealed class P : Base { public new string N { get; init; } = \"\"; }", "N")]
    [InlineData("internal class Base { private int _n; public void Set(int n) => _n = n; public int Get() => _n; } internal sealed class P : Base { }", "_n")]
    [InlineData("internal sealed class Box<T> { private T? _n; public void Set(T n) => _n = n; public T? Get() => _n; } internal sealed class P { public Box<int>? Box { get; init; } }", "Box._n")]
    [InlineData("[System.Runtime.CompilerServices.InlineArray(4)] internal struct P { public int First; }", "its items")]
    [InlineData("internal sealed class P : List<int>;", "List")]
    [InlineData("internal sealed record P(int X) { private Guid? _id; public Guid Id() => _id ??= Guid.NewGuid(); }", "_id")]
    [InlineData("internal sealed record P(int X) { private readonly Lazy<Guid> _id = new(() => Guid.NewGuid()); public Guid Id() => _id.Value; }", "_id")]
    [InlineData("internal sealed class P { private static int _made; private readonly int _number = ++_made; public int Number() => _number; }", "_number")]
    [InlineData("internal sealed class P { private readonly DateTime _at; public P() { var now = DateTime.UtcNow; _at = now; } public DateTime At() => _at; }", "_at")]
    [InlineData("internal sealed record P(int X) { private string? _by; public P By(string name) { _by ??= name; return this; } public string? Name() => _by; }", "_by")]
    [InlineData("internal sealed class P { private int _count; public int Next() => ++_count; }", "_count")]
    [InlineData("internal sealed class P { private bool _started; public void Start() { if (!_started) _started = true; } public bool HasStarted() => _started; }", "_started")]
    [InlineData("internal sealed class P { private bool _started; public void Start() => Begin(); private void Begin() { _started = true; } public bool HasStarted() => _started; }", "_started")]
    [InlineData("internal sealed class P { private readonly List<string> _lines = []; public IReadOnlyList<string> Lines => _lines; public void Add(string line) => _lines.Add(line); }", "_lines")]
    [InlineData("internal sealed class P { private readonly int[,] _cells = new int[8, 8]; public int this[int x, int y] { get => _cells[x, y]; set => _cells[x, y] = value; } }", "_cells")]
    [InlineData("internal sealed class P { private readonly Dictionary<string, int> _votes = []; public int Of(string name) => _votes[name]; public void Vote(string name) => _votes[name]++; }", "_votes")]
    public async Task Data_that_would_be_lost_is_an_error(string types, string name)
    {
        const string Action = "\n[GossipAction] internal sealed partial record A(P Value);";
        var (_, output) = GeneratorRun.Run(GeneratorRun.Compile("using System; using System.Collections.Generic; using Scuttlegen;\n" + types + Action));
        var found = Assert.Single(await GeneratorRun.Analyze(output));
        Assert.Equal("SCUT3001", found.Id);
        Assert.StartsWith($"'Value.{name}' would not reach other peers: ", found.GetMessage(null), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("internal readonly partial struct A(int x) { public override string ToString() => \"\" + x; }", "x")]
    [InlineData("internal sealed partial record A(int X) { private int _y; public A With(int y) => this with { _y = y }; }", "_y")]
    [InlineData("internal sealed partial class A { public event Action? Changed; public void Change() => Changed?.Invoke(); }", "Changed")]
    public async Task An_action_is_told_at_the_member_itself(string action, string name) =>
        Assert.Equal(["SCUT3001 " + name], await Program.Findings("[GossipAction] " + action));

    [Theory]
    [InlineData("get; init;", "implement it as a public property with an init accessor, after the others")]
    [InlineData("get; set;", "implement it as a public property, after the others")]
    public async Task The_way_out_is_a_property_that_the_interface_allows(string accessors, string wayOut)
    {
        var source = $"using Scuttlegen;\ninternal interface IN {{ int N {{ {accessors} }} }}\n"
            + $"[GossipAction] internal sealed partial class A : IN {{ int IN.N {{ {accessors} }} }}";
        var found = Assert.Single(await GeneratorRun.Analyze(GeneratorRun.Run(GeneratorRun.Compile(source)).Output));
        Assert.EndsWith("; " + wayOut, found.GetMessage(null), StringComparison.Ordinal);
    }

    /// <summary>What every peer has anyway is nobody's loss.</summary>
    [Theory]
    [InlineData("internal sealed record P(int X) { private readonly object _gate = new(); public object Gate() => _gate; }")]
    [InlineData("internal sealed record P(int X) { private readonly int _twice = 2 * X; public int Twice() => _twice; }")]
    [InlineData("internal sealed record P(int X) { private string? _text; public string Text() => _text ??= \"n\" + X; }")]
    [InlineData("internal sealed record P(int X) { [NonSerialized] private int _reads; public int Read() => ++_reads; }")]
    [InlineData("internal sealed record P(int X) { private int _hash; public int Hash() { if (_hash == 0) _hash = 31 * X; return _hash; } }")]
    [InlineData("internal sealed record P(string X) { private string? _text; private bool _isKnown; public string Text { get { if (!_isKnown) { _text = X.Trim(); _isKnown = true; } return _text!; } } }")]
    [InlineData("internal sealed record P(string X) { private string[]? _parts; public int Count() { Split(); return _parts!.Length; } private void Split() { if (_parts is null) _parts = X.Split(' '); } }")]
    [InlineData("internal sealed record P(string X) { private string? _text; public string Text() { var text = _text; if (text == null) { text = X + \"!\"; _text = text; } return text; } }")]
    [InlineData("internal sealed record P(string X) { private string? _first; private void Split() { _first = X.Split(' ')[0]; } public string First { get { if (_first is null) Split(); return _first!; } } }")]
    [InlineData("internal sealed record P(string X) { private string? _text; public string Text => System.Threading.LazyInitializer.EnsureInitialized(ref _text, () => X.Trim()); }")]
    [InlineData("internal sealed record P(ImmutableArray<int> X) { private int _sum = -1; public int Sum() { if (_sum < 0) { _sum = 0; foreach (var x in X) _sum += x; } return _sum; } }")]
    [InlineData("internal sealed record P(int X) { private readonly Dictionary<int, string> _texts = []; public string Text(int width) { if (!_texts.TryGetValue(width, out var text)) _texts[width] = text = new string('x', width); return text; } }")]
    [InlineData("internal sealed class P { private readonly Dictionary<string, int> _places = []; public ImmutableArray<string> X { get; init; } = []; public int Of(string x) { if (_places.Count == 0) for (var i = 0; i < X.Length; i++) _places[X[i]] = i; return _places[x]; } }")]
    [InlineData("internal sealed record P(int X) { private readonly string _text = X.ToString(CultureInfo.InvariantCulture); public string Text() => _text; }")]
    [InlineData("internal sealed record P(ImmutableArray<string> X) { private readonly ImmutableHashSet<string> _set = X.ToImmutableHashSet(StringComparer.Ordinal); public bool Has(string x) => _set.Contains(x); }")]
    [InlineData("internal sealed class P { private double _length; public P(double x, double y) { X = x; Y = y; _length = Math.Sqrt(X * X + Y * Y); } public double X { get; } public double Y { get; } public double Length() => _length; }")]
    [InlineData("internal abstract record Base(string Name) { private readonly string _label = Name.Trim(); public string Label() => _label; } internal sealed record P(string Name, int X) : Base(Name);")]
    [InlineData("internal sealed class P { private readonly int[] _table = Squares(); private static int[] Squares() => Enumerable.Range(0, 9).Select(n => n * n).ToArray(); public int X { get; init; } public int Square() => _table[X]; }")]
    [InlineData("internal sealed class P : System.ComponentModel.INotifyPropertyChanged { public int X { get; init; } public event System.ComponentModel.PropertyChangedEventHandler? PropertyChanged; }")]
    [InlineData("internal sealed class P { [field: NonSerialized] public event Action? Changed; public void Change() => Changed?.Invoke(); }")]
    [InlineData("internal sealed class P { [field: NonSerialized] private int N { get; set; } public int Next() => ++N; }")]
    [InlineData("internal readonly struct P { private readonly int _length; public P(int from, int to) { From = from; To = to; _length = Math.Abs(to - from); } public int From { get; } public int To { get; } public int Length() => _length; }")]
    [InlineData("internal sealed class P(int x) { public int X { get; } = x; }")]
    [InlineData("internal readonly struct P(long cents) { public long Cents { get; } = cents; public override string ToString() => $\"{Cents / 100}.{Cents % 100:00}\"; }")]
    [InlineData("internal sealed class P(int x) { public int X => x; public static int Of(int x) => x; }")]
    [InlineData("internal sealed class P : EventArgs { public int X { get; init; } }")]
    [InlineData("[System.Runtime.CompilerServices.InlineArray(1)] internal struct P { public int First; }")]
    public async Task What_every_peer_makes_again_is_none(string types, params string[] expected)
    {
        var found = await Program.Findings(types + "\n[GossipAction] internal sealed partial record A(P Value);");
        Assert.Equal(expected, found.Select(f => f[..8]));
    }

    [Theory]
    [InlineData("internal readonly struct P(int x) { public int Twice() => 2 * x; }")]
    [InlineData("internal sealed class P { public event Action? Changed; public void Change() => Changed?.Invoke(); }")]
    [InlineData("internal interface IN { int N { get; set; } } internal sealed class P : IN { int IN.N { get; set; } }")]
    [InlineData("internal class Base { public int N { get; set; } } internal sealed class P : Base { public new string N { get; init; } = \"\"; }")]
    [InlineData("[System.Runtime.CompilerServices.InlineArray(4)] internal struct P { public int First; }")]
    public async Task A_state_with_such_data_has_no_canonical_form(string types)
    {
        const string Store = """

            internal sealed record S(P Value) { public static S Initial { get; } = new(new P()); }
            [GossipAction] internal sealed partial record A(int By);
            internal static class R { [Reducer] internal static S M(S state, A action) => state; }
            [GossipStore(typeof(S))] internal sealed partial class TheStore;
            """;
        Assert.Equal(["SCUT4001 Value"], await Program.Findings(types, Store));
        var (files, _) = GeneratorRun.Run(GeneratorRun.Compile("using System; using Scuttlegen;\n" + types + Store));
        Assert.DoesNotContain("HasStateCodec", files["TheStore.GossipStore.g.cs"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("public event Action? Changed; public void Change() => Changed?.Invoke();", "Changed")]
    [InlineData("private int _n; public S Of(int n) => this with { _n = n };", "_n")]
    [InlineData("public GCounter B { get; init => field = value.Merge(A); } = GCounter.Empty;", "B")]
    public async Task A_CRDT_state_merges_all_it_holds(string member, string name) => Assert.Equal(
        ["SCUT4012 " + name],
        await Program.Findings("[Scuttlegen.Crdt.CrdtState] internal sealed partial record S(GCounter A) { " + member + " }", store: ""));

    [Theory]
    [InlineData("public struct Money { private long _cents; public static Money Of(long cents) => new() { _cents = cents }; public override string ToString() => \"\" + _cents; }", true)]
    [InlineData("public sealed class Money { private long _cents; public static Money Of(long cents) => new() { _cents = cents }; public override string ToString() => \"\" + _cents; }", true)]
    [InlineData("public sealed record Money(string Currency, long Cents);", false)]
    [InlineData("public sealed record Money { public string Currency { get; init; } = \"\"; private string _text = \"\"; public string Text { get => _text; init => _text = value; } }", false)]
    [InlineData("public sealed class Money { public Money(long cents) => Cents = cents; public long Cents { get; } }", false)]
    [InlineData("public sealed record Money;", false)]
    [InlineData("public readonly record struct Money(long Cents);", false)]
    [InlineData("public sealed record Money(long Cents) { private readonly string _text = \"n\" + Cents; public string Text => _text; public Money Add(Money other) => new(Cents + other.Cents); }", false)]
    [InlineData("public sealed class Money { public long Cents { get; set; } public event System.Action? Changed; public void Change() => Changed?.Invoke(); }", false)]
    [InlineData("public struct Money { public long Cents { get; init; } }", false)]
    [InlineData("public sealed record Money(string Currency, long Cents) { private string? _text; public string Text => _text ??= Currency + Cents; }", false)]
    [InlineData("public sealed class Money { private readonly int _length; public Money(string currency) { Currency = currency; _length = currency.Length; } public string Currency { get; } public int Length => _length; }", false)]
    public async Task Types_of_other_assemblies_are_seen_by_their_metadata(string type, bool isRefused)
    {
        var library = GeneratorRun.Compile("#pragma warning disable CS1591\nnamespace Lib;\n" + type).WithAssemblyName("Lib");
        foreach (var options in new[] { null, new EmitOptions(metadataOnly: true, includePrivateMembers: false) })
        {
            using var image = new MemoryStream();
            Assert.Empty(library.Emit(image, options: options, cancellationToken: TestContext.Current.CancellationToken).Diagnostics);
            var references = library.References.Append(MetadataReference.CreateFromImage(image.ToArray()));
            var consumer = GeneratorRun.Compile([("A.cs", "using Scuttlegen;\n[GossipAction] internal sealed partial record A(Lib.Money Price);")], references: references);
            var found = await GeneratorRun.Analyze(GeneratorRun.Run(consumer).Output);
            Assert.Equal(isRefused ? ["SCUT3001"] : [], found.Select(d => d.Id).Where(id => id != "SCUT3030"));
        }
    }

    [Theory]
    [InlineData("public sealed class Key { private readonly string _text; private Key(string text) => _text = text; public static Key Of(string text) => new(text); public override string ToString() => _text; }")]
    [InlineData("public sealed class Key { private long _n; public static Key Of(long n) => new() { _n = n }; public override string ToString() => \"\" + _n; }")]
    public async Task The_way_out_for_a_type_of_another_assembly_is_a_codec(string type)
    {
        using var image = new MemoryStream();
        var library = GeneratorRun.Compile("#pragma warning disable CS1591\nnamespace Lib;\n" + type).WithAssemblyName("Lib");
        Assert.Empty(library.Emit(image, cancellationToken: TestContext.Current.CancellationToken).Diagnostics);
        var references = library.References.Append(MetadataReference.CreateFromImage(image.ToArray()));
        var consumer = GeneratorRun.Compile([("A.cs", "using Scuttlegen;\n[GossipAction] internal sealed partial record A(Lib.Key Key);")], references: references);
        var found = Assert.Single(await GeneratorRun.Analyze(GeneratorRun.Run(consumer).Output));
        Assert.EndsWith(" declare a codec for 'Key', [assembly: GossipCodec<Key, TCodec>]", found.GetMessage(null), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_base_type_in_two_parts_has_no_order()
    {
        var sources = new[] { "internal partial class Base { public int X { get; init; } }", "internal partial class Base { public int Y { get; init; } }", "[Scuttlegen.GossipAction] internal sealed partial class A : Base;" };
        var found = Assert.Single(await GeneratorRun.Analyze(GeneratorRun.Run(GeneratorRun.Compile(sources)).Output));
        Assert.Equal("SCUT3002", found.Id);
        Assert.Contains("in the order of this build: X, Y", found.GetMessage(null), StringComparison.Ordinal);
    }
}

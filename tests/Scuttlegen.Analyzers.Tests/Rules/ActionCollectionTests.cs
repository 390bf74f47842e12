using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Libraries;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>What reducers may do with the collections of an action, whichever project declares the types around them.</summary>
public sealed class ActionCollectionTests
{
    private const string Domain =
        """
        public sealed class Line { public int Count { get; set; } }
        public sealed record Crate(List<int> Items);
        public sealed record Tariff(IReadOnlyDictionary<int, int> Prices);
        public sealed record Order(IList<Line> Lines, Crate[] Crates, HashSet<int> Tags)
        {
            public Order Copy() => this with { Lines = Lines.ToList() };
        }
        public sealed class Account
        {
            private Account() { }
            public int Balance { get; private set; }
            public List<int> Payments { get; private set; } = [];
            public void Pay(int sum) => Balance += sum;
        }
        public sealed class Draft { public List<int> Items { get; } = []; }
        """;

    private const string Types =
        """
        [GossipAction] public sealed record Sent(
            List<int> List, IList<int> Listed, Dictionary<int, int> Map, IReadOnlyDictionary<int, int> Lookup, List<List<int>> Lists,
            ImmutableDictionary<int, int> Frozen, HashSet<string> Words, Order Order, Crate Crate, Tariff Tariff, Account Account);
        public sealed record State(
            int Number, IEnumerable<int> Items, IReadOnlyDictionary<int, int> Lookup, ImmutableList<IReadOnlyList<int>> Lists,
            ImmutableSortedDictionary<int, IReadOnlyList<int>> ByKey, ReadOnlyCollection<int> View, Tariff Tariff, object Any);
        """;

    private const string Statements =
        """
        a.List.Sort(); // SCUT2002
        a.Listed[0] = 1; // SCUT2002
        ((Dictionary<int, int>)a.Lookup).Clear(); // SCUT2002
        System.Runtime.InteropServices.CollectionsMarshal.GetValueRefOrNullRef(a.Map, 1) = 2; // SCUT2002
        a.Words.GetAlternateLookup<ReadOnlySpan<char>>().Remove("a"); // SCUT2002
        a.Crate.Items.Add(1); // SCUT2002
        (a.Crate with { }).Items.Clear(); // SCUT2002
        new Crate(a.List).Items.Clear(); // SCUT2002
        a.Order.Crates[0].Items.Clear(); // SCUT2002
        foreach (var line in a.Order.Lines) line.Count++; // SCUT2002
        a.Account.Pay(1); // SCUT2002
        a.Account.Payments.Clear(); // SCUT2002
        s = s with { Items = a.Crate.Items }; // SCUT2005
        s = s with { Items = a.Listed }; // SCUT2005
        s = s with { View = a.Listed.AsReadOnly() }; // SCUT2005
        s = s with { View = new(a.List) }; // SCUT2005
        s = s with { Lookup = a.Lookup }; // SCUT2005
        s = s with { Lists = s.Lists.AddRange(a.Lists) }; // SCUT2005
        s = s with { Lists = [.. a.Lists] }; // SCUT2005
        s = s with { ByKey = s.ByKey.SetItem(1, a.List) }; // SCUT2005
        s = s with { Tariff = a.Tariff }; // SCUT2005
        s = s with { Tariff = new(a.Map) }; // SCUT2005
        s = s with { Any = a.Crate }; // SCUT2005
        s = s with { Number = a.Order.Tags.First() }; // SCUT1008
        s = s with { Items = a.Tariff.Prices.Values.ToImmutableList() }; // SCUT1008
        s = s with { Items = a.Order.Tags.Order().ToImmutableList(), Number = a.Lookup.Values.Sum() + a.Map[1] }; //
        s = s with { Lookup = a.Frozen, Tariff = new(a.Tariff.Prices.ToImmutableDictionary()) }; //
        s = s with { Lists = s.Lists.AddRange(a.Lists.Select(list => list.ToImmutableList())) }; //
        s = s with { ByKey = s.ByKey.SetItem(1, [.. a.List]), View = new(a.Listed.ToList()) }; //
        foreach (var line in a.Order.Lines) s = s with { Number = line.Count }; //
        (a.Crate with { Items = [.. a.List] }).Items.Clear(); //
        a.Order.Copy().Lines.Clear(); //
        """;

    [Theory]
    [InlineData("source")]
    [InlineData("project")]
    [InlineData("metadata")]
    public Task Reducers_neither_change_nor_keep_them_nor_use_their_order(string domain) => CheckAsync(domain, Types, Statements);

    // In the same project, SCUT4002 reports the member.
    [Fact]
    public Task A_record_of_another_project_must_not_bring_its_list_into_the_state() => CheckAsync(
        "metadata",
        "[GossipAction] public sealed record Sent(Crate Crate); public sealed record State(ImmutableList<Crate> Crates);",
        "s = new(s.Crates.Add(a.Crate)); // SCUT2005");

    [Fact]
    public Task The_list_of_a_local_action_must_not_be_changed_either() => CheckAsync(
        "metadata",
        "[LocalAction] public sealed record Sent(Crate Crate); public sealed record State;",
        "a.Crate.Items.Clear(); // SCUT2002");

    [Fact]
    public Task A_list_that_is_not_sent_is_not_followed_without_its_code() => CheckAsync(
        "metadata", "[GossipAction] public sealed record Sent(Draft Draft); public sealed record State;", "a.Draft.Items.Clear(); //");

    [Fact]
    public Task Nor_is_a_list_in_a_type_with_a_declared_codec() => CheckAsync(
        "metadata",
        """
        [assembly: GossipCodec<Crate, Scuttlegen.Wire.TypeConverterCodec<Crate>>]
        [GossipAction] public sealed record Sent(Crate Crate);
        public sealed record State;
        """,
        "a.Crate.Items.Clear(); //");

    private static async Task CheckAsync(string domain, string types, string statements)
    {
        var expected = statements.ReplaceLineEndings("\n").Split('\n');
        var bodies = expected.Select(static line => line.Split(" //")[0]).ToList();
        var reducers = bodies.Select(static (body, index) =>
            $"public static class R{index} {{ [Reducer] public static State Apply(State s, Sent a) {{ {body} return s; }} }}\n");
        var program = Programs.Compile(
            ("Test.cs", string.Concat(reducers)),
            ("Types.cs", "global using System.Collections.Immutable; global using System.Collections.ObjectModel;" + types),
            ("Domain.cs", domain == "source" ? Domain : ""));
        var library = LibraryFolder.Library("Domain", Domain);
        if (domain == "project") program = program.AddReferences(library.ToMetadataReference());
        if (domain == "metadata")
            program = program.AddReferences(MetadataReference.CreateFromImage(LibraryFolder.Emit(library, isReferenceAssembly: true)));

        var found = (await Analysis.BuildAsync(program)).Where(static one => one.Severity >= DiagnosticSeverity.Warning)
            .ToLookup(Analysis.LineOf, static one => " " + one.Id);

        var wrong = bodies.Select((body, index) => $"{body} //{string.Concat(found[index + 1])}").Except(expected).ToList();
        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }
}

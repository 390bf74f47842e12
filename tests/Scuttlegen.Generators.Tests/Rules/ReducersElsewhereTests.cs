using System.Globalization;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Rules;

/// <summary>SCUT0002 of a store whose reducers stand in a referenced project: it names one, and what it says helps.</summary>
public sealed class ReducersElsewhereTests
{
    private const string Types = """
        using Scuttlegen;
        namespace Lib;
        [GossipAction] public sealed partial record Inc(int By);

        """;

    private const string State = "public sealed record Counter(int Value) { public static Counter Initial { get; } = new(0); }\n";
    private const string Apply = "[Reducer] public static Counter Apply(Counter state, Inc action) => new(state.Value + action.By);";
    private const string Store = "using Scuttlegen; using Lib;\n[GossipStore(typeof(Counter))] public sealed partial class CounterStore;\n";

    [Fact]
    public async Task It_is_named_with_ways_out_that_work()
    {
        const string Outside = Types + State + "public static class Rules { " + Apply + " }";
        var found = Assert.Single(await Find(Outside, Store));
        Assert.Equal("SCUT0002", found.Id);
        Assert.Equal(
            "The store 'CounterStore' has no reducer for its state 'Counter': 'Rules.Apply' stands in the project 'Lib', and only this project is searched for reducers; "
            + "declare one here that calls it, or move 'Apply' into the type 'Counter' itself, which brings its public reducers along",
            found.GetMessage(CultureInfo.InvariantCulture));

        Assert.Empty(await Find(Outside, Store + "public static class Here { [Reducer] public static Counter Apply(Counter state, Inc action) => Rules.Apply(state, action); }"));
        Assert.Empty(await Find(Types + State.Replace("new(0); }", "new(0); " + Apply + " }", StringComparison.Ordinal), Store));
    }

    [Fact]
    public async Task Without_any_the_message_says_how_one_is_declared()
    {
        var found = Assert.Single(await Find(Types + State, Store));
        Assert.EndsWith("declare a static method [Reducer] Counter Method(Counter state, TAction action)", found.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    [Fact]
    public async Task For_a_table_the_message_names_the_attribute_that_allows_edits()
    {
        static string App(string attribute) => $$"""
            using Scuttlegen;
            using Scuttlegen.Tables;
            [Row] public sealed partial record Item(int Id, string Name);
            public sealed record Shop({{attribute}} Table<int, Item> Items);
            [GossipStore(typeof(Shop))] public sealed partial class ShopStore;
            """;

        const string Advised = "[EditedBy(AccessRole.Writer)]";
        var message = Assert.Single(await Find(State, App(""))).GetMessage(CultureInfo.InvariantCulture);
        Assert.Contains($"put {Advised} on the table 'Items'", message, StringComparison.Ordinal);
        Assert.Empty(await Find(State, App(Advised)));
    }

    private static async Task<IReadOnlyList<Microsoft.CodeAnalysis.Diagnostic>> Find(string library, string app)
    {
        var (_, output) = GeneratorRun.Run(GeneratorRun.Compile(library).WithAssemblyName("Lib"));
        var consumer = GeneratorRun.Compile([("App.cs", app)], references: GeneratorRun.ReferencesAnd(output));
        return (await GeneratorRun.Analyze(GeneratorRun.Run(consumer).Output)).RemoveAll(static found => found.Id == "SCUT3030");
    }
}

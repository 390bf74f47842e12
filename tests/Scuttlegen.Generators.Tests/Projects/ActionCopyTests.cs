namespace Scuttlegen.Generators.Tests.Projects;

/// <summary>Code that reads an update cannot change the log through the action's mutable parts.</summary>
public sealed class ActionCopyTests
{
    private const string Domain = """
        public sealed class Line { public int N { get; set; } }
        public sealed record Sheet(List<int> All);
        public sealed class Gross(int amount) { public int Amount { get; } = amount * 2; }
        """;

    [Theory]
    [InlineData("List<int>", "[5]", "[0]")]
    [InlineData("int[]", "[5]", "[0]")]
    [InlineData("int[]", "[.. new int[2000], 5]", "[^1]")]
    [InlineData("ImmutableArray<Line>", "[new() { N = 5 }]", "[0].N")]
    [InlineData("Sheet", "new Sheet([5])", ".All[0]")]
    [InlineData("Inner", "new Inner(new() { [1] = 5 })", ".Map[1]")]
    public async Task A_change_of_a_read_action_stays_with_its_reader(string type, string value, string number) => Assert.Equal(
        "True True; 5 5 True; 15",
        await RunAsync(type, value, number, $$"""
            store.Dispatch(Make());
            store.Dispatch([Make(), Make()]);
            var log = store.History;
            var first = log[0];
            var areEqual = $"{Equals(first.Action, log[0].Action)} {Equals(log[1].Action, log[1].Action)}";
            foreach (var part in log.SelectMany(update => update.GetParts())) ((Act)part.Action!).Value{{number}} = 0;
            var again = $"{((Act)first.Action!).Value{{number}}} {((Act)log[1].GetParts()[1].Action!).Value{{number}}} {first == log[0]}";
            return $"{areEqual}; {again}; {log.WithStates().Last().Item2.Sum}";
            """));

    [Theory]
    [InlineData(100)]
    [InlineData(2000)]
    public async Task Reading_an_unchanged_copy_again_allocates_nothing_for_its_items(int items)
    {
        var bytes = await RunAsync("IReadOnlyList<int>", $"new int[{items}]", ".Count", """
            store.Dispatch([Make(), Make()]);
            var update = store.History[0];
            var held = update.Action;
            var before = GC.GetAllocatedBytesForCurrentThread();
            for (var i = 0; i < 1000; i++) GC.KeepAlive(update.Action);
            GC.KeepAlive(held);
            return $"{(GC.GetAllocatedBytesForCurrentThread() - before) / 1000}";
            """);
        Assert.InRange(int.Parse(bytes, System.Globalization.CultureInfo.InvariantCulture), 0, 99);
    }

    [Fact]
    public async Task The_inverse_of_an_undo_gets_a_copy() => Assert.Equal("5", await RunAsync("List<int>", "[5]", "[0]", """
        var undo = new Scuttlegen.Undo.UndoStack<State>(store).For<Act>((action, _) => { action.Value[0] = -5; return action; });
        undo.Dispatch(Make());
        undo.Undo();
        return $"{store.History.WithStates().First().Item2.Sum}";
        """));

    [Fact]
    public async Task A_type_that_changes_when_it_is_read_is_refused()
    {
        var refused = await Assert.ThrowsAsync<ActionRefusedException>(
            () => RunAsync("Gross", "new Gross(5)", ".Amount", "store.Dispatch(Make()); return \"\";"));
        Assert.Contains("'Gross' changes the value again", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ImmutableHashSet", "False")]
    [InlineData("IReadOnlyList", "True")]
    public async Task Only_an_action_that_can_be_changed_is_copied(string collection, string isCopied) => Assert.Equal(
        isCopied,
        await RunAsync($"(DateTime, {collection}<int>)", "default", ".Item2.Count", "return $\"{TheStore.Copies}\";"));

    private static async Task<string> RunAsync(string type, string value, string number, string body)
    {
        var build = await TwoProjects.Build(Domain, $$"""
            [GossipAction] public sealed partial record Act({{type}} Value);
            [GossipAction] public sealed partial record Inner(Dictionary<int, int> Map);
            public sealed record State(int Sum = 0);
            [GossipStore(typeof(State))]
            public sealed partial class TheStore
            {
                public static bool Copies => new GossipTable().HasMutableParts(0);
                [Reducer] public static State Apply(State state, Act action) => new(state.Sum + action.Value{{number}});
            }
            public static class Program
            {
                static Act Make() => new(Value: {{value}});
                public static async Task<string> Run() { await using var store = await TheStore.OpenAsync(); {{body}} }
            }
            """);
        return await build.Call<Task<string>>("Run");
    }
}

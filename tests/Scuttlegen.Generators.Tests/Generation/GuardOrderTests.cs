using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>Guards run as declared, and their order is no part of a store's contract.</summary>
public sealed class GuardOrderTests
{
    private const string Program = """
        [GossipAction] public sealed partial record A(int From);
        public sealed record S(int V = 0);
        [GossipStore(typeof(S))] public sealed partial class TheStore { [Reducer] public static S On(S state, A action) => state; }
        public static class Program
        {
            public static async Task<string> Run()
            {
                await using var store = await TheStore.OpenAsync();
                return string.Join(' ', Enumerable.Range(0, 8).Select(i => store.CanDispatch(new A(i), out var no) ? "" : no.DecidedBy));
            }
        }
        """;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Guards_run_by_class_and_then_by_file_and_line(int seed)
    {
        var random = new Random(seed);
        var names = "abcdefgh".ToCharArray();
        random.Shuffle(names);

        // The guard at place i refuses all actions up to i, so action i shows which guard has that place.
        string[] classes = ["One", "One", "Two", "Two"];
        string[] paths = ["c/Y.cs", "c/Z.cs", "A.cs", "B.cs"];
        var files = paths.Select((path, i) => (path, $"static partial class {classes[i]} {{ {Guard(2 * i)} {Guard((2 * i) + 1)} }}"));
        var build = await Build.Of(files.Reverse().Append(("Program.cs", Program)), late: "", library: null, "Consumer");

        Assert.Equal(string.Join(' ', names.Select((name, i) => $"{classes[i / 2]}.{name}")), await build.Run());

        string Guard(int place) => $"[Guard] public static bool {names[place]}(S state, A action) => action.From > {place};";
    }

    [Fact]
    public void The_role_is_checked_before_the_guards_of_the_application()
    {
        var source = Program.Replace("S(int V = 0)", "S(AccessControl Access, int V = 0)")
            + "static class First { [Guard] public static bool Never(S state, A action) => false; }";
        var files = GeneratorRun.Run(GeneratorRun.Compile("using Scuttlegen;" + source)).Files;
        var calls = files["TheStore.GossipStore.g.cs"].Split('\n').Where(static line => line.Contains("if (!global::")).ToList();

        var own = calls.FindIndex(static line => line.Contains("First.Never"));
        Assert.Contains("AccessControl.IsAllowed", calls[own - 1]);
    }

    [Fact]
    public void Moving_a_guard_keeps_the_contract()
    {
        const string Early = "[Guard] public static bool Early(S state, A action) => action.From > 0;";
        const string Late = "[Guard] public static bool Late(S state, A action) => action.From > 1;";

        Assert.Equal(ContractOf(Early + Late), ContractOf(Late + Early));

        static string ContractOf(string guards) =>
            GeneratorRun.Run(GeneratorRun.Compile($"using Scuttlegen; {Program} static class G {{ {guards} }}"))
                .Files["TheStore-Contract.GossipStore.g.cs"];
    }
}

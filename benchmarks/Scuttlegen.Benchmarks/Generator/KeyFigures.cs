using System.Globalization;

namespace Scuttlegen.Benchmarks.Generator;

/// <summary>
/// Measures the memory that one key allocates in an editor: <c>generator keys [folder…]</c>. Each folder has the assemblies of another
/// version of Scuttlegen. Unlike times, allocations do not depend on the machine's load.
/// </summary>
internal static class KeyFigures
{
    private const int Actions = 300;
    private const int Bystanders = 20;
    private const int Rounds = 7;

    private static readonly Key[] Keys =
    [
        new("an unrelated file", GeneratedProgram.BystanderPath(7), static (_, n) => GeneratedProgram.Bystander(7, "", n)),
        new("a call of Dispatch", GeneratedProgram.CallerPath(10), static (program, n) => program.Caller(10, n)),
        new("a reducer's body", GeneratedProgram.ReducerPath(11), static (program, n) => program.Reducer(11, $"+ {n} +")),
        new("an action's member", GeneratedProgram.ActionPath(12), static (program, n) => program.Action(12, $", int More{n} = 0")),
    ];

    public static async Task RunAsync(IEnumerable<string> otherVersions)
    {
        Console.WriteLine("MB for one key: generators + analyzers");
        Console.WriteLine($"| | {string.Join(" | ", Keys.Select(static key => key.Place))} |");
        await PrintAsync(Toolkit.None());
        await PrintAsync(Toolkit.MemoryPackIn(AppContext.BaseDirectory));
        await PrintAsync(Toolkit.ScuttlegenIn(AppContext.BaseDirectory, "Scuttlegen"));
        foreach (var folder in otherVersions) await PrintAsync(Toolkit.ScuttlegenIn(folder, folder));
    }

    private static async Task PrintAsync(Toolkit toolkit)
    {
        var program = new GeneratedProgram(Actions, IsNested: false, toolkit.Marking);
        var bystanders = Enumerable.Range(0, Bystanders)
            .Select(static i => (GeneratedProgram.BystanderPath(i), GeneratedProgram.Bystander(i, "", "0")));
        var editor = new Editor(toolkit, program.Files().Concat(bystanders));
        var cells = new List<string>();
        foreach (var key in Keys)
        {
            var cost = await MeasureAsync(editor, program, key);
            cells.Add(string.Create(CultureInfo.InvariantCulture, $"{cost.Generators:N1} + {cost.Analyzers:N1} = {cost.Total:N1}"));
        }

        editor.RequireCompiles(GeneratedProgram.CallerPath(12));
        Console.WriteLine($"| {toolkit.Name} | {string.Join(" | ", cells)} |");
    }

    /// <summary>The median of the rounds. Each round types a text that is new.</summary>
    private static async Task<Cost> MeasureAsync(Editor editor, GeneratedProgram program, Key key)
    {
        var costs = new List<Cost>();
        for (var round = 0; round < Rounds; round++)
        {
            var file = editor.Edit(key.Path, key.Text(program, (round + 2).ToString(CultureInfo.InvariantCulture)));
            var atStart = Megabytes();
            editor.Generate();
            var afterGenerators = Megabytes();
            await editor.AnalyzeAsync(file);
            costs.Add(new Cost(afterGenerators - atStart, Megabytes() - afterGenerators));
        }

        return costs.OrderBy(static cost => cost.Total).ElementAt(Rounds / 2);
    }

    private static double Megabytes() => GC.GetTotalAllocatedBytes(precise: true) / 1e6;

    private sealed record Key(string Place, string Path, Func<GeneratedProgram, string, string> Text);

    private sealed record Cost(double Generators, double Analyzers)
    {
        public double Total => Generators + Analyzers;
    }
}

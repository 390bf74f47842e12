using System.Globalization;
using MemoryPack;
using Scuttlegen.Benchmarks.Analyzers;

namespace Scuttlegen.Benchmarks.Generator;

/// <summary>
/// Measures the build time that Scuttlegen and MemoryPack add for the same records: <c>generator build|build-nested [actions [rounds]]</c>.
/// The SDK's compiler runs in a separate process, with all analyzers. The programs take turns, and each one's fastest round counts.
/// </summary>
internal static class BuildFigures
{
    public const int Rounds = 3;

    public static IReadOnlyList<int> Sizes { get; } = [50, 300, 900];

    public static void Run(IEnumerable<int> sizes, int rounds, bool isNested)
    {
        Console.WriteLine("Seconds of processor time");
        Console.WriteLine("| actions | without either | MemoryPack adds | Scuttlegen adds |");
        Console.WriteLine("| --- | ---: | ---: | ---: |");
        foreach (var actions in sizes) Compare(actions, isNested, rounds);
    }

    private static void Compare(int actions, bool isNested, int rounds)
    {
        var version = typeof(MemoryPackSerializer).Assembly.GetName().Version!.ToString(3);
        using var plain = Project(Marking.None, "");
        using var theirs = Project(Marking.MemoryPack, $"""<PackageReference Include="MemoryPack" Version="{version}" />""");
        using var ours = Project(Marking.Scuttlegen, ConsumerProject.ScuttlegenItems);
        ConsumerProject[] projects = [plain, theirs, ours];
        var times = Enumerable.Range(0, rounds).Select(_ => Array.ConvertAll(projects, Seconds)).ToList();
        var least = projects.Select((_, i) => times.Min(round => round[i])).ToList();
        var cells = least.Select((seconds, i) => (i == 0 ? seconds : seconds - least[0]).ToString("N1", CultureInfo.InvariantCulture));
        var shape = isNested ? "nested, in four stores" : "flat, in one store";
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"| {actions:N0} {shape} | {string.Join(" | ", cells)} |"));

        ConsumerProject Project(Marking marking, string items) => new(new GeneratedProgram(actions, isNested, marking).Files(), items);
    }

    private static double Seconds(ConsumerProject project) => project.Compile(static _ => true).Processor.TotalSeconds;
}

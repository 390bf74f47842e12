using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests;

/// <summary>
/// Whole programs, one per file. An impure one begins with what it must give: the diagnostics, <c>// id path</c>, in source order, or the ids alone and a reason,
/// <c>// id, id: reason</c>. It marks the lines where they must stand with <c>// here</c>. A pure one says why it is silent. What is only a hint does not count.
/// Before that, <c>// strict</c> says that the strict preset reports the program, and that without a preset there are only suggestions.
/// </summary>
public sealed class Corpus(ITestOutputHelper output)
{
    private const string Mark = "// here";

    private static readonly string Root = Path.Combine(AppContext.BaseDirectory, "Corpus");

    public static TheoryData<string> Impure => Files("Impure");

    public static TheoryData<string> Pure => Files("Pure");

    [Theory]
    [MemberData(nameof(Impure))]
    public async Task Impure_programs_are_reported_exactly(string file)
    {
        var source = Read(file);
        var found = await FindAsync(file, source);
        if (IdsOf(source) is { } ids)
            Assert.Equal(ids, found.Select(diagnostic => diagnostic.Id).Distinct().Order(StringComparer.Ordinal));
        else
            Assert.Equal(Expected(source), found.Select(Analysis.IdAndPath));
        Assert.Equal(MarkedLines(source), found.Select(Analysis.LineOf).Distinct());
    }

    private static readonly string[] Verbs =
    [
        "add", "allocate", "bound", "break", "call", "carry", "check", "clear", "compare", "compress", "compute", "correct", "decide", "declare", "delete", "divide", "do", "draw",
        "evaluate", "fill", "format", "give", "hash", "keep", "leave", "let", "log", "make", "mark", "measure", "name", "normalize",
        "pass", "put", "read", "remove", "return", "serialize",
        "sort", "store", "take", "throw", "use", "wrap", "write",
    ];

    /// <summary>After the last semicolon, a message says what to do. Only a note on old logs may follow.</summary>
    [Fact, Slow]
    public async Task Every_message_ends_with_a_way_out()
    {
        var mute = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var file in Impure.Select(row => row.Data))
        {
            foreach (var found in await FindAllAsync(file, Read(file)))
            {
                var way = found.GetMessage(null).Split("; ").Last(static part => !part.Contains("old logs", StringComparison.Ordinal));
                // SCUT5001 tells why a proof fails. What to do depends on what is meant.
                if (found.Id != RuleIds.CommutesUnproven && !Verbs.Contains(way.Split(' ', ',')[0]))
                    mute.Add($"{found.Id}: {way}");
            }
        }

        Assert.Empty(mute);
    }

    /// <summary>Without a preset, what is only not proven to be harmless alarms nobody.</summary>
    [Fact, Slow]
    public async Task Programs_of_the_strict_preset_give_suggestions_without_it()
    {
        var files = Impure.Select(row => row.Data).Where(file => IsStrict(Read(file))).ToList();
        Assert.NotEmpty(files);
        foreach (var file in files)
        {
            var found = await Analysis.RunAsync((file, Read(file)));
            Assert.Contains(found, static diagnostic => diagnostic.Severity == DiagnosticSeverity.Info);

            // A program about several rules may also break one of them for certain.
            var alarms = found.Where(static diagnostic => diagnostic.Severity >= DiagnosticSeverity.Warning).Select(static one => one.Id);
            var doubts = found.Where(static one => one.GetMessage(null).Contains("may be harmless", StringComparison.Ordinal));
            Assert.True(!alarms.Any() || (doubts.Any() && !alarms.Intersect(doubts.Select(static one => one.Id)).Any()), file);
        }
    }

    [Theory]
    [MemberData(nameof(Pure))]
    public async Task Pure_programs_are_silent(string file)
    {
        var source = Read(file);
        Assert.StartsWith("// silent: ", source, StringComparison.Ordinal);
        Assert.Empty(await FindAsync(file, source));
    }

    [Fact]
    public async Task Figures()
    {
        Assert.True(Impure.Count >= 150 && Pure.Count >= 100);
        var step = QuickRun.IsOn ? 10 : 1;
        var impure = Impure.Select(row => row.Data).Where((_, index) => index % step == 0).ToList();
        var pure = Pure.Select(row => row.Data).Where((_, index) => index % step == 0).ToList();
        var caught = 0;
        foreach (var file in impure)
            caught += (await FindAsync(file, Read(file))).Count == 0 ? 0 : 1;
        var alarmed = 0;
        foreach (var file in pure)
            alarmed += (await FindAsync(file, Read(file))).Count == 0 ? 0 : 1;

        var figures = string.Create(
            CultureInfo.InvariantCulture,
            $"corpus: recall {caught}/{impure.Count} ({100.0 * caught / impure.Count:F1} %), false alarms {alarmed}/{pure.Count} ({100.0 * alarmed / pure.Count:F1} %)");
        output.WriteLine(figures);
        TestContext.Current.SendDiagnosticMessage(figures);
        Assert.Equal((impure.Count, 0), (caught, alarmed));
    }

    internal static IEnumerable<string> AllFiles => Impure.Concat(Pure).Select(row => row.Data);

    private const string Strict = "// strict\n";

    /// <summary>Whether the program is about the severities of the strict preset.</summary>
    internal static bool IsStrict(string source) => source.StartsWith(Strict, StringComparison.Ordinal);

    private static CSharpCompilation Compile(string file, string source)
    {
        var compilation = Programs.Compile((file, source));
        return IsStrict(source) ? Presets.Apply("Strict", compilation) : compilation;
    }

    internal static string Read(string file) => File.ReadAllText(Path.Combine(Root, file));

    // Several tests ask about a program.
    private static readonly ConcurrentDictionary<string, Task<ImmutableArray<Diagnostic>>> Found = new(StringComparer.Ordinal);

    /// <summary>What an editor shows in a program.</summary>
    private static Task<ImmutableArray<Diagnostic>> FindAllAsync(string file, string source) =>
        Found.GetOrAdd(file, static (key, text) => Analysis.RunAsync(Compile(key, text)), source);

    private static async Task<List<Diagnostic>> FindAsync(string file, string source) =>
        [.. (await FindAllAsync(file, source)).Where(static diagnostic => diagnostic.Severity >= DiagnosticSeverity.Warning)];

    private static List<string>? IdsOf(string source)
    {
        var start = IsStrict(source) ? Strict.Length : 0;
        var first = source.AsSpan(start, source.IndexOf('\n', start) - start);
        var colon = first.IndexOf(':');
        return first.Contains('→') || colon < 0 ? null : [.. first[3..colon].ToString().Split(", ").Order(StringComparer.Ordinal)];
    }

    private static IEnumerable<string> Expected(string source) =>
        source.Split('\n')
            .SkipWhile(static line => line == "// strict")
            .TakeWhile(line => line.StartsWith("// SCUT", StringComparison.Ordinal))
            .Select(line => line[3..].TrimEnd());

    private static IEnumerable<int> MarkedLines(string source) =>
        source.Split('\n').Select((line, index) => (line, index)).Where(pair => pair.line.TrimEnd().EndsWith(Mark, StringComparison.Ordinal)).Select(pair => pair.index + 1);

    internal static TheoryData<string> Files(string folder) =>
        [.. Directory.GetFiles(Path.Combine(Root, folder), "*.cs").Order(StringComparer.Ordinal).Select(file => $"{folder}/{Path.GetFileName(file)}")];
}

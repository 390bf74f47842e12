using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Libraries;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Libraries;

public sealed class LibraryCallTests : IDisposable
{
    private const string Impure = "public static class Stamps { public static long Next() => DateTime.UtcNow.Ticks; }";
    private const string Pure = "public static class Stamps { public static long Next() => 1; }";
    private const string ReadsClock = "SCUT1001 Apply → Stamps.Next → DateTime.UtcNow";
    private const string Unverified = "SCUT2007 Apply → Stamps.Next";

    private readonly LibraryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(OptimizationLevel.Release)]
    [InlineData(OptimizationLevel.Debug)]
    public async Task Each_call_is_judged_by_what_the_library_does(OptimizationLevel level)
    {
        var program = Programs.Compile(("Test.cs", Toolbox.Program(Toolbox.Expressions)))
            .AddReferences(_folder.Add(LibraryFolder.Library("Toolbox", Toolbox.Source, level)));
        Assert.Empty(program.GetDiagnostics(Cancellation).Where(static one => one.Severity == DiagnosticSeverity.Error));

        var found = (await Analysis.RunAsync(program, analyzers: [new EffectAnalyzer()])).ToLookup(Analysis.LineOf);

        var judged = Toolbox.Expressions.Select((expression, index) => $"{expression} //{string.Concat(found[index + 1].Select(Cause))}");
        var wrong = judged.Except(Toolbox.Calls.ReplaceLineEndings("\n").Split('\n')).ToList();
        Assert.True(wrong.Count == 0, string.Join('\n', wrong));

        static string Cause(Diagnostic diagnostic) => $" {diagnostic.Id} {Analysis.IdAndPath(diagnostic).Split(" → ")[^1]}";
    }

    [Fact]
    public async Task An_error_names_the_call_and_shows_the_path_through_all_assemblies()
    {
        var inner = _folder.Add(LibraryFolder.Library("Inner", Impure));
        var outer = LibraryFolder.Library("Outer", "public static class Log { public static long Mark() => Stamps.Next(); }");
        var helper = "public static class Marks { public static long Of() => Log.Mark(); }";
        var program = Programs.Compile(("Test.cs", Programs.Reducer("=> state with { Value = Marks.Of() };", helper)));

        var found = Assert.Single(await Analysis.BuildAsync(program.AddReferences(inner, _folder.Add(outer.AddReferences(inner)))));

        Assert.Equal(DiagnosticSeverity.Error, found.Severity);
        Assert.StartsWith(
            "Reducer 'Apply' reads the clock with 'Log.Mark' (Apply → Marks.Of → Log.Mark → Stamps.Next → DateTime.UtcNow)",
            found.GetMessage(null));
    }

    [Fact]
    public async Task The_code_of_a_reference_assembly_is_found_by_the_list_of_the_build()
    {
        var library = LibraryFolder.Library("Stamps", Impure);
        var reference =
            MetadataReference.CreateFromFile(_folder.Write("ref/Stamps.dll", LibraryFolder.Emit(library, isReferenceAssembly: true)));
        var implementation = _folder.Write("Stamps.dll", LibraryFolder.Emit(library));
        var other = _folder.Write("other/Stamps.dll", LibraryFolder.Emit(LibraryFolder.Library("Other", Pure)));

        Assert.Equal([Unverified], await FindingsAsync(reference));
        Assert.Equal([Unverified], await FindingsAsync(reference, LibraryFolder.Listing(other, "missing/Stamps.dll", "\0")));
        Assert.Equal([ReadsClock], await FindingsAsync(reference, LibraryFolder.Listing(other, implementation)));
    }

    [Fact]
    public async Task An_editor_reads_a_project_from_its_source_and_one_with_errors_from_its_last_build()
    {
        var built = LibraryFolder.Listing(_folder.Write("Stamps.dll", LibraryFolder.Emit(LibraryFolder.Library("Stamps", Impure))));

        Assert.Empty(await FindingsAsync(LibraryFolder.Library("Stamps", Pure).ToMetadataReference(), built));
        Assert.Equal([ReadsClock], await FindingsAsync(LibraryFolder.Library("Stamps", Pure + " class {").ToMetadataReference(), built));
    }

    [Fact]
    public async Task A_line_of_the_project_goes_before_the_code_at_any_depth()
    {
        const string Source =
            "public static class Stamps { public static long Next() => Inner(); static long Inner() => DateTime.UtcNow.Ticks; }";
        var library = _folder.Add(LibraryFolder.Library("Stamps", Source));

        Assert.Single(await FindingsAsync(library));
        Assert.Empty(await FindingsAsync(library, new AnalyzerOptions([new ListFile("Pure M:Stamps.Next")])));
        Assert.Empty(await FindingsAsync(library, new AnalyzerOptions([new ListFile("Pure M:Stamps.Inner")])));
    }

    [Fact]
    public async Task A_positional_record_implements_a_property_of_an_interface()
    {
        const string Types = "public interface IEdit { int Id { get; } int Open { get; } } public abstract record Edit(int Id) : IEdit"
            + " { public abstract int Open { get; } }";
        const string Parameters = "Tally state, IEdit action";

        await Analysis.ReportsAsync(Programs.Reducer("=> state with { Value = action.Id };", Types, Parameters));
        var open = await Analysis.RunAsync(("Test.cs", Programs.Reducer("=> state with { Value = action.Open };", Types, Parameters)));
        Assert.Equal(RuleIds.UnverifiedCall, Assert.Single(open).Id);
    }

    [Fact]
    public void The_next_compilation_reuses_an_answer_until_an_assembly_behind_it_changes()
    {
        var inner = _folder.Add(LibraryFolder.Library("Inner", "public static class Inner { public static long Next() => 1; }"));
        var outer = LibraryFolder.Library("Stamps", "public static class Stamps { public static long Next() => Inner.Next(); }");
        var program = Calling(inner, _folder.Add(outer.AddReferences(inner)));

        Assert.True(Judge(program) is ([], > 0));
        Assert.True(Judge(program) is ([], 0));
        _folder.Add(LibraryFolder.Library("Inner", Impure.Replace("Stamps", "Inner", StringComparison.Ordinal)));
        Assert.True(Judge(program) is ([{ Category: EffectCategory.Clock }], > 0));
    }

    [Fact]
    public void Code_without_end_costs_a_bounded_number_of_steps_and_hides_nothing_beside_it()
    {
        var levels = Enumerable.Range(0, 60).Select(static level =>
            $"static long M{level}<T>() => M{level + 1}<T[]>() + M{level + 1}<List<T>>() + M{level + 1}<Func<T>>();");
        var source = "public static class Stamps { public static long Next() => M0<int>(); public static long Both() => M0<int>() + Now();"
            + $" static long Now() => DateTime.UtcNow.Ticks; static long M60<T>() => 1; {string.Concat(levels)} }}";
        var library = _folder.Add(LibraryFolder.Library("Stamps", source));

        var (effects, steps) = Judge(Calling(library));
        var both = Programs.Compile(("Test.cs", Programs.Reducer("=> state with { Value = Stamps.Both() };"))).AddReferences(library);

        Assert.Equal(EffectCategory.UnverifiedCall, Assert.Single(effects).Category);
        Assert.InRange(steps, Exploration.MaxSteps / 2, Exploration.MaxSteps * 2);
        Assert.Equal(EffectCategory.Clock, Assert.Single(Judge(both).Effects).Category);
    }

    [Fact]
    public void A_damaged_assembly_never_stops_the_analysis()
    {
        var library = LibraryFolder.Library("Toolbox", Toolbox.Source);
        var image = LibraryFolder.Emit(library);
        var program = Programs.Compile(("Test.cs", Toolbox.Program(Toolbox.Expressions)))
            .AddReferences(MetadataReference.CreateFromImage(image));
        var (uses, random, counts) = (UsesIn(program), new Random(42), new HashSet<int>());
        var rounds = int.TryParse(Environment.GetEnvironmentVariable("SCUTTLEGEN_DAMAGED_LIBRARIES"), out var many) ? many : 40;

        for (var round = 0; round < rounds; round++)
        {
            var damaged = round % 10 == 9 ? image[..random.Next(image.Length)] : [.. image];
            for (var left = 1 << (round % 10); left > 0 && damaged.Length > 0; left--)
                damaged[random.Next(damaged.Length)] = (byte)random.Next(256);
            counts.Add(Judge(program, uses, LibraryFolder.Listing(_folder.Write("Toolbox.dll", damaged))).Effects.Count);
        }

        // The damage has reached the reader, and it has read some of the assemblies nevertheless.
        Assert.True(counts.Count > 3);
    }

    private static CSharpCompilation Calling(params MetadataReference[] libraries) =>
        Programs.Compile(("Test.cs", Programs.Reducer("=> state with { Value = Stamps.Next() };"))).AddReferences(libraries);

    private static async Task<IEnumerable<string>> FindingsAsync(MetadataReference library, AnalyzerOptions? options = null) =>
        (await Analysis.BuildAsync(Calling(library), options)).Select(Analysis.IdAndPath);

    private static List<(MemberUse Use, IOperation Operation)> UsesIn(Compilation program)
    {
        var model = program.GetSemanticModel(program.SyntaxTrees.Last());
        return [.. model.SyntaxTree.GetRoot(Cancellation).DescendantNodes().Select(node => model.GetOperation(node, Cancellation))
            .Where(static operation => operation is IInvocationOperation or IPropertyReferenceOperation or IObjectCreationOperation)
            .SelectMany(operation => MemberUses.Of(operation!, model), static (operation, use) => (use, operation!))];
    }

    /// <summary>Judges all calls of the program, as a new compilation would.</summary>
    private static (List<Effect> Effects, long Steps) Judge(
        Compilation program, List<(MemberUse Use, IOperation Operation)>? uses = null, AnalyzerOptions? options = null)
    {
        var calls = new LibraryCalls(program, options);
        var effects = (uses ?? UsesIn(program))
            .SelectMany(one => calls.EffectsOf(one.Use, isListed: false, one.Operation.Syntax, one.Operation, Cancellation)).ToList();
        return (effects, calls.Steps);
    }
}

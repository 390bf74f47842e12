using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Analyzers.Tests.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Scuttlegen.Generators;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>
/// Each fix leaves code that compiles, alone and as "Fix all" for the project. The programs are the violations of the rule pages
/// and a share of the corpus. <c>SCUTTLEGEN_FIXED_PROGRAMS=1000</c> takes the whole corpus.
/// </summary>
public sealed class AllFixesTests
{
    private const string Settings = "is_global = true\nscuttlegen_reducers = Reducer, Guard, Verifier, Upcast";

    private const string OwnAttributes = """
        class ReducerAttribute : Attribute; class GuardAttribute : Attribute; class VerifierAttribute : Attribute;
        class UpcastAttribute : Attribute; class GossipActionAttribute : Attribute;
        """;

    private static readonly CodeFixProvider[] Fixes =
    [
        .. typeof(ReplayContextFix).Assembly.GetTypes().Where(static type => type.IsSubclassOf(typeof(CodeFixProvider)) && !type.IsAbstract)
            .Select(static type => (CodeFixProvider)Activator.CreateInstance(type)!),
    ];

    // Their findings need generated code, a wire contract, Fluxor, JSON or an error of the compiler. Other tests compile their results.
    private static readonly string[] NeedMore =
    [
        nameof(DeclareCodecFix), nameof(DrawsAsFix), nameof(EnumNumbersFix), nameof(FluxorReducerFix),
        nameof(LambdaReducerFix), nameof(InitialStateFix), nameof(WireContractFix), nameof(UnionFix), nameof(InitAccessorFix),
        nameof(ChainedChangeFix), nameof(CreateDeclarationFix), nameof(UnmarkedMethodFix), nameof(TypeFormFix), nameof(StateRecordFix),
        nameof(ListShuffleFix), nameof(ClockOrderFix),
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory, Slow]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Fixed_code_compiles(bool hasRuntime)
    {
        using var workspace = new AdhocWorkspace();
        var basis = CreateProject(workspace, hasRuntime);
        var (broken, applied) = (new List<string>(), new SortedSet<string>(StringComparer.Ordinal));
        foreach (var (name, source) in ListPrograms())
        {
            var project = basis.AddDocument(name, source, filePath: name).Project;
            if (await ListErrorsAsync(project) is not "") continue;
            var found = await AnalyzeAsync(project, hasRuntime);
            foreach (var fix in Fixes)
            {
                foreach (var action in await ListActionsAsync(fix, project, found))
                {
                    var change = (await action.GetOperationsAsync(Cancellation)).OfType<ApplyChangesOperation>().SingleOrDefault();
                    if (change?.ChangedSolution.GetChanges(project.Solution).GetProjectChanges().Any() != true) continue;
                    applied.Add(fix.GetType().Name);
                    if (await ListErrorsAsync(change.ChangedSolution.GetProject(project.Id)!) is not "" and var errors)
                        broken.Add($"{name}, {fix.GetType().Name} '{action.Title}': {errors}");
                }
            }
        }

        Assert.True(broken.Count == 0, string.Join('\n', broken));
        var expected = hasRuntime
            ? Fixes.Select(static fix => fix.GetType().Name).Except(NeedMore)
            : [nameof(CultureFix), nameof(OrderFix), nameof(StableSortFix), nameof(ValueEqualityFix)];
        Assert.Empty(expected.Except(applied));
    }

    private static IEnumerable<(string Name, string Source)> ListPrograms()
    {
        var pages = AllRules.Descriptors.Where(static rule => AllRules.HasFix(rule.Id))
            .SelectMany(static rule => RulePages.Examples(rule.Id, "Violation"), static (rule, source) => ($"{rule.Id}.cs", source));
        var corpus = Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "Corpus", "Impure"), "*.cs", SearchOption.AllDirectories);
        var count = int.TryParse(Environment.GetEnvironmentVariable("SCUTTLEGEN_FIXED_PROGRAMS"), out var asked) ? asked : 60;
        return pages.Concat(corpus.Order(StringComparer.Ordinal).Chunk(Math.Max(1, corpus.Length / count))
            .Select(static files => (Path.GetFileName(files[0]), File.ReadAllText(files[0]))));
    }

    private static Project CreateProject(AdhocWorkspace workspace, bool hasRuntime)
    {
        var project = workspace.AddProject("Consumer", LanguageNames.CSharp)
            .WithParseOptions(Programs.ParseOptions)
            .WithCompilationOptions(Programs.Compile().Options.WithOverflowChecks(true))
            .WithMetadataReferences(hasRuntime ? Programs.References : SdkReferences.All);
        var prelude = hasRuntime ? Programs.Prelude : Programs.Prelude.Replace("global using Scuttlegen;", "") + OwnAttributes;
        project = project.AddDocument(Programs.PreludePath, prelude, filePath: Programs.PreludePath).Project;
        return hasRuntime
            ? project
            : project.AddAnalyzerConfigDocument(".globalconfig", SourceText.From(Settings), filePath: "/.globalconfig").Project;
    }

    private static async Task<ImmutableArray<Diagnostic>> AnalyzeAsync(Project project, bool hasRuntime) =>
        await (await project.GetCompilationAsync(Cancellation))!
            .WithAnalyzers(hasRuntime ? [.. Analysis.Analyzers, new GossipAnalyzer()] : Analysis.Analyzers, project.AnalyzerOptions)
            .GetAnalyzerDiagnosticsAsync(Cancellation);

    private static async Task<string> ListErrorsAsync(Project project) => string.Join(
        ' ', (await project.GetCompilationAsync(Cancellation))!.GetDiagnostics(Cancellation)
            .Where(static found => found.Severity == DiagnosticSeverity.Error));

    private static async Task<List<CodeAction>> ListActionsAsync(CodeFixProvider fix, Project project, ImmutableArray<Diagnostic> all)
    {
        var actions = new List<CodeAction>();
        var fixable = all.Where(found => fix.FixableDiagnosticIds.Contains(found.Id) && found.Location.IsInSource);
        foreach (var ofRule in fixable.GroupBy(static found => found.Id))
        {
            var offered = new List<CodeAction>();
            var documents = ofRule.Select(found => project.GetDocument(found.Location.SourceTree)!).ToList();
            foreach (var (found, document) in ofRule.Zip(documents))
                await fix.RegisterCodeFixesAsync(new CodeFixContext(document, found, (action, _) => offered.Add(action), Cancellation));

            foreach (var key in offered.Select(static action => action.EquivalenceKey).Append(null).Distinct())
            {
                var context = new FixAllContext(
                    documents[0], fix, FixAllScope.Project, key, [ofRule.Key], new Found(ofRule), Cancellation);
                if (fix.GetFixAllProvider() is { } provider && await provider.GetFixAsync(context) is { } action) actions.Add(action);
            }

            actions.AddRange(offered);
        }

        return actions;
    }

    private sealed class Found(IEnumerable<Diagnostic> all) : FixAllContext.DiagnosticProvider
    {
        public override Task<IEnumerable<Diagnostic>> GetAllDiagnosticsAsync(Project project, CancellationToken cancellationToken) =>
            Task.FromResult(all);

        public override Task<IEnumerable<Diagnostic>> GetProjectDiagnosticsAsync(Project project, CancellationToken cancellationToken) =>
            Task.FromResult(Enumerable.Empty<Diagnostic>());

        public override Task<IEnumerable<Diagnostic>> GetDocumentDiagnosticsAsync(Document document, CancellationToken cancellationToken) =>
            Task.FromResult(all.Where(found => found.Location.SourceTree!.FilePath == document.FilePath));
    }
}

using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Testing;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Testing;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Testing;

/// <summary>Builds an example of a rule's page with Roslyn's testing library. The example must compile.</summary>
internal sealed class ExampleTest : CSharpAnalyzerTest<EmptyDiagnosticAnalyzer, DefaultVerifier>
{
    /// <summary>The code before this line is compiled as another project.</summary>
    public const string EndOfLibrary = "// In this project:\n";

    private readonly DiagnosticDescriptor _rule;
    private readonly bool _isOfContract;
    private (Compilation Compilation, AnalyzerOptions Options)? _built;

    /// <param name="rule">The rule of the page.</param>
    /// <param name="source">The code.</param>
    /// <param name="text">The shipped contract for a rule of the wire contract; otherwise the allow-list, which may be empty.</param>
    public ExampleTest(DiagnosticDescriptor rule, string source, string text)
    {
        _rule = rule;
        _isOfContract = ContractRules.Contains(rule);
        ReferenceAssemblies = new ReferenceAssemblies("net11.0");

        // These checks need the generated code and the places of findings, which pages do not show.
        TestBehaviors = TestBehaviors.SkipGeneratedSourcesCheck | TestBehaviors.SkipGeneratedCodeCheck | TestBehaviors.SkipSuppressionCheck;
        TestState.MarkupHandling = MarkupMode.None;
        if (source.Split(EndOfLibrary) is [var library, var own])
        {
            TestState.AdditionalReferences.Add(Libraries.LibraryFolder.Library("Domain", library).ToMetadataReference());
            source = own;
        }

        TestState.Sources.Add(("Example.cs", source));
        TestState.Sources.Add((Programs.PreludePath, Programs.Prelude));
        TestState.AdditionalReferences.AddRange(Programs.References);
        if (text.Length > 0) TestState.AdditionalFiles.Add((_isOfContract ? "WireContract.Shipped.txt" : "ScuttlegenApis.txt", text));
        if (rule.Id == RuleIds.FluxorReducer) TestState.AdditionalReferences.Add(typeof(Fluxor.IState<>).Assembly);
        if (rule.Id is RuleIds.UncheckedRequest)
            TestState.AdditionalReferences.AddRange(Rules.WebRuleTests.AspNetCore);
        if (rule.Id == RuleIds.UncheckedRequest) TestState.Sources.Add(("ToProblem.cs", Rules.WebRuleTests.ToProblem));

        // Many correct reducers get this hint, so only its own page counts it.
        if (rule.Id != RuleIds.CommutesCouldBeDeclared) DisabledDiagnostics.Add(RuleIds.CommutesCouldBeDeclared);
    }

    public static ImmutableArray<DiagnosticDescriptor> ContractRules { get; } = new WireContractAnalyzer().SupportedDiagnostics;

    /// <summary>Expects the page's rule, and no other.</summary>
    public Task ReportsAsync()
    {
        ExpectedDiagnostics.Add(new DiagnosticResult(_rule.Id, _rule.DefaultSeverity));
        return RunAsync(TestContext.Current.CancellationToken);
    }

    public Task IsCleanAsync() => RunAsync(TestContext.Current.CancellationToken);

    protected override async Task RunImplAsync(CancellationToken cancellationToken)
    {
        await base.RunImplAsync(cancellationToken);
        if (_isOfContract) return;

        // The library analyzes whole projects. An editor asks file by file, which takes another path through the analysis of effects.
        var (compilation, options) = _built!.Value;
        var shown = await Analysis.RunAsync((CSharpCompilation)compilation, options);
        Assert.Equal(ExpectedDiagnostics.Select(static expected => expected.Id), shown.Select(static found => found.Id).Distinct());
    }

    protected override CompilationWithAnalyzers CreateCompilationWithAnalyzers(
        Compilation compilation, ImmutableArray<DiagnosticAnalyzer> analyzers, AnalyzerOptions options, CancellationToken cancellationToken)
    {
        _built = (compilation, options);
        return base.CreateCompilationWithAnalyzers(compilation, analyzers, options, cancellationToken);
    }

    /// <summary>Removes the places of the rule's findings. Several count as one, unless the rule is about the contract.</summary>
    protected override ImmutableArray<(Project project, Diagnostic diagnostic)> FilterDiagnostics(
        ImmutableArray<(Project project, Diagnostic diagnostic)> diagnostics)
    {
        var isOfRule = base.FilterDiagnostics(diagnostics).ToLookup(found => found.diagnostic.Id == _rule.Id);
        var counted = _isOfContract ? isOfRule[true] : isOfRule[true].Take(1);
        return [.. isOfRule[false], .. counted.Select(found => (found.project, Diagnostic.Create(_rule, Location.None)))];
    }

    protected override IEnumerable<DiagnosticAnalyzer> GetDiagnosticAnalyzers() =>
        _isOfContract ? [new WireContractAnalyzer()] : Analysis.Analyzers;

    protected override IEnumerable<Type> GetSourceGenerators() =>
        _isOfContract || _rule.Id == RuleIds.UncheckedRequest ? [typeof(GossipGenerator)] : [];

    protected override CompilationOptions CreateCompilationOptions() =>
        Programs.CompileWithHints().Options.WithOverflowChecks(_rule.Id == RuleIds.OverflowContext);

    protected override ParseOptions CreateParseOptions() => Programs.ParseOptions;
}

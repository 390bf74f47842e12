using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Moving;

/// <summary>An application as an editor has it open: its files, the generator, all analyzers, and "Fix all".</summary>
internal sealed partial class Application
{
    private static readonly ImmutableArray<DiagnosticAnalyzer> Analyzers =
        [.. Analysis.Analyzers.Concat(Create<DiagnosticAnalyzer>(typeof(GossipGenerator))).DistinctBy(analyzer => analyzer.GetType())];

    private static readonly ImmutableArray<CodeFixProvider> Fixes = [.. Create<CodeFixProvider>(typeof(FluxorReducerFix))];

    private readonly ProjectId _id = ProjectId.CreateNewId();
    private Solution _solution;

    public Application(IEnumerable<(string Name, string Text)> files, params MetadataReference[] references)
    {
        var options = new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, nullableContextOptions: NullableContextOptions.Enable)
            .WithConcurrentBuild(false)
            // As in the SDK: Fluxor is built for an earlier framework.
            .WithSpecificDiagnosticOptions([new("CS1701", ReportDiagnostic.Suppress)]);
        var project = ProjectInfo.Create(
            _id, VersionStamp.Default, "App", "App", LanguageNames.CSharp, compilationOptions: options, parseOptions: Programs.ParseOptions,
            metadataReferences: [.. Programs.References, .. references], analyzerReferences: [new GeneratorReference()]);
        _solution = new AdhocWorkspace().CurrentSolution.AddProject(project);
        foreach (var (name, text) in files) Add(name, text);
    }

    private Project Project => _solution.GetProject(_id)!;

    public void Add(string name, string text) =>
        _solution = _solution.AddDocument(DocumentId.CreateNewId(_id), name, text.ReplaceLineEndings("\n"));

    /// <summary>Adds a project of one file that references the application.</summary>
    public void AddDependentProject(string text) => _solution = _solution.AddProject("Other", "Other", LanguageNames.CSharp)
        .WithCompilationOptions(Project.CompilationOptions!)
        .WithParseOptions(Programs.ParseOptions)
        .WithMetadataReferences(Project.MetadataReferences)
        .AddProjectReference(new ProjectReference(_id))
        .AddDocument("Other.cs", text).Project.Solution;

    /// <summary>Changes the compiler's options, as a build does for presets and for <c>NoWarn</c>.</summary>
    public void ChangeOptions(Func<CompilationOptions, CompilationOptions> change) =>
        _solution = _solution.WithProjectCompilationOptions(_id, change(Project.CompilationOptions!));

    public async Task<string> ReadDependentAsync() =>
        (await _solution.Projects.Single(project => project.Id != _id).Documents.Single().GetTextAsync(Cancel)).ToString();

    public void AddAdditionalFile(string name, string text) =>
        _solution = _solution.AddAdditionalDocument(DocumentId.CreateNewId(_id), name, text);

    public async Task<string> ReadGeneratedAsync()
    {
        var files = await Project.GetSourceGeneratedDocumentsAsync(Cancel);
        var inOrder = files.OrderBy(static file => file.HintName, StringComparer.Ordinal);
        var texts = await Task.WhenAll(inOrder.Select(static file => file.GetTextAsync(Cancel)));
        return string.Concat(texts.AsEnumerable());
    }

    public void Remove(MetadataReference reference) => _solution = _solution.RemoveMetadataReference(_id, reference);

    /// <summary>Changes the text of every file; <see langword="null"/> deletes the file.</summary>
    public async Task EditAsync(Func<string, string?> edit)
    {
        foreach (var document in Project.Documents.ToList())
        {
            var text = edit((await document.GetTextAsync(Cancel)).ToString());
            _solution = text is null ? _solution.RemoveDocument(document.Id) : _solution.WithDocumentText(document.Id, SourceText.From(text));
        }
    }

    public async Task<string> ReadAsync(string name) =>
        (await Project.Documents.Single(document => document.Name == name).GetTextAsync(Cancel)).ToString();

    /// <summary>Everything that compiler and analyzers say, but for what is hidden.</summary>
    public async Task<ImmutableArray<Diagnostic>> FindAsync()
    {
        var compilation = (await Project.GetCompilationAsync(Cancel))!;
        var all = await compilation.WithAnalyzers(Analyzers).GetAllDiagnosticsAsync(Cancel);
        return [.. all.Where(diagnostic => diagnostic.Severity > DiagnosticSeverity.Hidden && !diagnostic.IsSuppressed)];
    }

    /// <summary>"Fix all" in the project, by the first way that the editor offers.</summary>
    /// <returns>How many findings of the rule there were.</returns>
    public async Task<int> FixAllAsync(string rule)
    {
        var found = (await FindAsync()).Where(diagnostic => diagnostic.Id == rule).ToImmutableArray();
        if (found.IsEmpty) return 0;
        var fix = Fixes.Single(fix => fix.FixableDiagnosticIds.Contains(rule));
        var document = _solution.GetDocument(found[0].Location.SourceTree)!;
        var offers = new List<CodeAction>();

        // Analyzers report in no fixed order, and not every finding has an offer.
        foreach (var one in found.TakeWhile(_ => offers.Count == 0))
        {
            document = _solution.GetDocument(one.Location.SourceTree)!;
            await fix.RegisterCodeFixesAsync(new CodeFixContext(document, one, (action, _) => offers.Add(action), Cancel));
        }

        Assert.NotEmpty(offers);
        var context = new FixAllContext(document, fix, FixAllScope.Project, offers[0].EquivalenceKey!, [rule], new Found(found), Cancel);
        var all = (await fix.GetFixAllProvider()!.GetFixAsync(context))!;
        _solution = (await all.GetOperationsAsync(Cancel)).OfType<ApplyChangesOperation>().Single().ChangedSolution;
        return found.Length;
    }

    /// <summary>Applies the offer with this title, at the first finding of the rule that has it.</summary>
    public async Task FixAsync(string rule, string title)
    {
        var operations = await (await OffersAsync(rule)).First(offer => offer.Title == title).GetOperationsAsync(Cancel);
        _solution = operations.OfType<ApplyChangesOperation>().Single().ChangedSolution;
    }

    /// <summary>Applies the first offer for the rule.</summary>
    public async Task ApplyFirstAsync(string rule) => await FixAsync(rule, (await OffersAsync(rule))[0].Title);

    /// <summary>The offers at all findings of the rule. Fails if there is no finding.</summary>
    public async Task<List<CodeAction>> OffersAsync(string rule)
    {
        var offers = new List<CodeAction>();
        var findings = (await FindAsync()).Where(diagnostic => diagnostic.Id == rule).ToList();
        Assert.NotEmpty(findings);
        foreach (var found in findings)
        {
            var document = _solution.GetDocument(found.Location.SourceTree)!;
            foreach (var fix in Fixes.Where(fix => fix.FixableDiagnosticIds.Contains(rule)))
                await fix.RegisterCodeFixesAsync(new CodeFixContext(document, found, (action, _) => offers.Add(action), Cancel));
        }

        return offers;
    }

    /// <summary>Runs a static method of the compiled application.</summary>
    public async Task<object?> RunAsync(string type, string method)
    {
        var result = (Task<string>)(await LoadAsync()).GetType(type)!.GetMethod(method)!.Invoke(null, [])!;
        return await result.WaitAsync(TimeSpan.FromMinutes(2), Cancel);
    }

    public async Task<Assembly> LoadAsync()
    {
        using var image = new MemoryStream();
        var emitted = (await Project.GetCompilationAsync(Cancel))!.Emit(image, cancellationToken: Cancel);
        Assert.True(emitted.Success, string.Join('\n', emitted.Diagnostics));
        image.Position = 0;
        return new AssemblyLoadContext("App", isCollectible: true).LoadFromStream(image);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static IEnumerable<T> Create<T>(Type beside) =>
        beside.Assembly.GetTypes()
            .Where(type => !type.IsAbstract && typeof(T).IsAssignableFrom(type))
            .Select(type => (T)Activator.CreateInstance(type)!);

    private sealed class Found(ImmutableArray<Diagnostic> all) : FixAllContext.DiagnosticProvider
    {
        public override Task<IEnumerable<Diagnostic>> GetAllDiagnosticsAsync(Project project, CancellationToken cancellationToken) =>
            Task.FromResult(all.AsEnumerable());

        public override async Task<IEnumerable<Diagnostic>> GetDocumentDiagnosticsAsync(Document document, CancellationToken cancellationToken)
        {
            var tree = await document.GetSyntaxTreeAsync(cancellationToken);
            return all.Where(diagnostic => diagnostic.Location.SourceTree == tree);
        }

        public override Task<IEnumerable<Diagnostic>> GetProjectDiagnosticsAsync(Project project, CancellationToken cancellationToken) =>
            Task.FromResult(Enumerable.Empty<Diagnostic>());
    }

    private sealed class GeneratorReference : AnalyzerReference
    {
        // The workspace knows a generator by its object.
        private static readonly ImmutableArray<ISourceGenerator> Generators =
            [new GossipGenerator().AsSourceGenerator(), new FluxorGenerator().AsSourceGenerator()];

        public override string? FullPath => null;

        public override object Id => nameof(GossipGenerator);

        public override ImmutableArray<DiagnosticAnalyzer> GetAnalyzers(string language) => [];

        public override ImmutableArray<DiagnosticAnalyzer> GetAnalyzersForAllLanguages() => [];

        public override ImmutableArray<ISourceGenerator> GetGenerators(string language) => Generators;

        public override ImmutableArray<ISourceGenerator> GetGeneratorsForAllLanguages() => Generators;
    }
}

using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using System.Runtime.Loader;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen.Generators.Tests.Support;

/// <summary>A whole build: the generator, the output of another generator, the analyzers, and the assembly.</summary>
internal sealed class Build
{
    private const string Usings =
        "global using System; global using System.Collections.Generic; global using System.Collections.Immutable; "
        + "global using System.ComponentModel.DataAnnotations; global using System.Linq; global using System.Threading.Tasks; "
        + "global using Scuttlegen; global using Scuttlegen.People; global using Scuttlegen.Sync; global using Scuttlegen.Tables;";

    private readonly Compilation _whole;
    private readonly Build? _library;
    private byte[]? _image;

    private Build(Compilation whole, ImmutableArray<Diagnostic> findings, Build? library) =>
        (_whole, Findings, _library) = (whole, findings, library);

    /// <summary>The warnings and errors of the compiler, and all findings of our rules.</summary>
    public ImmutableArray<Diagnostic> Findings { get; }

    public IEnumerable<string> Messages => Findings.Select(static found => $"{found.Id} {found.GetMessage(CultureInfo.InvariantCulture)}");

    public MetadataReference Reference => MetadataReference.CreateFromImage(Image);

    private byte[] Image => _image ??= Emit();

    private Assembly? Loaded { get; set; }

    /// <param name="source">The user's code.</param>
    /// <param name="late">The code that another generator adds.</param>
    /// <param name="library">A referenced assembly.</param>
    /// <param name="name">The assembly's name.</param>
    public static Task<Build> Of(string source, string late = "", Build? library = null, string name = "Consumer") =>
        Of([("Source.cs", source)], late, library, name);

    public static async Task<Build> Of(IEnumerable<(string Path, string Text)> files, string late, Build? library, string name)
    {
        var early = GeneratorRun.Compile(files.Append(("Usings.cs", Usings))).WithAssemblyName(name);
        early = early.WithOptions(early.Options.WithGeneralDiagnosticOption(ReportDiagnostic.Default)
            .WithSpecificDiagnosticOptions(early.Options.SpecificDiagnosticOptions.Add("CS1591", ReportDiagnostic.Suppress)));
        var whole = GeneratorRun.Run(library is null ? early : early.AddReferences(library.Reference)).Output
            .AddSyntaxTrees(CSharpSyntaxTree.ParseText(late, GeneratorRun.ParseOptions, GeneratorRun.LatePath, Encoding.UTF8));
        var found = await whole.WithAnalyzers([new GossipAnalyzer(), new LateDeclarationAnalyzer(), new CrdtValueAnalyzer()])
            .GetAllDiagnosticsAsync(TestContext.Current.CancellationToken);
        return new(whole, [.. found.Where(static finding => finding.Severity != DiagnosticSeverity.Hidden)], library);
    }

    /// <summary>Calls the static method <c>Run</c> of a class.</summary>
    public Task<string> Run(string type = "Program", params object[] arguments)
    {
        if (Loaded is null)
        {
            var context = new AssemblyLoadContext(name: null);
            if (_library is not null) context.LoadFromStream(new MemoryStream(_library.Image));
            Loaded = context.LoadFromStream(new MemoryStream(Image));
        }

        var run = (Task<string>)Loaded.GetType(type, throwOnError: true)!.GetMethod("Run")!.Invoke(null, arguments)!;
        return run.WaitAsync(TestContext.Current.CancellationToken);
    }

    private byte[] Emit()
    {
        using var image = new MemoryStream();
        var result = _whole.Emit(image, cancellationToken: TestContext.Current.CancellationToken);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        return image.ToArray();
    }
}

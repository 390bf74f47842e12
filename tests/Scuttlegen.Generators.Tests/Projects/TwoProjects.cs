using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Emit;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Projects;

/// <summary>How an application sees the types of its domain.</summary>
public enum DomainView
{
    SameProject,
    Editor,
    ReferenceAssembly,
    Package,
}

/// <summary>An application and its domain, built and loaded. The compiler must find no error, and nothing in generated code.</summary>
internal sealed record TwoProjects(ImmutableArray<Diagnostic> Findings, Assembly Application)
{
    private static readonly (string, string) Usings = (
        "Usings.cs",
        "global using System; global using System.Collections.Generic; global using System.Collections.Immutable; "
        + "global using System.Collections.ObjectModel; global using System.Linq; global using System.Threading.Tasks; "
        + "global using Scuttlegen; global using Scuttlegen.Tables; global using Scuttlegen.Wire;");

    public static Task<TwoProjects> Build(string domain, string application, DomainView view = DomainView.ReferenceAssembly) =>
        Build([("Domain.cs", domain)], [("Application.cs", application)], view);

    public static async Task<TwoProjects> Build(
        IEnumerable<(string, string)> domain, IEnumerable<(string, string)> application, DomainView view)
    {
        var context = new AssemblyLoadContext(name: null);
        var compilation = Compile(view == DomainView.SameProject ? application.Concat(domain) : application);
        byte[] built = [];
        if (view != DomainView.SameProject)
        {
            var library = GeneratorRun.Run(Compile(domain).WithAssemblyName("Domain")).Output;
            var image = built = Emit(library);
            context.LoadFromStream(new MemoryStream(image));
            if (view == DomainView.ReferenceAssembly) image = Emit(library, new(metadataOnly: true, includePrivateMembers: false));
            compilation = compilation.AddReferences(
                view == DomainView.Editor ? library.ToMetadataReference() : MetadataReference.CreateFromImage(image));
        }

        var cancellation = TestContext.Current.CancellationToken;
        CSharpGeneratorDriver.Create([new GossipGenerator().AsSourceGenerator()], [], GeneratorRun.ParseOptions)
            .RunGeneratorsAndUpdateCompilation(compilation, out var output, out var crashes, cancellation);
        GeneratorRun.AssertNoCrash(crashes);
        return new(await Analyze(output, built), context.LoadFromStream(new MemoryStream(Emit(output))));
    }

    /// <summary>Calls a static method of a class of the application.</summary>
    public T Call<T>(string method, string type = "Program", params object[] arguments) =>
        (T)Application.GetType(type, throwOnError: true)!.GetMethod(method)!
            .Invoke(null, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null)!;

    /// <summary>A build tells the analyzers where the whole assembly of another project is.</summary>
    private static async Task<ImmutableArray<Diagnostic>> Analyze(Compilation application, byte[] domain)
    {
        var folder = Directory.CreateTempSubdirectory();
        try
        {
            var path = Path.Combine(folder.FullName, "Domain.dll");
            await File.WriteAllBytesAsync(path, domain, TestContext.Current.CancellationToken);
            return await GeneratorRun.Analyze(application, new([new Contract.Tracking.File("ScuttlegenLibraries.txt", path)]));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static CSharpCompilation Compile(IEnumerable<(string, string)> files)
    {
        var compilation = GeneratorRun.Compile(files.Append(Usings));
        return compilation.WithOptions(compilation.Options.WithGeneralDiagnosticOption(ReportDiagnostic.Default));
    }

    public static byte[] Emit(Compilation compilation, EmitOptions? options = null)
    {
        using var image = new MemoryStream();
        var result = compilation.Emit(image, options: options, cancellationToken: TestContext.Current.CancellationToken);
        var faults = result.Diagnostics.Where(static found => found.Severity == DiagnosticSeverity.Error
            || (found is { Severity: DiagnosticSeverity.Warning, Location.SourceTree: { } tree } && GossipGenerator.IsGenerated(tree)));
        Assert.True(!faults.Any(), string.Join('\n', faults.Take(10)));
        return image.ToArray();
    }
}

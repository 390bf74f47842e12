using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen.Benchmarks.Generator;

/// <summary>A library with its generators and analyzers. Each is loaded apart, so that two versions can run side by side.</summary>
internal sealed class Toolkit : AssemblyLoadContext, IAnalyzerAssemblyLoader
{
    private Toolkit(string name, Marking marking, string folder, string[] libraries, string[] components)
        : base(name)
    {
        var loaded = Array.ConvertAll(components, file => new AnalyzerFileReference(Path.GetFullPath(Path.Combine(folder, file)), this));
        foreach (var component in loaded)
            component.AnalyzerLoadFailed += static (_, failure) => throw new InvalidOperationException(failure.Message);

        Marking = marking;
        Libraries = Array.ConvertAll(libraries, file => Path.Combine(folder, file));
        Generators = [.. loaded.SelectMany(static component => component.GetGenerators(LanguageNames.CSharp))];
        Analyzers = [.. loaded.SelectMany(static component => component.GetAnalyzers(LanguageNames.CSharp))];
    }

    public Marking Marking { get; }

    public IReadOnlyList<string> Libraries { get; }

    public ImmutableArray<ISourceGenerator> Generators { get; }

    public ImmutableArray<DiagnosticAnalyzer> Analyzers { get; }

    public static Toolkit None() => new("plain", Marking.None, "", [], []);

    public static Toolkit MemoryPackIn(string folder) =>
        new("MemoryPack", Marking.MemoryPack, folder, ["MemoryPack.Core.dll"], ["MemoryPack.Generator.dll"]);

    public static Toolkit ScuttlegenIn(string folder, string name) => new(
        name,
        Marking.Scuttlegen,
        folder,
        ["Scuttlegen.Runtime.dll", "Scuttlegen.Crdt.dll"],
        ["Scuttlegen.Generators.dll", "Scuttlegen.Analyzers.dll"]);

    public void AddDependencyLocation(string fullPath)
    {
    }

    public Assembly LoadFromPath(string fullPath) => LoadFromAssemblyPath(fullPath);
}

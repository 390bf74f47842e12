using Basic.Reference.Assemblies;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Rules;

namespace RuntimeComparison;

/// <summary>Compiles and analyzes probes. Each has one line of source, so the line of a diagnostic is the index of its probe.</summary>
internal static class ProbeCompiler
{
    private const string Usings = "using System; using System.Collections.Frozen; using System.Collections.Generic; "
        + "using System.Collections.Immutable; using System.Globalization; using System.IO; using System.Linq; using System.Text; ";

    private const string RuntimeConfig =
        """{ "runtimeOptions": { "rollForward": "Major", "framework": { "name": "Microsoft.NETCore.App", "version": "10.0.0" } } }""";

    private const int ProbesPerClass = 50;

    // The probes also run on .NET 10, which cannot load this repository's assemblies. So they get the sources that they need.
    private static readonly SyntaxTree[] Helpers =
    [
        .. Directory.GetFiles("tests/Shared/RuntimeComparison/Harness").Append("src/Scuttlegen.Runtime/Basics/Numerics/StableMath.cs")
            .Select(static file => Parse(File.ReadLines(file))),
    ];

    /// <summary>Writes a program that runs the probes. Those that do not compile are removed from the list.</summary>
    public static void Emit(List<Probe> probes, ulong seed, string path)
    {
        File.WriteAllText(Path.ChangeExtension(path, "runtimeconfig.json"), RuntimeConfig);
        var empty = BaseLibrary.Compilation.WithReferences(Net100.References.All).AddSyntaxTrees(Helpers)
            .WithOptions(BaseLibrary.Compilation.Options.WithOutputKind(OutputKind.ConsoleApplication));
        while (empty.AddSyntaxTrees(Parse(Lines(probes, seed))).Emit(path) is { Success: false } failed)
        {
            var errors = failed.Diagnostics.Where(static found => found.Severity == DiagnosticSeverity.Error).ToList();
            var fault = errors.Find(error => LineOf(error) >= probes.Count || Helpers.Contains(error.Location.SourceTree));
            if (fault is not null) throw new InvalidOperationException(fault.ToString());
            foreach (var line in errors.Select(LineOf).Distinct().OrderDescending()) probes.RemoveAt(line);
        }
    }

    /// <summary>The ids of the warnings about determinism that each probe gets, by its name.</summary>
    public static async Task<ILookup<string, string>> AnalyzeAsync(IReadOnlyList<Probe> probes)
    {
        var source = Parse(probes.Select(static (probe, i) => $"static class C{i} {{ {probe.ToEntryPoint("Run")} }}"));
        var found = await BaseLibrary.Compilation.AddSyntaxTrees(source).WithAnalyzers([new EffectAnalyzer()])
            .GetAnalyzerDiagnosticsAsync();
        return found.Where(static one => one is { Severity: >= DiagnosticSeverity.Warning, Descriptor.Category: "Scuttlegen.Determinism" })
            .ToLookup(one => probes[LineOf(one)].Name, static one => one.Id);
    }

    private static IEnumerable<string> Lines(List<Probe> probes, ulong seed)
    {
        const string harness = "using RuntimeComparison.Harness;";
        foreach (var (i, probe) in probes.Index())
            yield return $"{(i == 0 ? harness : "")} partial class C{i / ProbesPerClass} {{ {probe.ToCase($"P{i}")} }}";
        var classes = probes.Select(static (probe, i) => $"r.Run({SymbolDisplay.FormatLiteral(probe.Name, true)}, {probe.Cases}, P{i});")
            .Chunk(ProbesPerClass).ToList();
        foreach (var (i, calls) in classes.Index())
            yield return $"partial class C{i} {{ public static void Run(Recorder r) {{ {string.Concat(calls)} }} }}";
        var runs = string.Concat(classes.Select(static (_, i) => $"C{i}.Run(r);"));
        yield return $"class Program {{ static void Main() {{ var r = new Recorder({seed}); {runs} }} }}";
    }

    private static SyntaxTree Parse(IEnumerable<string> lines) => CSharpSyntaxTree.ParseText(Usings + string.Join('\n', lines));

    private static int LineOf(Diagnostic diagnostic) => diagnostic.Location.GetLineSpan().StartLinePosition.Line;
}

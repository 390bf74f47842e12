using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Upgrades;

/// <summary>Builds a project with one version of Scuttlegen, as far as findings go.</summary>
internal static class SampleBuild
{
    private static readonly string[] Libraries = ["Scuttlegen.Runtime.dll", "Scuttlegen.Crdt.dll", "Scuttlegen.Testing.dll"];
    private static readonly string[] Crashes = ["AD0001", "CS8784", "CS8785"];

    // Compilations made from one of these share its references, which are slow to bind.
    private static readonly ConcurrentDictionary<Toolkit, CSharpCompilation> Bases = new();

    /// <summary>What the compiler, the generators and the analyzers report. Fails if one of them crashes.</summary>
    public static async Task<List<Diagnostic>> RunAsync(SampleProject project, Toolkit toolkit, string level)
    {
        var program = Bases.GetOrAdd(toolkit, BasisOf).AddSyntaxTrees(project.Files);
        if (project.References.Count > 0)
            program = program.AddReferences(project.References);
        program = Presets.Apply(toolkit.SeveritiesAt(level, isStrict: false), program);

        var generated = toolkit.Generate(program, level, out var ofGenerators, project.Texts);
        var options = new AnalyzerOptions([.. project.Texts], Toolkit.OptionsAt(level).AnalyzerConfigOptionsProvider);
        var settings = new CompilationWithAnalyzersOptions(options, null, concurrentAnalysis: false, logAnalyzerExecutionTime: false);
        var build = generated.WithAnalyzers(toolkit.Analyzers, settings);

        List<Diagnostic> found = [.. ofGenerators, .. await build.GetAllDiagnosticsAsync(TestContext.Current.CancellationToken)];
        if (found.Find(static one => Crashes.Contains(one.Id)) is { } crash)
            Assert.Fail($"{toolkit.Version} crashes at level '{level}' in the project of {project.Files[0].FilePath}: {crash}");
        return found;
    }

    private static CSharpCompilation BasisOf(Toolkit toolkit) => Programs.CompileWithHints().WithReferences(
        [.. SdkReferences.All, .. toolkit.References.Where(static one => Libraries.Contains(Path.GetFileName(one.Display)))]);
}

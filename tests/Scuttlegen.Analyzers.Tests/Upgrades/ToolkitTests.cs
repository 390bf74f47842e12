using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Upgrades;

/// <summary>A comparison with a release proves nothing if both sides run the code of this checkout.</summary>
public sealed class ToolkitTests
{
    public static TheoryData<string> Baselines => [.. Toolkit.Baselines];

    [Fact]
    public void The_first_baselines_are_kept() => Assert.Equal(["0.7.0", "0.8.0"], Toolkit.Baselines.Take(2));

    [Theory, Slow]
    [MemberData(nameof(Baselines))]
    public void A_baseline_runs_its_own_generators_and_analyzers_on_its_own_libraries(string version)
    {
        var release = Toolkit.Released(version);
        Assert.Equal(version, release.Version);

        var tools = release.Generators.Select(static one => one.GetGeneratorType())
            .Concat(release.Analyzers.Select(static one => one.GetType()))
            .Select(static type => type.Assembly).Distinct().ToList();
        Assert.Equal(2, tools.Count);
        Assert.All(tools, tool => Assert.Equal($"Scuttlegen {version}", AssemblyLoadContext.GetLoadContext(tool)!.Name));
        Assert.All(tools, tool => Assert.Equal(version, tool.GetName().Version!.ToString(3)));

        var program = Programs.Compile(("App.cs", "[GossipAction] public sealed partial record Added(int By);"))
            .WithReferences([.. SdkReferences.All, .. release.References]);
        var libraries = release.References.Select(program.GetAssemblyOrModuleSymbol).Cast<IAssemblySymbol>();
        Assert.Equal([version], libraries.Select(static library => library.Identity.Version.ToString(3)).Distinct());

        var generated = release.Generate(program, release.Levels[^1], out var reported);
        Assert.Empty(reported);
        Assert.NotEmpty(generated.GetTypeByMetadataName("Added")!.DeclaringSyntaxReferences.Skip(1));
        Assert.Empty(Analysis.OfCompiledProgram(generated.GetDiagnostics(TestContext.Current.CancellationToken)));
    }
}

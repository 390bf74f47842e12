using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Tests.Projects;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Rules;

/// <summary>An application has the runtime of the next release, and a library was built with this one.</summary>
public sealed class StaleLibraryTests
{
    private static readonly Version Present = typeof(Stamp).Assembly.GetName().Version!;

    [Theory]
    [InlineData("[GossipAction] public sealed partial record Paid(int Cents);", true)]
    [InlineData("[Scuttlegen.Tables.Row] public sealed partial record Part(int Id, string Name);", true)]
    [InlineData("[Scuttlegen.Crdt.CrdtState] public sealed partial record Likes(Scuttlegen.Crdt.GCounter Count);", true)]
    [InlineData("[GossipAction] sealed partial record Paid; [GossipStore(typeof(int))] "
        + "public sealed partial class Till { [Reducer] internal static int On(int sum, Paid action) => sum; }", true)]
    [InlineData("public static class Helpers { public static Stamp None => default; }", false)]
    public async Task Only_generated_code_of_another_release_is_an_error(string source, bool isGenerated)
    {
        var built = GeneratorRun.Run(GeneratorRun.Compile("using Scuttlegen;" + source).WithAssemblyName("Domain")).Output;
        var library = MetadataReference.CreateFromImage(TwoProjects.Emit(built, new(metadataOnly: true, includePrivateMembers: false)));

        Assert.Empty(await FindAsync(library, new Version(Present.Major, Present.Minor, Present.Build + 1)));
        var found = await FindAsync(library, new Version(Present.Major, Present.Minor + 1, 0));

        string[] expected = isGenerated ? [$"update its packages to {Present.Major}.{Present.Minor + 1}, and build it again"] : [];
        Assert.Equal(expected, found.Select(static finding => finding.GetMessage(null).Split(": ")[1]));
    }

    private static async Task<IEnumerable<Diagnostic>> FindAsync(MetadataReference library, Version release)
    {
        var empty = GeneratorRun.Compile().RemoveAllSyntaxTrees();
        var platform = empty.RemoveReferences(empty.References.Where(reference =>
            empty.GetAssemblyOrModuleSymbol(reference)!.Name.StartsWith("Scuttlegen", StringComparison.Ordinal)));
        var version = $"[assembly: System.Reflection.AssemblyVersion(\"{release}\")]";
        var runtime = platform.WithAssemblyName("Scuttlegen.Runtime").AddSyntaxTrees(CSharpSyntaxTree.ParseText(version));
        return await platform.AddReferences(runtime.ToMetadataReference(), library).WithAnalyzers([new StaleLibraryAnalyzer()])
            .GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
    }
}

using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>What the pages show on types of other libraries and generators is what compiles.</summary>
public sealed class TypeGuideTests
{
    private const string Begin = "#pragma warning disable CS1591 // an example documents nothing\nusing System; using System.Net; using Scuttlegen; using Scuttlegen.Wire;\n";

    [Fact]
    public async Task A_codec_for_a_type_of_the_platform()
    {
        var example = (await ExamplesOf("reference/codecs.md")).Single(text => text.Contains("IPEndPointCodec", StringComparison.Ordinal));
        var files = await GeneratorRun.Generate(GeneratorRun.Compile(Begin + example + "[GossipAction] public sealed partial record Joined(IPEndPoint Address);"));
        Assert.Contains("DeclaredCodec.Write<global::System.Net.IPEndPoint, global::IPEndPointCodec>(ref writer, action.Address);", files["Joined.GossipAction.g.cs"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_page_on_other_generators_shows_a_violation_and_a_fix()
    {
        var examples = await ExamplesOf("rules/SCUT3019.md");
        Assert.Equal(["SCUT3019"], await Find(examples[0]));
        Assert.Empty(await Find(examples[1] + examples[0]));
    }

    private static async Task<IEnumerable<string>> Find(string source)
    {
        var (_, output) = GeneratorRun.Run(GeneratorRun.Compile(Begin + source));
        var late = CSharpSyntaxTree.ParseText(Begin + "partial struct OrderId(Guid value) { public Guid Value { get; } = value; }", GeneratorRun.ParseOptions, GeneratorRun.LatePath, System.Text.Encoding.UTF8);
        var whole = output.AddSyntaxTrees(late);
        GeneratorRun.AssertClean(whole);
        return (await whole.WithAnalyzers([new LateDeclarationAnalyzer()]).GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken)).Select(d => d.Id);
    }

    private static async Task<string[]> ExamplesOf(string page)
    {
        var root = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(root, "Scuttlegen.sln"))) root = Path.GetDirectoryName(root)!;
        var text = (await File.ReadAllTextAsync(Path.Combine(root, "docs", page), TestContext.Current.CancellationToken)).ReplaceLineEndings("\n");
        return [.. text.Split("```csharp\n").Skip(1).Select(part => part.Split("```")[0])];
    }
}

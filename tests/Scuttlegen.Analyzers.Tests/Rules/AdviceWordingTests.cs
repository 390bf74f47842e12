using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>The words of advice do not decide how it is shown.</summary>
public sealed class AdviceWordingTests
{
    private const string Reducer = "[Reducer]";
    private const string Foreign = "[Fold]";

    [Theory]
    [InlineData(Reducer, "contextualize it before Dispatch", "contextualize it before Dispatch")]
    [InlineData(Reducer, "context.Timestamp.Year", "use 'context.Timestamp.Year', with the parameter 'ReplayContext context'")]
    [InlineData(Reducer, "pass CultureInfo.InvariantCulture", "pass CultureInfo.InvariantCulture, with 'using System.Globalization'")]
    [InlineData(Reducer, "call ToImmutableArray", "call ToImmutableArray, with 'using System.Collections.Immutable'")]
    [InlineData(Foreign, "ask the Subscriber table", "ask the Subscriber table")]
    [InlineData(Foreign, "take it from the billing context. It is stored", "take it from the billing context. It is stored")]
    [InlineData(Foreign, "pass Shop.SortOrder<int>.Default", "pass Shop.SortOrder<int>.Default")]
    public async Task Only_an_expression_on_the_context_is_reworded(string mark, string advice, string shown)
    {
        var program = Programs.Compile(("App.cs", $$"""
            sealed class FoldAttribute : System.Attribute;
            [GossipAction] sealed partial record Added(int By);
            static class Rules { {{mark}} public static int On(int s, Added a) => System.Math.Sign(a.By); }
            """));
        var settings = ProjectSettings.Of(new() { ["scuttlegen_reducers"] = "Fold" }).AnalyzerConfigOptionsProvider;
        var options = new AnalyzerOptions([new ListFile($"Clock M:System.Math.Sign {advice}")], settings);

        var found = Assert.Single(await Analysis.BuildAsync(program, options));
        Assert.EndsWith($"; {shown}", found.GetMessage(null), StringComparison.Ordinal);
    }
}

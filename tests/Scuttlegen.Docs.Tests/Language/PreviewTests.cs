using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Docs.Tests.Language;

/// <summary>The preview of the SDK's compiler has syntax that the analyzers and the generator do not know.</summary>
public sealed class PreviewTests
{
    private const string Prelude = $$"""
        {{Platform.ImplicitUsings}} global using Scuttlegen; global using System.Runtime.CompilerServices;
        public sealed class Box { public int N { get; set; } }
        public union Pet(Box, string);
        [Union] public struct Own : IUnion { public Own(string text) { } public object Value => $"{DateTime.UtcNow:O}"; }

        namespace System.Runtime.CompilerServices
        {
            public sealed class UnionAttribute : Attribute;
            public interface IUnion { object Value { get; } }
        }
        """;

    [Theory]
    [InlineData("List<int> numbers = [with(box.N++), 1];", "'WithElement'")]
    [InlineData("SortedSet<string> names = [with(StringComparer.Ordinal), text];", "'WithElement'")]
    [InlineData("Pet pet = box; if (pet is Box held) held.N = 1;", "'Pet'")]
    [InlineData("if (default(Own) is string { Length: 1 }) return new();", "'Own'")]
    public async Task Newer_syntax_in_a_reducer_gets_a_warning(string statements, string name)
    {
        var found = await AnalyzeAsync(
            $"static class Rules {{ [Reducer] public static Box Apply(Box box, string text) {{ {statements} return box; }} }}",
            new EffectAnalyzer());
        Assert.Contains($"uses {name}", Assert.Single(found).GetMessage(null), StringComparison.Ordinal);
        Assert.Equal("SCUT2007", found[0].Id);
    }

    [Theory]
    [InlineData("[GossipAction] public sealed partial record Adopted(Pet Pet);", "SCUT3001")]
    [InlineData("[GossipAction] public partial union Adopted(Box, string);", "SCUT3002")]
    public async Task A_type_of_newer_syntax_is_not_encoded(string source, string id)
    {
        var error = Assert.Single(await AnalyzeAsync(source, new GossipAnalyzer()), found => found.Id == id);
        Assert.Contains("newer than the generator", error.GetMessage(null), StringComparison.Ordinal);
    }

    private static async Task<List<Diagnostic>> AnalyzeAsync(string source, DiagnosticAnalyzer analyzer)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var preview = new CSharpParseOptions(LanguageVersion.Preview);
        var compilation = CSharpCompilation.Create(
            "Preview",
            [.. new[] { Prelude, source }.Select(text => CSharpSyntaxTree.ParseText(text, preview, cancellationToken: cancellation))],
            Platform.References,
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary));
        Assert.DoesNotContain(compilation.GetDiagnostics(cancellation), static found => found.Severity == DiagnosticSeverity.Error);
        var all = await compilation.WithAnalyzers([analyzer]).GetAnalyzerDiagnosticsAsync(cancellation);
        return [.. all.Where(static found => found.Severity >= DiagnosticSeverity.Warning)];
    }
}

using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>Generated files silence warnings about what the user has declared. They would give none of their own.</summary>
public sealed class WarningTests
{
    [Theory]
    [InlineData(Sources.Counter)]
    [InlineData(Sources.Composed)]
    [InlineData(Sources.EveryMember)]
    [InlineData(Sources.Local)]
    [InlineData(Sources.Hooks)]
    [InlineData(Sources.CrdtStates)]
    public void Generated_code_is_clean_without_its_pragma(string source)
    {
        var (files, output) = GeneratorRun.Run(GeneratorRun.Compile(source));
        Assert.Contains(files, file => file.Value.Contains(Boilerplate.Silence, StringComparison.Ordinal));
        foreach (var tree in output.SyntaxTrees)
        {
            var text = tree.ToString().Replace(Boilerplate.Silence, "#pragma warning disable ScuttlegenGenerated", StringComparison.Ordinal);
            output = output.ReplaceSyntaxTree(tree, CSharpSyntaxTree.ParseText(text, (CSharpParseOptions)tree.Options, tree.FilePath, System.Text.Encoding.UTF8));
        }

        GeneratorRun.AssertClean(output);
    }
}

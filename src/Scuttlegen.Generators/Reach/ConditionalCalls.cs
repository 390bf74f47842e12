using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Reach;

/// <summary>
/// Calls of methods marked <c>[Conditional]</c>: they stand in the text of every build, but the compiler leaves them out of those that do
/// not define a symbol. A method that throws makes two builds of the same text reduce differently.
/// </summary>
internal static class ConditionalCalls
{
    /// <summary>Whether the compiler leaves out all calls of the method in that file. What the platform asserts changes no state.</summary>
    public static bool AreLeftOut(IMethodSymbol method, SyntaxTree tree)
    {
        if (Namespaces.IsPlatformAssembly(method.ContainingAssembly?.Name ?? "")) return false;
        var symbols = method.GetAttributes()
            .Where(attribute => attribute.AttributeClass is { } type && type.Is("System.Diagnostics", "ConditionalAttribute"))
            .Select(attribute => attribute.ConstructorArguments.FirstOrDefault().Value as string)
            .ToList();
        return symbols.Count > 0 && !symbols.Any(symbol => symbol is not null && IsDefined(symbol, tree));
    }

    private static bool IsDefined(string symbol, SyntaxTree tree)
    {
        var isDefined = tree.Options.PreprocessorSymbolNames.Contains(symbol);
        var directive = (tree.GetRoot() as CSharpSyntaxNode)?.GetFirstDirective();
        for (; directive is not null; directive = directive.GetNextDirective())
        {
            if (directive is DefineDirectiveTriviaSyntax { IsActive: true } define && define.Name.ValueText == symbol) isDefined = true;
            if (directive is UndefDirectiveTriviaSyntax { IsActive: true } undefine && undefine.Name.ValueText == symbol) isDefined = false;
        }

        return isDefined;
    }
}

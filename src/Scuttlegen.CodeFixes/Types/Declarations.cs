using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Finds what the user has declared.</summary>
internal static class Declarations
{
    /// <summary>The parts of a type or member that are not generated.</summary>
    public static IEnumerable<MemberDeclarationSyntax> Of(ISymbol symbol, CancellationToken cancellation) =>
        symbol.DeclaringSyntaxReferences
            .Where(static part => !part.SyntaxTree.FilePath.EndsWith(".g.cs", StringComparison.Ordinal))
            .Select(part => part.GetSyntax(cancellation).FirstAncestorOrSelf<MemberDeclarationSyntax>())
            .OfType<MemberDeclarationSyntax>();

    public static IEnumerable<INamedTypeSymbol> StoresIn(Compilation compilation) =>
        StateTypes.TypesIn(compilation.Assembly.GlobalNamespace).Where(static type => StoreSymbols.StateOf(type) is not null);

    /// <summary>The model of a node in the project, or in a project that it references.</summary>
    public static SemanticModel? ModelOf(SyntaxNode node, Compilation compilation) => compilation.References
        .OfType<CompilationReference>()
        .Select(static project => project.Compilation)
        .Prepend(compilation)
        .FirstOrDefault(project => project.ContainsSyntaxTree(node.SyntaxTree))?
        .GetSemanticModel(node.SyntaxTree);
}

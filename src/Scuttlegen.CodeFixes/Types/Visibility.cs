using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Reads and widens the accessibility of declarations.</summary>
internal static class Visibility
{
    /// <summary>The modifier for a new declaration that uses these types.</summary>
    public static string For(params ITypeSymbol[] types) => types.All(IsPublic) ? "public" : "internal";

    public static bool IsPublic(ITypeSymbol type) =>
        WithOuterTypes(type).All(static part => part.DeclaredAccessibility == Accessibility.Public);

    /// <summary>Whether the symbol's own modifiers hide it from generated code.</summary>
    public static bool IsHidden(ISymbol symbol) => symbol is INamedTypeSymbol { IsFileLocal: true }
        or { DeclaredAccessibility: Accessibility.Private or Accessibility.Protected or Accessibility.ProtectedAndInternal };

    /// <summary>The changes that let generated code reach a symbol.</summary>
    public static IEnumerable<NodeEdit> MakeInternal(ISymbol symbol, CancellationToken cancellation) =>
        from hidden in WithOuterTypes(symbol).Where(IsHidden)
        from part in Declarations.Of(hidden, cancellation)
        select NodeEdit.Of(part, static old => Set(old, SyntaxKind.InternalKeyword));

    public static MemberDeclarationSyntax AtLeastInternal(MemberDeclarationSyntax declaration, ISymbol symbol) =>
        IsHidden(symbol) ? Set(declaration, SyntaxKind.InternalKeyword) : declaration;

    public static MemberDeclarationSyntax Set(MemberDeclarationSyntax declaration, SyntaxKind accessibility)
    {
        var others = Modifiers.Of(declaration)
            .Where(static kind => kind != SyntaxKind.FileKeyword && !SyntaxFacts.IsAccessibilityModifier(kind));
        return Modifiers.Replaced(declaration, others.Prepend(accessibility));
    }

    private static IEnumerable<ISymbol> WithOuterTypes(ISymbol symbol) =>
        symbol.ContainingType is { } outer ? WithOuterTypes(outer).Prepend(symbol) : [symbol];
}

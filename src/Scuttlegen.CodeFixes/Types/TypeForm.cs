using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Gives a class or record the form that generated code needs.</summary>
internal static class TypeForm
{
    private static readonly SyntaxKind[] Replaced =
        [SyntaxKind.StaticKeyword, SyntaxKind.AbstractKeyword, SyntaxKind.FileKeyword, SyntaxKind.SealedKeyword, SyntaxKind.PartialKeyword];

    public static TypeDeclarationSyntax SealedPartial(TypeDeclarationSyntax type) =>
        Modifiers.Replaced(type, [.. Modifiers.Of(type).Except(Replaced), SyntaxKind.SealedKeyword, SyntaxKind.PartialKeyword]);

    public static TypeDeclarationSyntax AsRecord(TypeDeclarationSyntax type) => type is ClassDeclarationSyntax
        ? SyntaxFactory.RecordDeclaration(
            type.AttributeLists, type.Modifiers, SyntaxFactory.Token(SyntaxKind.RecordKeyword).WithTriviaFrom(type.Keyword),
            type.Identifier, type.TypeParameterList!, type.ParameterList!, type.BaseList!, type.ConstraintClauses,
            type.OpenBraceToken, type.Members, type.CloseBraceToken, type.SemicolonToken)
        : type;

    public static TypeDeclarationSyntax AsClass(TypeDeclarationSyntax type) => SyntaxFactory.ClassDeclaration(
        type.AttributeLists, type.Modifiers, SyntaxFactory.Token(SyntaxKind.ClassKeyword).WithTriviaFrom(type.Keyword),
        type.Identifier, type.TypeParameterList, type.ParameterList, type.BaseList, type.ConstraintClauses,
        type.OpenBraceToken, type.Members, type.CloseBraceToken, type.SemicolonToken);
}

using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Makes a member an init-only property, which initializers, <c>with</c> expressions and codecs can set.</summary>
internal static class InitOnly
{
    /// <summary>The edit for a member that any code can assign.</summary>
    public static NodeEdit? Close(SyntaxNode declaration) => declaration switch
    {
        PropertyDeclarationSyntax { AccessorList.Accessors: var accessors } => accessors
            .Where(static accessor => accessor.IsKind(SyntaxKind.SetAccessorDeclaration))
            .Select(static setter => NodeEdit.Of(setter, AsInit))
            .FirstOrDefault(),
        _ when FieldOf(declaration) is { } field && !field.Modifiers.Any(SyntaxKind.ReadOnlyKeyword) => NodeEdit.Of(field, AsProperty),
        _ => null,
    };

    /// <summary>The edit for a member that only its own type can assign.</summary>
    public static NodeEdit? Open(SyntaxNode? declaration) => declaration switch
    {
        PropertyDeclarationSyntax { AccessorList: { Accessors: [{ Body: null, ExpressionBody: null }] } list } =>
            NodeEdit.Of(list, AddInit),
        PropertyDeclarationSyntax { AccessorList.Accessors: [_, { Modifiers.Count: > 0 } setter] } =>
            NodeEdit.Of(setter, static old => old.WithModifiers([]).WithTriviaFrom(old)),
        _ when FieldOf(declaration) is { } field => NodeEdit.Of(field, AsProperty),
        _ => null,
    };

    /// <summary>Whether the member could change places with another one in the bytes when it becomes a property.</summary>
    public static bool MayChangeFormat(ISymbol member) => member is IFieldSymbol && Sharing.MembersOf(member.ContainingType).Skip(1).Any();

    private static FieldDeclarationSyntax? FieldOf(SyntaxNode? variable) =>
        variable?.Parent?.Parent is FieldDeclarationSyntax { Declaration.Variables.Count: 1 } field ? field : null;

    private static AccessorDeclarationSyntax AsInit(AccessorDeclarationSyntax setter) => SyntaxFactory.AccessorDeclaration(
        SyntaxKind.InitAccessorDeclaration, setter.AttributeLists, setter.Modifiers,
        SyntaxFactory.Token(SyntaxKind.InitKeyword).WithTriviaFrom(setter.Keyword),
        setter.Body, setter.ExpressionBody, setter.SemicolonToken);

    private static AccessorListSyntax AddInit(AccessorListSyntax list) => list.AddAccessors(
        SyntaxFactory.AccessorDeclaration(SyntaxKind.InitAccessorDeclaration)
            .WithKeyword(SyntaxFactory.Token(default, SyntaxKind.InitKeyword, default))
            .WithSemicolonToken(list.Accessors[0].SemicolonToken)
            .WithTriviaFrom(list.Accessors[0]));

    private static PropertyDeclarationSyntax AsProperty(FieldDeclarationSyntax field)
    {
        var variable = field.Declaration.Variables[0];
        var initializer = variable.Initializer is null ? "" : $" {variable.Initializer};";
        return ((PropertyDeclarationSyntax)SyntaxFactory.ParseMemberDeclaration($"T P {{ get; init; }}{initializer}")!)
            .WithAttributeLists(field.AttributeLists)
            .WithModifiers([.. field.Modifiers.Where(static modifier => !modifier.IsKind(SyntaxKind.ReadOnlyKeyword))])
            .WithType(field.Declaration.Type)
            .WithIdentifier(variable.Identifier.WithTrailingTrivia(SyntaxFactory.Space))
            .WithTriviaFrom(field);
    }
}

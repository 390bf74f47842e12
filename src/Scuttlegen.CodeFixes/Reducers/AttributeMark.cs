using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Puts an attribute on a line of its own above a declaration; comments stay above it.</summary>
internal static class AttributeMark
{
    private const string Suffix = "Attribute";

    /// <summary>The declaration with the attribute before its others. A text becomes its argument.</summary>
    public static T Add<T>(T declaration, string attribute, string? text = null)
        where T : MemberDeclarationSyntax =>
        AddWithArguments(declaration, attribute, text is null ? null : $"({SyntaxFactory.Literal(text)})");

    /// <summary>The declaration with the attribute before its others. The code of the arguments includes their parentheses.</summary>
    public static T AddWithArguments<T>(T declaration, string attribute, string? code)
        where T : MemberDeclarationSyntax
    {
        var leading = declaration.GetLeadingTrivia();
        var arguments = code is null ? null : SyntaxFactory.ParseAttributeArgumentList(code);
        var list = SyntaxFactory.AttributeList([SyntaxFactory.Attribute(SyntaxFactory.ParseName(Short(attribute)), arguments)])
            .WithLeadingTrivia(leading)
            .WithTrailingTrivia(Layout.NewLineOf(declaration), Layout.IndentationOf(declaration));
        var first = declaration.GetFirstToken();
        var bare = declaration.ReplaceToken(first, first.WithLeadingTrivia());
        return (T)bare.WithAttributeLists(bare.AttributeLists.Insert(0, list));
    }

    /// <summary>An attribute's name as it is written.</summary>
    public static string Short(string attribute) =>
        attribute.EndsWith(Suffix, StringComparison.Ordinal) ? attribute.Substring(0, attribute.Length - Suffix.Length) : attribute;
}

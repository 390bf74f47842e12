using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Changes the modifiers of declarations; comments and attributes stay where they are.</summary>
internal static class Modifiers
{
    public static IEnumerable<SyntaxKind> Of(MemberDeclarationSyntax declaration) =>
        declaration.Modifiers.Select(static modifier => modifier.Kind());

    /// <summary>The declaration with these modifiers in place of its own.</summary>
    public static T Replaced<T>(T old, IEnumerable<SyntaxKind> modifiers)
        where T : MemberDeclarationSyntax
    {
        var first = AfterAttributes(old);
        var tokens = modifiers.Select(static kind => SyntaxFactory.Token(default, kind, [SyntaxFactory.Space]));
        var changed = (T)old.ReplaceToken(first, first.WithLeadingTrivia()).WithModifiers([.. tokens]);
        var start = AfterAttributes(changed);
        return changed.ReplaceToken(start, start.WithLeadingTrivia(first.LeadingTrivia));

        static SyntaxToken AfterAttributes(T member) =>
            member.AttributeLists.LastOrDefault()?.GetLastToken().GetNextToken() ?? member.GetFirstToken();
    }

    /// <summary>The change that adds <paramref name="modifier"/> to a type.</summary>
    public static NodeEdit Add(TypeDeclarationSyntax type, SyntaxKind modifier) => NodeEdit.Of(type, old => Added(old, modifier));

    /// <summary>The type with <paramref name="modifier"/>: <c>partial</c> stands last, anything else before it.</summary>
    public static TypeDeclarationSyntax Added(TypeDeclarationSyntax old, SyntaxKind modifier)
    {
        var place = modifier == SyntaxKind.PartialKeyword ? -1 : old.Modifiers.IndexOf(SyntaxKind.PartialKeyword);
        var token = SyntaxFactory.Token(modifier).WithTrailingTrivia(SyntaxFactory.Space);
        if (place >= 0)
        {
            var next = old.Modifiers[place];
            var modifiers = old.Modifiers.Replace(next, next.WithLeadingTrivia());
            return old.WithModifiers(modifiers.Insert(place, token.WithLeadingTrivia(next.LeadingTrivia)));
        }

        var keyword = old.Keyword;
        return old.WithKeyword(keyword.WithLeadingTrivia()).WithModifiers(old.Modifiers.Add(token.WithLeadingTrivia(keyword.LeadingTrivia)));
    }
}

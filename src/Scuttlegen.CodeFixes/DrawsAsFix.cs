using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Formatting;

namespace Scuttlegen.CodeFixes;

/// <summary>Marks a renamed reducer or guard with <c>[DrawsAs]</c>, so that it draws what it drew before.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(DrawsAsFix))]
[Shared]
public sealed class DrawsAsFix() : FixProvider(RenamedDraws)
{
    private const string RenamedDraws = "SCUT3022";
    private const string Attribute = "DrawsAs";

    internal override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        // A finding in the contract file has no method to change.
        if (!request.Diagnostic.Properties.TryGetValue(Attribute, out var name) || name is null) return [];
        var root = await request.Document.GetSyntaxRootAsync(cancellation).ConfigureAwait(false);
        if (root?.FindNode(request.Span).FirstAncestorOrSelf<MethodDeclarationSyntax>() is not { } method) return [];
        request.Diagnostic.Properties.TryGetValue("Slice", out var slice);
        return [Proposal.Of($"Go on drawing as \"{name}\"", nameof(DrawsAsFix), FixKind.Safe, Apply)];

        Solution Apply() => request.WithRoot(root.ReplaceNode(method, Mark(method, name, slice)));
    }

    private static MethodDeclarationSyntax Mark(MethodDeclarationSyntax method, string name, string? slice)
    {
        var arguments = SyntaxFactory.Literal(name).ToFullString();
        if (slice is not null) arguments += $", Slice = {SyntaxFactory.Literal(slice).ToFullString()}";
        var role = method.AttributeLists.SelectMany(static list => list.Attributes)
            .FirstOrDefault(static attribute => SimpleName(attribute.Name) is { } name
                && (Attributes.IsSpelled(name, Attributes.Reducer) || Attributes.IsSpelled(name, Attributes.Guard)));

        // Beside the attribute that makes it a reducer or guard, spelled as that is. The other part of a partial method has none.
        if (role?.Parent is AttributeListSyntax list)
            return method.ReplaceNode(list, list.AddAttributes(Parse(Qualifier(role.Name) + Attribute, arguments)));
        var added = SyntaxFactory.AttributeList(SyntaxFactory.SingletonSeparatedList(Parse("global::Scuttlegen." + Attribute, arguments)));
        return method.WithoutLeadingTrivia().AddAttributeLists(added)
            .WithLeadingTrivia(method.GetLeadingTrivia()).WithAdditionalAnnotations(Formatter.Annotation);
    }

    private static AttributeSyntax Parse(string name, string arguments) =>
        SyntaxFactory.Attribute(SyntaxFactory.ParseName(name), SyntaxFactory.ParseAttributeArgumentList($"({arguments})"));

    private static string SimpleName(NameSyntax name) => name switch
    {
        QualifiedNameSyntax qualified => qualified.Right.Identifier.ValueText,
        AliasQualifiedNameSyntax aliased => aliased.Name.Identifier.ValueText,
        SimpleNameSyntax simple => simple.Identifier.ValueText,
        _ => "",
    };

    private static string Qualifier(NameSyntax name) => name switch
    {
        QualifiedNameSyntax qualified => qualified.Left + ".",
        AliasQualifiedNameSyntax aliased => aliased.Alias + "::",
        _ => "",
    };
}

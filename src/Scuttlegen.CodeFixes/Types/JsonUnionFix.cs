using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Writes <c>[GossipUnion]</c> with the cases that <c>[JsonDerivedType]</c> lists, and seals them.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(JsonUnionFix))]
[Shared]
public sealed class JsonUnionFix() : SinkFix("SCUT3001", "SCUT3005", "SCUT4001")
{
    private protected override Location PlaceOf(Diagnostic diagnostic) => diagnostic.Location;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        var reported = sink.AncestorsAndSelf().Select(node => model.GetDeclaredSymbol(node, cancellation)).OfType<ISymbol>();
        var unions = JsonHierarchies.Below(reported.FirstOrDefault(), model.Compilation);
        var cases = unions.SelectMany(JsonHierarchies.CasesOf).ToList();
        if (unions.Count == 0 || unions.Concat(cases).Any(static type => type.IsGenericType)) yield break;

        var edits = unions.Select(union => Mark(union, model.Compilation, cancellation))
            .Concat(cases.Where(static type => !type.IsSealed).SelectMany(type => Seal(type, cancellation))).ToList();
        if (edits.Contains(null)) yield break;

        var names = string.Join(", ", unions.Select(static union => $"'{union.Name}'"));
        yield return new Offer($"Add [GossipUnion] with the JSON cases to {names}", "Scuttlegen.JsonUnion", [.. edits.OfType<NodeEdit>()])
        {
            MustCompile = [.. cases.Select(static type => type.Name)],
        };
    }

    /// <returns><see langword="null"/> if the solution does not have the type's source.</returns>
    private static NodeEdit? Mark(INamedTypeSymbol union, Compilation compilation, CancellationToken cancellation)
    {
        var last = JsonHierarchies.ListOf(union).Last().ApplicationSyntaxReference?.GetSyntax(cancellation);
        var owner = compilation.References.OfType<CompilationReference>().Select(static project => project.Compilation).Prepend(compilation)
            .FirstOrDefault(project => last is not null && project.ContainsSyntaxTree(last.SyntaxTree));
        if (last?.Parent is not AttributeListSyntax { Parent: TypeDeclarationSyntax declaration } || owner is null) return null;

        var model = owner.GetSemanticModel(declaration.SyntaxTree);
        var attribute = TypeReference.At(declaration.SpanStart, "Scuttlegen", "GossipUnionAttribute", model);
        var cases = JsonHierarchies.CasesOf(model.GetDeclaredSymbol(declaration, cancellation)!)
            .Select(type => $"typeof({type.ToMinimalDisplayString(model, last.SpanStart)})");
        var arguments = SyntaxFactory.ParseAttributeArgumentList($"({string.Join(", ", cases)})");
        return NodeEdit.Of(declaration, old =>
        {
            var marked = AttributeMark.Add(old, attribute.Name);
            var bare = marked.AttributeLists[0].Attributes[0];
            return marked.ReplaceNode(bare, bare.WithArgumentList(arguments));
        }).With(attribute);
    }

    /// <summary>A sealed type may declare neither virtual nor protected members.</summary>
    private static IEnumerable<NodeEdit?> Seal(INamedTypeSymbol type, CancellationToken cancellation)
    {
        var parts = type.DeclaringSyntaxReferences.Select(part => part.GetSyntax(cancellation)).OfType<TypeDeclarationSyntax>().ToList();
        yield return parts.Count == 0 ? null : Modifiers.Add(parts[0], SyntaxKind.SealedKeyword);

        var members = parts.SelectMany(static part => part.Members)
            .Where(static member => member is not BaseTypeDeclarationSyntax && !member.Modifiers.Any(SyntaxKind.OverrideKeyword));
        foreach (var member in members)
        {
            if (IsForDerived(member.Modifiers)) yield return NodeEdit.Of(member, static old => old.WithModifiers(Close(old.Modifiers)));
            var accessors = (member as BasePropertyDeclarationSyntax)?.AccessorList?.Accessors ?? default;
            foreach (var accessor in accessors.Where(static accessor => IsForDerived(accessor.Modifiers)))
                yield return NodeEdit.Of(accessor, static old => old.WithModifiers(Close(old.Modifiers)));
        }
    }

    private static bool IsForDerived(SyntaxTokenList modifiers) =>
        modifiers.Any(SyntaxKind.VirtualKeyword) || modifiers.Any(SyntaxKind.ProtectedKeyword);

    private static SyntaxTokenList Close(SyntaxTokenList modifiers)
    {
        var kept = modifiers.Where(static word => word.Kind() is not (SyntaxKind.VirtualKeyword or SyntaxKind.ProtectedKeyword)).ToList();
        if (!kept.Exists(static word => SyntaxFacts.IsAccessibilityModifier(word.Kind())))
            kept.Insert(0, SyntaxFactory.Token(SyntaxKind.PrivateKeyword).WithTrailingTrivia(SyntaxFactory.Space));
        return [.. kept.Select((word, place) => word.WithLeadingTrivia(place == 0 ? modifiers[0].LeadingTrivia : default))];
    }
}

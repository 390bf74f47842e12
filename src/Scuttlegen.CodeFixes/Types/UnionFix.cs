using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Lists the cases of a union and seals them: those of <c>[JsonDerivedType]</c>, or else all derived types.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(UnionFix))]
[Shared]
public sealed class UnionFix() : SinkFix("SCUT3001", "SCUT3005", "SCUT4001")
{
    private protected override Location PlaceOf(Diagnostic diagnostic) => diagnostic.Location;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        var reported = sink.AncestorsAndSelf().Select(node => model.GetDeclaredSymbol(node, cancellation)).OfType<ISymbol>();
        var unions = Hierarchies.Below(reported.FirstOrDefault(), model.Compilation);
        var cases = unions.SelectMany(Hierarchies.CasesOf).ToList();
        if (unions.Count == 0 || unions.Concat(cases).Any(static type => type.IsGenericType)) yield break;

        var unlisted = unions.FindAll(union => !Hierarchies.HasFixedCases(union, model.Compilation));
        var edits = unlisted.Select(union => Mark(union, model.Compilation, cancellation))
            .Concat(cases.Where(static type => !type.IsSealed).SelectMany(type => Seal(type, cancellation))).ToList();
        if (edits.Contains(null)) yield break;

        var names = string.Join(", ", unions.Select(static union => $"'{union.Name}'"));
        var title = unlisted.Count > 0 ? $"List the cases of {names} in [GossipUnion]" : $"Seal the cases of {names}";

        // The order of the listed cases fixes their bytes.
        var kind = unlisted.Count > 0 ? FixKind.NeedsChoice : FixKind.Safe;
        yield return new Offer(title, "Scuttlegen.Union", kind, [.. edits.OfType<NodeEdit>()])
        {
            MustCompile = [.. cases.Select(static type => type.Name)],
        };
    }

    /// <returns><see langword="null"/> if the solution does not have the type's source.</returns>
    private static NodeEdit? Mark(INamedTypeSymbol union, Compilation compilation, CancellationToken cancellation)
    {
        if (Declarations.Of(union, cancellation).FirstOrDefault() is not TypeDeclarationSyntax declaration) return null;
        if (Declarations.ModelOf(declaration, compilation) is not { } model) return null;

        var position = declaration.SpanStart;
        var cases = Hierarchies.CasesOf(model.GetDeclaredSymbol(declaration, cancellation)!)
            .Select(type => $"typeof({type.ToMinimalDisplayString(model, position)})");
        var arguments = $"({string.Join(", ", cases)})";
        if (Hierarchies.MarkOf(union)?.ApplicationSyntaxReference?.GetSyntax(cancellation) is AttributeSyntax empty)
            return NodeEdit.Of(empty, old => old.WithArgumentList(SyntaxFactory.ParseAttributeArgumentList(arguments)));

        var attribute = TypeReference.At(position, "Scuttlegen", Attributes.Union, model);
        return NodeEdit.Of(declaration, old => AttributeMark.AddWithArguments(old, attribute.Name, arguments)).With(attribute);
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

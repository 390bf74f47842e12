using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Reuse;

/// <summary>Identifies a type or method across compilations, without binding it.</summary>
/// <param name="Mentions">The names on which its meaning depends, sorted.</param>
/// <param name="Members">For a method, its entry in <see cref="TreeFacts.Members"/>.</param>
internal readonly record struct Subject(ulong Key, ulong[] Mentions, ulong[] Members)
{
    /// <returns><see langword="null"/> if edits of the symbol are not tracked.</returns>
    public static Subject? Of(ISymbol symbol) => symbol switch
    {
        { IsImplicitlyDeclared: true } => null,

        // Changes has the name of each type that mentions a changed name.
        INamedTypeSymbol { Name.Length: > 0 } type => new Subject(KeyOf(type), [Names.Of(type.Name)], []),
        IMethodSymbol { IsPartialDefinition: false, PartialDefinitionPart: null, Locations: [var place] } => OfMethodAt(place),
        _ => null,
    };

    public bool Survives(Changes changes) => !changes.Concern(Mentions) && !changes.ConcernMembers(Members);

    // While the user types, a class and a struct may have one name.
    private static ulong KeyOf(ISymbol? symbol)
    {
        if (symbol is not INamespaceOrTypeSymbol) return TextHash.Basis;

        var key = TextHash.Add(KeyOf(symbol.ContainingSymbol), symbol.MetadataName);
        if (symbol is not ITypeSymbol type) return key;
        return TextHash.Add(TextHash.Add(key, (ulong)type.TypeKind), type.IsRecord ? "record" : "");
    }

    private static Subject? OfMethodAt(Location place)
    {
        if (place.SourceTree is not { } tree || OwnOutput.Includes(tree)) return null;

        var file = TreeFacts.Of(tree, CancellationToken.None);
        foreach (var item in file.Items)
        {
            if (item.Span.Contains(place.SourceSpan) && file.Members.TryGetValue(item.Span.Start, out var member))
                return new Subject(item.Hash, item.Mentions, [member]);
        }

        return null;
    }
}

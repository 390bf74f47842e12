using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Binding;

/// <summary>Reports the rights, rules and other attributes of the finished compilation that generated code does not follow.</summary>
internal sealed class UnseenAttributes(Compilation compilation, Action<Diagnostic> report)
{
    private const string WayOut = "declare it and its constants by hand, or in a project that this one refers to";

    /// <param name="declared">A marked type or method.</param>
    /// <param name="seen">The generator's record of it.</param>
    public void Compare(ISymbol declared, SeenDeclaration seen)
    {
        foreach (var attribute in SeenAttributes.Of(declared, compilation))
        {
            if (attribute.Entry is not { } entry || seen.Attributes.Contains(entry)
                || seen.Attributes.Contains(attribute.RepeatedEntry)) continue;
            var location = Attributes.LocationOf(attribute.Data) ?? declared.Locations[0];
            report(Rights.IsRight(attribute.Data) && FindStrictStore(declared) is { } store
                ? Diagnostic.Create(
                    Descriptors.InvalidRights, location, store, attribute.Owner.Name,
                    $"another source generator adds [{attribute.Name}] or a constant in it; {WayOut}")
                : Diagnostic.Create(Descriptors.UnseenAttribute, location, $"[{attribute.Name}]", attribute.Owner.Name, WayOut));
        }

        if (Attributes.Find(declared, Attributes.Action) is null) return;
        foreach (var supertype in ActionExtractor.Supertypes((INamedTypeSymbol)declared))
        {
            if (seen.Attributes.Contains(SeenAttributes.EntryOfSupertype(supertype))
                || !Findings.For(compilation).IsTaken(supertype)) continue;
            report(Diagnostic.Create(
                Descriptors.UnseenAttribute, declared.Locations[0], $"the base type '{TypeNames.InContract(supertype)}'", declared.Name,
                "name it by hand, so that its guards and reducers get the action"));
        }
    }

    /// <summary>The name of a store with <c>RequireRights</c> that is this type, or that dispatches it.</summary>
    private string? FindStrictStore(ISymbol declared)
    {
        var type = TypeNames.InCode((ITypeSymbol)declared);
        return Findings.For(compilation).Bindings
            .FirstOrDefault(binding => binding.Store.RequiresRights
                && (binding.Store.Type == type || binding.Kinds.Any(kind => kind.Action.Type == type)))
            ?.Store.Identifier;
    }
}

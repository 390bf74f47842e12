using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>Names the registrations of stores: nested stores by the types around them too, joined so that no two of one namespace have one name.</summary>
internal static class Registrations
{
    public static IEnumerable<RegistrationModel> Of(BoundStores bound)
    {
        var outlines = bound.Faults.Outlines.Where(static store => !store.TakenNames.Contains("OpenAsync"));
        var stores = bound.Bindings.Select(static binding => binding.Store)
            .Select(static store => new { store.Declaration, store.Type, store.NameParts, store.Registration })
            .Concat(outlines.Select(static store => new { store.Declaration, store.Type, store.NameParts, store.Registration }))
            .Where(static store => store.Registration != RegistrationKind.None);
        var taken = new HashSet<(string Namespace, string Name)>();

        // The least nested first: a store that stands alone has its own name, whatever is nested elsewhere.
        foreach (var store in stores.OrderBy(s => s.NameParts.Count).ThenBy(s => s.Type, StringComparer.Ordinal))
        {
            var space = store.Declaration.Namespace;
            var (name, separator) = (string.Concat(store.NameParts), "");
            while (!taken.Add((space, name)))
            {
                separator += "_";
                name = string.Join(separator, store.NameParts);
            }

            var isPublic = store.Registration == RegistrationKind.Public;
            yield return new RegistrationModel(store.Declaration.HintName, space, store.Type, name, isPublic, store.Declaration.Marks)
            {
                ShortFormClass = FormattableString.Invariant($"{name}Registration{StableHash.Fnv1A(store.Type):X8}"),
            };
        }
    }

    /// <summary>Notes the project's own helpers, which a generated overload must not replace.</summary>
    public static RegistrationModel WithOwnHelpers(RegistrationModel store, Compilation compilation, CancellationToken token)
    {
        return store with { HasOwnShortForm = Declares("Add" + store.Name), HasOwnKeyedShortForm = Declares("AddKeyed" + store.Name) };

        // The first question reads only the compiler's index of names.
        bool Declares(string name) => compilation.ContainsSymbolsWithName(name, SymbolFilter.Member, token)
            && compilation.GetSymbolsWithName(name, SymbolFilter.Member, token).OfType<IMethodSymbol>().Any(TakesFunctionOfOneValue);
    }

    private static bool TakesFunctionOfOneValue(IMethodSymbol method) =>
        method.Parameters.Any(static parameter => parameter.Type is INamedTypeSymbol { DelegateInvokeMethod.Parameters.Length: 1 });
}

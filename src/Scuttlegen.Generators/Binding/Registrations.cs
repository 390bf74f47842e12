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
            yield return new RegistrationModel(store.Declaration.HintName, space, store.Type, name, isPublic, store.Declaration.Marks);
        }
    }
}

using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Reads the <c>[StateMigration]</c> methods of a store, or reports why one cannot be called.</summary>
internal static class MigrationExtractor
{
    /// <summary>The migrations that lead to the store's state, in ascending order of versions.</summary>
    public static IEnumerable<MigrationModel> Extract(
        INamedTypeSymbol store, ITypeSymbol state, int stateVersion, Compilation compilation, Problems problems)
    {
        // Later versions first: what a migration returns is the store's state, or what a later one takes.
        var known = new List<MigrationModel>();
        foreach (var (method, from) in Declared(store).OrderByDescending(migration => migration.From))
        {
            if (DirectCalls.IsBroken(method)) continue;
            var returned = method.ReturnType;
            var next = known.FindLast(later => later.State.Name == TypeNames.InCode(returned));
            var reason = FindFault(method, from, stateVersion)
                ?? (known.Exists(other => other.From == from)
                    ? $"another migration from version {Text(from)} is there already; keep one of the two" : null)
                ?? (next is null && !SymbolEqualityComparer.Default.Equals(returned, state)
                    ? $"it returns '{TypeNames.Short(returned)}'; "
                        + $"return '{TypeNames.Short(state)}', the state of the store, or what a later migration takes"
                    : null);
            var old = reason is null ? method.Parameters[0].Type : null;
            var hasSameLayout = SymbolEqualityComparer.Default.Equals(old, state)
                && AllMembers.IsSetFor(store, from) == AllMembers.IsSetFor(store, stateVersion);
            var codec = old is null || hasSameLayout
                ? null
                : StateExtractor.Extract(old, store, compilation, Problems.Ignored, from, Text(from));
            if (old is not null && codec is null && !hasSameLayout)
                reason = $"what '{TypeNames.Short(old)}' holds has no canonical form; declare it as the state was in version {Text(from)}";
            if (reason is not null)
            {
                problems.Add(Descriptors.InvalidMigration, method.Locations.FirstOrDefault(), method.Name, reason);
                continue;
            }

            var target = TypeNames.InCode(store) + "." + TypeNames.Escape(method.Name);
            known.Add(new MigrationModel(
                from, TypeNames.Metadata(store) + "." + method.Name, target, DirectCalls.CodeHash(method),
                new[] { target }.Concat(next?.Calls ?? EquatableArray<string>.Empty).ToEquatableArray(), TypeNames.Fact(old!), codec,
                TypeNames.Fact(store)));
        }

        known.Reverse();
        return known;
    }

    /// <summary>The migrations that a store declares, sound or not.</summary>
    public static IEnumerable<(IMethodSymbol Method, int From)> Declared(INamedTypeSymbol store)
    {
        foreach (var method in store.GetMembers().OfType<IMethodSymbol>())
        {
            if (Attributes.Find(method, Attributes.StateMigration) is { } attribute)
                yield return (method, attribute.NamedArguments.FirstOrDefault(argument => argument.Key == "From").Value.Value as int? ?? 0);
        }
    }

    private static string? FindFault(IMethodSymbol method, int from, int stateVersion)
    {
        if (DirectCalls.FindFault(method, "a migration", isOfStore: true).Reason is { } fault) return fault;
        var count = method.Parameters.Length;
        if (count != 1) return $"it has {Text(count)} parameters; a migration takes the state of the earlier version, and nothing else";
        if (from < 1) return $"its From is {Text(from)}, and versions of a state begin with 1";
        if (from >= stateVersion)
        {
            return $"it takes version {Text(from)}, and the store has StateVersion = {Text(stateVersion)}; "
                + "set StateVersion to the version of the state that it returns";
        }

        return method.Parameters[0].Type is INamedTypeSymbol old && LocalSliceOf(old) is { } local
            ? $"'{old.Name}.{local}' is a local slice, which no snapshot holds; remove it from '{old.Name}'"
            : null;
    }

    private static string? LocalSliceOf(INamedTypeSymbol old) =>
        old.GetMembers().OfType<IPropertySymbol>().FirstOrDefault(Attributes.IsLocalSlice)?.Name;

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}

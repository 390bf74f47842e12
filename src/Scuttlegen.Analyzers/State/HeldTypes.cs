using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.State;

/// <summary>Lists the types that one state holds at any depth, also in other assemblies. Local slices are left out.</summary>
internal static class HeldTypes
{
    // A generic type may hold itself with ever larger type arguments.
    private const int MaxDepth = 32;
    private const int MaxTypes = 5_000;

    public static IEnumerable<ITypeSymbol> In(ITypeSymbol state) => In(state, PartsOf);

    /// <summary>The state, and all types that <paramref name="partsOf"/> leads to, the nearest first.</summary>
    public static IEnumerable<ITypeSymbol> In(ITypeSymbol state, Func<ITypeSymbol, IEnumerable<ITypeSymbol>> partsOf)
    {
        var seen = new HashSet<ITypeSymbol>(SymbolEqualityComparer.Default) { state };
        List<ITypeSymbol> level = [state];
        for (var depth = 0; depth < MaxDepth && seen.Count < MaxTypes; depth++)
        {
            foreach (var type in level)
                yield return type;
            level = [.. level.SelectMany(partsOf).Where(seen.Add)];
        }
    }

    private static IEnumerable<ITypeSymbol> PartsOf(ITypeSymbol type) => type switch
    {
        IArrayTypeSymbol array => [array.ElementType],
        INamedTypeSymbol named when HoldsOnlyItsArguments(named) => named.TypeArguments,
        INamedTypeSymbol named => MembersOf(named).Concat(CasesOf(named)),
        _ => [],
    };

    private static bool HoldsOnlyItsArguments(INamedTypeSymbol type) =>
        CrdtTypes.IsInLibrary(type) || type.ContainingNamespace?.ToDisplayString().Split('.')[0] is null or "System";

    private static IEnumerable<ITypeSymbol> MembersOf(INamedTypeSymbol type) => WithBases(type)
        .SelectMany(static part => Storage.Of(part).Concat(CompiledPropertiesOf(part)))
        .Where(static held => !Storage.IsLocalSlice(held.Member))
        .Select(static held => held.Type);

    // The fields behind the properties of another assembly's type are not visible.
    private static IEnumerable<(ISymbol Member, ITypeSymbol Type)> CompiledPropertiesOf(INamedTypeSymbol type) => type.GetMembers()
        .OfType<IPropertySymbol>()
        .Where(property => type.DeclaringSyntaxReferences.IsEmpty && !property.IsStatic)
        .Select(static property => ((ISymbol)property, property.Type));

    private static IEnumerable<ITypeSymbol> CasesOf(INamedTypeSymbol type)
    {
        if (!type.IsAbstract)
            return [];
        return StateTypes.TypesIn(type.ContainingAssembly.GlobalNamespace)
            .Where(other => WithBases(other).Concat(other.AllInterfaces).Any(IsUnion))
            .Concat(type.TypeArguments);

        bool IsUnion(INamedTypeSymbol parent) => SymbolEqualityComparer.Default.Equals(parent.OriginalDefinition, type.OriginalDefinition);
    }

    private static IEnumerable<INamedTypeSymbol> WithBases(INamedTypeSymbol type)
    {
        for (var part = type; part is not null; part = part.BaseType)
            yield return part;
    }
}

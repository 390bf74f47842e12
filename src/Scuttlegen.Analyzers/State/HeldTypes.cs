using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.State;

/// <summary>Lists the types that one state holds at any depth, also in other assemblies. Local slices are left out.</summary>
internal static class HeldTypes
{
    // A generic type may hold itself with ever larger type arguments.
    private const int MaxDepth = 32;
    private const int MaxPathLength = 128;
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

    /// <summary>
    /// A type and all parts that <paramref name="partsOf"/> leads to, in the order of their declarations. A type that several members hold
    /// is listed for each, but searched once.
    /// </summary>
    public static IEnumerable<Part> DepthFirst(ITypeSymbol type, Func<Part, IEnumerable<Part>> partsOf)
    {
        var searched = new HashSet<ITypeSymbol>(SymbolEqualityComparer.Default);
        return From(new(type), depth: 0);

        IEnumerable<Part> From(Part part, int depth)
        {
            yield return part;
            if (depth == MaxPathLength || searched.Count == MaxTypes || !searched.Add(part.Type))
                yield break;
            foreach (var inner in partsOf(part).SelectMany(next => From(next, depth + 1)))
                yield return inner;
        }
    }

    private static IEnumerable<ITypeSymbol> PartsOf(ITypeSymbol type) => type switch
    {
        IArrayTypeSymbol array => [array.ElementType],
        INamedTypeSymbol named when HoldsOnlyItsArguments(named) => named.TypeArguments,
        INamedTypeSymbol named => MembersOf(named).Concat(CasesOf(named)),
        _ => [],
    };

    public static bool HoldsOnlyItsArguments(INamedTypeSymbol type) => CrdtTypes.IsInLibrary(type) || type.IsOfDotNet();

    private static IEnumerable<ITypeSymbol> MembersOf(INamedTypeSymbol type) => type.WithBases()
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
            .Where(other => other.WithBases().Concat(other.AllInterfaces).Any(IsUnion))
            .Concat(type.TypeArguments);

        bool IsUnion(INamedTypeSymbol parent) => SymbolEqualityComparer.Default.Equals(parent.OriginalDefinition, type.OriginalDefinition);
    }

    /// <summary>A held type, with the innermost member that holds it, if there is one.</summary>
    internal sealed record Part(ITypeSymbol Type, ISymbol? Member = null)
    {
        /// <summary>The type in which the member was found. It may have inherited the member.</summary>
        public INamedTypeSymbol? Owner { get; init; }

        public IEnumerable<Part> Holding(IEnumerable<ITypeSymbol> types) => types.Select(type => this with { Type = type });
    }
}

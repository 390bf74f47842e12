using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>The types of a compilation by what they derive from or implement. Binds the declarations of the whole program when first asked.</summary>
internal sealed class Subtypes(Compilation compilation)
{
    private readonly Lazy<Dictionary<ISymbol, List<INamedTypeSymbol>>> _below = new(() => Find(compilation));

    /// <summary>The types of this compilation that are <paramref name="definition"/>, derive from it or implement it, with whatever type arguments.</summary>
    public IReadOnlyList<INamedTypeSymbol> Of(INamedTypeSymbol definition) => _below.Value.TryGetValue(definition, out var types) ? types : [];

    /// <summary>Whether a type has the generic <paramref name="definition"/> above it with an argument that has it above itself, too: <c>Link : Chain&lt;Link&gt;</c>.</summary>
    public bool IsHeldThroughBase(INamedTypeSymbol definition) => definition is { IsGenericType: true, IsSealed: false, IsValueType: false }
        && Of(definition).Any(type => Above(type).Any(above => IsOf(above, definition) && above.TypeArguments.SelectMany(NamedIn).Any(argument => Above(argument.OriginalDefinition).Any(inner => IsOf(inner, definition)))));

    private static Dictionary<ISymbol, List<INamedTypeSymbol>> Find(Compilation compilation)
    {
        var below = new Dictionary<ISymbol, List<INamedTypeSymbol>>(SymbolEqualityComparer.Default);
        foreach (var type in State.StateTypes.TypesIn(compilation.Assembly.GlobalNamespace))
        {
            foreach (var above in Above(type))
            {
                if (!below.TryGetValue(above.OriginalDefinition, out var types))
                    below.Add(above.OriginalDefinition, types = []);
                // One type may implement an interface for several type arguments.
                if (types.Count == 0 || !ReferenceEquals(types[types.Count - 1], type))
                    types.Add(type);
            }
        }

        return below;
    }

    /// <summary>The type itself, its base classes except <see cref="object"/>, and its interfaces.</summary>
    public static IEnumerable<INamedTypeSymbol> Above(INamedTypeSymbol type) => Bases(type).Concat(type.AllInterfaces);

    /// <summary>The type itself and its base classes except <see cref="object"/>, nearest first.</summary>
    public static IEnumerable<INamedTypeSymbol> Bases(ITypeSymbol? type) =>
        type.WithBases().Where(static part => part.SpecialType != SpecialType.System_Object);

    private static bool IsOf(INamedTypeSymbol type, INamedTypeSymbol definition) => SymbolEqualityComparer.Default.Equals(type.OriginalDefinition, definition);

    private static IEnumerable<INamedTypeSymbol> NamedIn(ITypeSymbol type) => type switch
    {
        INamedTypeSymbol named => named.TypeArguments.SelectMany(NamedIn).Prepend(named),
        IArrayTypeSymbol array => NamedIn(array.ElementType),
        _ => [],
    };
}

using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Which collection takes another's place, and what becomes of those inside it.</summary>
internal sealed class CollectionTypes
{
    private readonly Func<CollectionKind, string?> _column;
    private readonly string? _forArrays;
    private readonly bool _isDeep;

    private CollectionTypes(bool isDeep, string? forArrays, Func<CollectionKind, string?> column) =>
        (_isDeep, _forArrays, _column) = (isDeep, forArrays, column);

    /// <summary>For those whose order is not defined, the sorted one of the same mutability.</summary>
    public static readonly CollectionTypes Sorted = new(isDeep: false, forArrays: null, static kind => kind.Sorted);

    /// <summary>For those that a state must not have, the immutable one, through and through.</summary>
    public static readonly CollectionTypes Immutable = new(isDeep: true, "ImmutableArray", static kind => kind.Replacement);

    /// <summary>For new collections that are put behind a read-only interface: compact, and never changed again.</summary>
    public static readonly CollectionTypes Frozen = new(isDeep: false, "ImmutableArray", static kind => kind.Frozen);

    /// <summary>Whether collection expressions, apart from empty ones of text, make the type as it should be.</summary>
    public static bool IsSorted(string type) => type.IndexOf("Sorted", StringComparison.Ordinal) >= 0;

    /// <summary>The new type, as written at <paramref name="position"/>.</summary>
    public static TypeReference ReferenceTo(string name, int position, SemanticModel model) =>
        TypeReference.At(position, name.StartsWith("Immutable", StringComparison.Ordinal) ? "System.Collections.Immutable" : "System.Collections.Generic", name, model);

    /// <summary>What the collection is a collection of.</summary>
    public static ImmutableArray<ITypeSymbol> ArgumentsOf(ITypeSymbol type) => type is IArrayTypeSymbol array ? [array.ElementType] : ((INamedTypeSymbol)type).TypeArguments;

    /// <summary>The type that takes the place of <paramref name="type"/>, without arguments; <see langword="null"/> where it stays.</summary>
    public string? NewNameOf(ITypeSymbol? type) => type switch
    {
        IArrayTypeSymbol { Rank: 1 } => _forArrays,
        INamedTypeSymbol named when KnownCollections.Of(named) is { } kind && _column(kind) is { } other =>
            !IsSorted(other) || CanBeSorted(named.TypeArguments[0]) ? other : null,
        _ => null,
    };

    /// <summary>The type arguments of what takes the place of <paramref name="type"/>, as written at <paramref name="position"/>.</summary>
    public string ArgumentsOf(ITypeSymbol type, int position, SemanticModel model) => string.Join(", ", ArgumentsOf(type).Select(argument => Written(argument, position, model)));

    /// <summary>Whether collections inside it change too.</summary>
    public bool ChangesArgumentsOf(ITypeSymbol type) => _isDeep && ArgumentsOf(type).Any(argument => NewNameOf(argument) is not null);

    /// <summary>Whether nothing in it can be changed, once this is done.</summary>
    public bool Freezes(ITypeSymbol type) => NewNameOf(type) is null ? MutableTypes.FindIn(type) is null : ArgumentsOf(type).All(Freezes);

    // A sorted collection of other keys compiles, and throws when it gets its second one.
    private static bool CanBeSorted(ITypeSymbol key) => key switch
    {
        INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable =>
            CanBeSorted(nullable.TypeArguments[0]),
        _ => key.AllInterfaces.Any(static contract => contract.Name == nameof(IComparable)),
    };

    private string Written(ITypeSymbol type, int position, SemanticModel model)
    {
        if (!_isDeep || NewNameOf(type) is not { } name)
            return type.ToMinimalDisplayString(model, position);
        var annotation = type.NullableAnnotation == NullableAnnotation.Annotated ? "?" : "";
        return $"{ReferenceTo(name, position, model).Name}<{ArgumentsOf(type, position, model)}>{annotation}";
    }
}

using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.Symbols;

/// <summary>Which types are CRDTs: those of the library, and the user's own.</summary>
internal static class CrdtTypes
{
    public const string Namespace = "Scuttlegen.Crdt";

    /// <summary>The name of the type that the generator nests in a <c>[CrdtState]</c>.</summary>
    public const string DeltaName = "Delta";

    private const string Crdt = "ICrdt`1";
    private const string DeltaCrdt = "IDeltaCrdt`2";

    public static bool AreIn(Compilation compilation) => !compilation.GetTypesByMetadataName($"{Namespace}.{Crdt}").IsEmpty;

    /// <summary>Whether the type is declared in the library, whatever it is.</summary>
    public static bool IsInLibrary(ITypeSymbol? type) => type.IsIn(Namespace);

    /// <summary>Whether the type is marked <c>[CrdtState]</c>.</summary>
    public static bool IsState(ITypeSymbol type) => Attributes.Has(type, Attributes.CrdtState);

    /// <summary>Whether the type is or implements <c>ICrdt</c>. A <c>[CrdtState]</c> does so only after the generator has run.</summary>
    public static bool IsCrdt(ITypeSymbol? type) => type is not null && (IsContract(type) || InterfacesOf(type).Any(IsContract));

    /// <summary>Whether the type implements <c>ICrdt</c> with itself as the argument.</summary>
    public static bool IsCrdtOfItself(ITypeSymbol type) => Implemented(type, Namespace, Crdt) is not null;

    /// <summary>Whether the type merges with anything at all, or will once the generator has run.</summary>
    public static bool Merges(ITypeSymbol type) => IsState(type) || InterfacesOf(type).Any(IsContract);

    /// <summary>Whether the type merges with values of its own type, or will once the generator has run.</summary>
    public static bool MergesWithItself(ITypeSymbol type) => IsState(type) || IsCrdtOfItself(type);

    public static bool HasCodec(ITypeSymbol type) => IsState(type) || Implemented(type, "Scuttlegen.Wire", "ICborCodec`1") is not null;

    /// <summary>The type of its deltas, as the interface says.</summary>
    public static ITypeSymbol? DeltaOf(ITypeSymbol type) => Implemented(type, Namespace, DeltaCrdt)?.TypeArguments[1];

    /// <summary>Whether the type is the <c>Delta</c> of a <c>[CrdtState]</c>. While the generator runs, only its name is known.</summary>
    public static bool IsDelta(ITypeSymbol type) =>
        type is INamedTypeSymbol { Name: DeltaName, Arity: 0, ContainingType: { } state } && IsState(state);

    /// <summary>The compiler takes an unknown <c>Delta?</c> for a nullable struct. Returns the class that it will be.</summary>
    public static ITypeSymbol WithDeltaAsClass(ITypeSymbol type) =>
        type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T, TypeArguments: [var inner] }
        && IsDelta(inner)
            ? inner.WithNullableAnnotation(NullableAnnotation.Annotated)
            : type;

    /// <summary>Whether the interface is one of those that the generator implements for a <c>[CrdtState]</c>.</summary>
    public static bool IsImplemented(INamedTypeSymbol contract) =>
        IsContract(contract) || contract.Is(Namespace, DeltaCrdt) || contract.Is("Scuttlegen.Wire", "ICborCodec`1");

    public static bool IsLastWriterWins(ITypeSymbol? type) => type is { Name: "LWWRegister" or "LWWMap" } && IsInLibrary(type);

    /// <summary>Whether the type is the result of a mutator: a new value with its delta.</summary>
    public static bool IsMutation(ITypeSymbol? type) => type.Is(Namespace, "Mutation`2");

    /// <summary>Whether the type records which changes an operation's author had seen.</summary>
    public static bool IsObservation(ITypeSymbol? type) =>
        type is { Name: "ObservedDots" or "Removal" or "Observation" or "Edit" } && IsInLibrary(type);

    private static bool IsContract(ITypeSymbol type) => type.Is(Namespace, Crdt);

    private static INamedTypeSymbol? Implemented(ITypeSymbol type, string space, string name) => InterfacesOf(type)
        .FirstOrDefault(contract => contract.Is(space, name) && SymbolEqualityComparer.Default.Equals(contract.TypeArguments[0], type));

    /// <summary>The interfaces of a type. For a type parameter, they come from its constraints.</summary>
    private static ImmutableArray<INamedTypeSymbol> InterfacesOf(ITypeSymbol type) => type is ITypeParameterSymbol parameter
        ? [.. parameter.ConstraintTypes.OfType<INamedTypeSymbol>().SelectMany(static bound => bound.AllInterfaces.Add(bound))]
        : type.AllInterfaces;
}

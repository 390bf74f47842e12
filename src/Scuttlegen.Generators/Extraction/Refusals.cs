using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Says why a type cannot be laid out, and what to use instead.</summary>
internal static class Refusals
{
    private const string UseKnownTypes = "carry its data in members of supported types, or ";

    public static Fault Explain(ITypeSymbol type, bool isInState) => type switch
    {
        { TypeKind: TypeKind.Dynamic } or { SpecialType: SpecialType.System_Object } =>
            new("a receiver cannot know which type to read", "declare the member with the type it really has"),
        { SpecialType: SpecialType.System_IntPtr or SpecialType.System_UIntPtr } =>
            new("its range differs between machines", "use long or ulong"),
        { TypeKind: TypeKind.Delegate } => new("code does not travel", "carry the data that the code would work on"),
        { TypeKind: TypeKind.Pointer or TypeKind.FunctionPointer } => new("addresses do not travel", "carry the data itself"),
        { TypeKind: TypeKind.TypeParameter } => new("its layout differs from use to use", "use a concrete type"),
        { IsTupleType: true } => new("it is a tuple of fewer than two elements", "use the element by itself"),
        { IsRefLikeType: true } => new("it cannot be kept in the log", "use byte[] or ImmutableArray<byte>"),
        _ when KnownSyntax.IsNewer(type) =>
            new("its syntax is newer than the generator", "use records with [GossipUnion], or " + CodecAdvice.For(type)),
        _ when IsJson(type) =>
            new("equal JSON values can have different texts", "hold its text in a string, use a record, or " + CodecAdvice.For(type)),
        INamedTypeSymbol named when TypeNames.Assembly(type).IsPlatform => ExplainPlatformType(named, isInState),
        _ when type.GetAttributes().Any(static data => data.AttributeClass?.Name == "JsonDerivedTypeAttribute") =>
            new("[JsonDerivedType] gives its cases no fixed order", "also mark it [GossipUnion(typeof(…), …)] with the same types"),
        { TypeKind: TypeKind.Interface } or { IsAbstract: true } => new(
            "a receiver cannot know which implementation to read",
            "mark it [GossipUnion(typeof(…), …)] with the types it may be, use a sealed record, or " + CodecAdvice.For(type)),
        _ => new("it has no wire form", UseKnownTypes + CodecAdvice.For(type)),
    };

    // Users cannot mark a type of the platform as a union.
    private static Fault ExplainPlatformType(INamedTypeSymbol type, bool isInState)
    {
        if (KnownCollections.Of(type)?.OnWire is { } counterpart)
        {
            return new(
                type.TypeKind == TypeKind.Interface
                    ? "states and rows hold only immutable collections, and an interface may stand for any"
                    : "its items can change, and states and rows hold only immutable collections",
                $"use {counterpart}<{string.Join(", ", type.TypeArguments.Select(TypeNames.Short))}>");
        }

        if (!type.AllInterfaces.Append(type).Any(static face => face.SpecialType == SpecialType.System_Collections_IEnumerable))
            return new("it has no wire form", UseKnownTypes + CodecAdvice.For(type));
        var known = isInState ? "ImmutableList<T> or an immutable set or dictionary" : "an array, List<T>, HashSet<T> or Dictionary<K, V>";
        return new("the generator has no codec for this collection", $"use {known}, or {CodecAdvice.For(type)}");
    }

    private static bool IsJson(ITypeSymbol type) => type.ContainingNamespace?.ToDisplayString() switch
    {
        "System.Text.Json" => type.Name is "JsonElement" or "JsonDocument",
        var other => other is "System.Text.Json.Nodes" or "Newtonsoft.Json.Linq",
    };
}

using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.State;

/// <summary>Types of the platform whose objects change, and what to hold instead.</summary>
internal static class MutableTypes
{
    private const int MaxDepth = 8;

    private static readonly ImmutableDictionary<string, string> Instead = new Dictionary<string, string>
    {
        ["System.Dynamic.ExpandoObject"] = KnownCollections.MapAdvice,
        ["System.Text.StringBuilder"] = "string",
        ["System.Memory`1"] = "ImmutableArray<T>",
        ["System.ArraySegment`1"] = "ImmutableArray<T>",
        ["System.Random"] = "what ReplayContext draws, once drawn",
        ["System.IO.Stream"] = "ImmutableArray<byte>",
        ["System.Runtime.CompilerServices.StrongBox`1"] = "the value itself",
        ["System.Text.Json.Nodes.JsonNode"] = "records",
        ["System.Xml.Linq.XObject"] = "records",
        ["System.Xml.XmlNode"] = "records",
        ["System.Data.DataTable"] = "records",
    }.ToImmutableDictionary();

    /// <summary>The mutable type that a value of <paramref name="type"/> is or holds, and what to use instead.</summary>
    public static (ITypeSymbol Type, string Instead)? FindIn(ITypeSymbol type) => FindIn(type, inAction: false, MaxDepth);

    /// <summary>The same, but arrays and the collections that actions may hold pass.</summary>
    public static (ITypeSymbol Type, string Instead)? FindInAction(ITypeSymbol type) => FindIn(type, inAction: true, MaxDepth);

    /// <summary>Whether a value of <paramref name="type"/> itself can be changed through it.</summary>
    public static bool IsMutable(ITypeSymbol type) =>
        type is IArrayTypeSymbol || (type is INamedTypeSymbol named && InsteadOf(named) is not null);

    private static (ITypeSymbol Type, string Instead)? FindIn(ITypeSymbol type, bool inAction, int depth)
    {
        if (depth == 0)
            return null;
        if (type is IArrayTypeSymbol array)
            return inAction ? FindIn(array.ElementType, inAction, depth - 1)
                : (array, array.Rank == 1 ? "ImmutableArray<T>" : "ImmutableArray<T> of the cells, row by row");
        if (type is not INamedTypeSymbol named || named.TypeKind is TypeKind.Delegate or TypeKind.Error)
            return null;
        if (InsteadOf(named) is { } instead && !(inAction && ActionCollections.Contains(named)))
            return (named, instead);
        // A CRDT holds its elements by their bytes.
        if (CrdtTypes.IsInLibrary(named))
            return null;
        for (var index = 0; index < named.TypeArguments.Length; index++)
        {
            // A comparer of lists holds none.
            if (named.TypeParameters[index].Variance != VarianceKind.In
                && FindIn(named.TypeArguments[index], inAction, depth - 1) is { } found)
                return found;
        }

        return null;
    }

    private static string? InsteadOf(INamedTypeSymbol type)
    {
        foreach (var at in type.WithBases())
        {
            if (at.SpecialType is SpecialType.System_Object or SpecialType.System_ValueType or SpecialType.System_Enum or SpecialType.System_String)
                return null;
            if (KnownCollections.IsBuilder(at))
                return at.ContainingType.Name + "<…>, frozen";
            if (at.IsIn("System.Collections.Concurrent") && at.TypeKind == TypeKind.Class)
                return at.Name == "ConcurrentDictionary" ? KnownCollections.MapAdvice : KnownCollections.SequenceAdvice;
            if (KnownCollections.Of(at)?.Advice is { } advice)
                return advice;
            if (Instead.TryGetValue(at.ContainingNamespace?.FullName() + "." + at.MetadataName, out var instead))
                return instead;
        }

        return null;
    }
}

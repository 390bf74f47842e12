using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>The methods that change .NET's collections, and the calls that make a changed copy instead.</summary>
internal static class CollectionCalls
{
    public static CollectionShape ShapeOf(ITypeSymbol? type) =>
        type is IArrayTypeSymbol { Rank: 1 } ? CollectionShape.List : KnownCollections.Of(type)?.Shape ?? CollectionShape.None;

    public static bool HasKeys(ITypeSymbol type) => ShapeOf(type) is CollectionShape.Map or CollectionShape.Set;

    /// <summary>The immutable collection's call for a method that changes a mutable one; null for other methods.</summary>
    public static string? CounterpartOf(string method, string arguments) => method switch
    {
        "Add" or "AddRange" or "Insert" or "InsertRange" or "Clear" or "Sort" or "Reverse" => $"{method}({arguments})",
        "Remove" or "RemoveAt" or "RemoveAll" or "RemoveRange" => $"{method}({arguments})",
        "UnionWith" or "ExceptWith" or "IntersectWith" or "SymmetricExceptWith" => $"{method.Replace("With", "")}({arguments})",
        "Enqueue" or "TryAdd" => $"Add({arguments})",
        "Push" => $"Insert(0, {arguments})",
        "Pop" or "Dequeue" or "TryPop" or "TryDequeue" => "RemoveAt(0)",
        _ => null,
    };

    public static bool Changes(IMethodSymbol method) =>
        MutableTypes.IsMutable(method.ContainingType) && (method.Name == "RemoveWhere" || CounterpartOf(method.Name, "") is not null);

    /// <summary>A changed copy of the same type. <see cref="FilledCopy"/> shortens it when the member becomes immutable.</summary>
    public static string Copy(Place collection, string call, string comparer)
    {
        if (KnownCollections.IsImmutable(collection.Type))
            return $"{collection.Operand}.{call}";

        // The hash order of strings differs in every process.
        var hasTextKeys = CollectionTypes.ArgumentsOf(collection.Type) is [{ SpecialType: SpecialType.System_String }, ..];
        var change = $"(StringComparer.{comparer}).{call}" + (comparer == KeyComparer.Ordinal ? "" : $", StringComparer.{comparer}");
        return ShapeOf(collection.Type) switch
        {
            CollectionShape.Map when hasTextKeys => $"new({collection.Operand}.ToImmutableSortedDictionary{change})",
            CollectionShape.Set when hasTextKeys => $"new({collection.Operand}.ToImmutableSortedSet{change})",
            CollectionShape.Map => $"new({collection.Operand}.ToImmutableDictionary().{call})",
            CollectionShape.Set => $"new({collection.Operand}.ToImmutableHashSet().{call})",
            CollectionShape.Queue => $"new({collection.Operand}.ToImmutableList().{call})",
            CollectionShape.Stack => $"new({collection.Operand}.ToImmutableList().{call}.Reverse())",
            _ => $"[.. {collection.Operand}.ToImmutableList().{call}]",
        };
    }

    /// <summary>Whether <see cref="Copy"/> converts a mutable collection with this method.</summary>
    public static bool IsConversion(string? method) => method
        is "ToImmutableList" or "ToImmutableDictionary" or "ToImmutableHashSet" or "ToImmutableSortedDictionary" or "ToImmutableSortedSet";

    /// <summary>Whether the method's source shows that it neither changes nor keeps the collection.</summary>
    public static bool OnlyReads(IParameterSymbol parameter, Compilation compilation, CancellationToken cancellation) =>
        parameter.ContainingSymbol is IMethodSymbol { MethodKind: not MethodKind.Constructor, IsAbstract: false, IsVirtual: false }
        && SymbolEqualityComparer.Default.Equals(parameter.ContainingAssembly, compilation.Assembly)
        && References.To(parameter.OriginalDefinition, compilation, cancellation)
            .All(found => IsRead(found.Use, found.Model, cancellation));

    public static bool IsRead(ExpressionSyntax use, SemanticModel model, CancellationToken cancellation) => use.Parent switch
    {
        CommonForEachStatementSyntax or SpreadElementSyntax => true,
        ElementAccessExpressionSyntax element => !Sharing.IsAssigned(element),
        MemberAccessExpressionSyntax access =>
            model.GetSymbolInfo(access, cancellation).Symbol is not IMethodSymbol method || IsQuery(method),
        _ => model.GetTypeInfo(use, cancellation).ConvertedType is { Name: "IEnumerable" },
    };

    private static bool IsQuery(IMethodSymbol method) =>
        method.IsExtensionMethod ? method.ContainingType.Name == nameof(Enumerable) : !Changes(method);
}

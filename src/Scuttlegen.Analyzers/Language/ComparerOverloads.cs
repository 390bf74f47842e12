using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Language;

/// <summary>
/// The uses of a default comparer that <see cref="ComparerEffects"/> leaves out. A test checks that both together know every overload.
/// </summary>
internal static class ComparerOverloads
{
    /// <summary>The type that a member of the platform compares if it gets no comparer.</summary>
    public static ITypeSymbol? ComparedBy(IMethodSymbol method, Compilation compilation)
    {
        var owner = method.ContainingType;
        var compared = (owner.Name, method.Name) switch
        {
            ("MemoryExtensions", "BinarySearch") when method.Parameters is [_, var value] => value.Type,
            ("MemoryExtensions", "SequenceCompareTo") => method.TypeArguments.FirstOrDefault(),
            ("MemoryExtensions", _) when IsRangeSearch(method) => method.TypeArguments.FirstOrDefault(),
            ("ImmutableArray", "BinarySearch") or ("Nullable", "Compare") => method.TypeArguments.FirstOrDefault(),
            ("IOrderedEnumerable", "CreateOrderedEnumerable") => method.TypeArguments.FirstOrDefault(),
            ("ArgumentOutOfRangeException", _) when method.Name.Contains("Than") => method.TypeArguments.FirstOrDefault(),
            ("Builder", "BinarySearch") => owner.ContainingType?.TypeArguments.FirstOrDefault(),
            ("ImmutableSortedSet" or "ImmutableSortedDictionary", "WithComparer" or "WithComparers") =>
                owner.TypeArguments.FirstOrDefault(),
            ("ArrayList", "Sort" or "BinarySearch") or ("SortedList", ".ctor") when owner.Arity == 0 => compilation.ObjectType,

            // A copy does not keep the comparer of a sorted collection.
            ("SortedSet" or "SortedDictionary" or "SortedList", ".ctor") => owner.TypeArguments.FirstOrDefault(),
            ("ImmutableSortedSet" or "ImmutableSortedDictionary", _) when method.IsStatic && !FreezesBuilder(method) =>
                (method.ReturnType as INamedTypeSymbol)?.TypeArguments.FirstOrDefault(),
            _ => null,
        };
        return compared is not null && Entries.ForeignLibraries.LibraryOf(owner) == nameof(System) ? compared : null;
    }

    /// <summary>If a call uses the structural comparer on arrays or tuples: the type of the elements, or of the tuples.</summary>
    public static ITypeSymbol? ComparedByStructure(IInvocationOperation call)
    {
        if (call.TargetMethod.Name is not ("Compare" or "CompareTo"))
            return null;
        var operands = call.Arguments.Select(static argument => argument.Value).Append(call.Instance).Select(MemberUse.Strip).ToList();
        if (!operands.Exists(static operand => operand is IPropertyReferenceOperation { Property.Name: "StructuralComparer" }))
            return null;
        var type = operands[0]?.Type;
        return type?.SpecialType == SpecialType.System_String ? type : Flow.FlowTypes.ElementTypeOf(type) ?? type;
    }

    /// <summary>Whether the method makes an immutable collection of a builder, which keeps its comparer.</summary>
    public static bool FreezesBuilder(IMethodSymbol method) => method.OriginalDefinition.Parameters is [{ Type.Name: "Builder" }];

    /// <summary>Whether an overload of the method takes a comparer.</summary>
    public static bool CanTakeComparer(ISymbol method) =>
        method.Name != "Compare" && !method.Name.Contains("Than") && !IsRangeSearch(method);

    private static bool IsRangeSearch(ISymbol method) => method.Name.EndsWith("InRange", StringComparison.Ordinal);
}

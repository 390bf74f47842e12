using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Analyzers.Dots;

/// <summary>The id of an element of a set, or of a key of a map. It differs from the other items of its collection.</summary>
internal sealed record DistinctItem(object Collection, long Index)
{
    private static readonly HashSet<string> SetsAndMaps =
    [
        "ISet", "IReadOnlySet", "IImmutableSet", "IDictionary", "IReadOnlyDictionary",
        "GSet", "ORSet", "RWSet", "TwoPhaseSet", "LWWMap", "ORMap", "PNCounterMap",
    ];

    private static readonly HashSet<string> RemoveRepeats = ["Distinct", "Union", "Except", "Intersect", "GroupBy", "CountBy"];

    private static readonly HashSet<string> AddNoRepeats =
        ["Where", "Order", "OrderBy", "OrderDescending", "OrderByDescending", "ThenBy", "ThenByDescending", "Skip", "Take", "Reverse"];

    /// <summary>Gives the value of an expression distinct items, if the expression cannot repeat one.</summary>
    public static Term Mark(IOperation? expression, Term value)
    {
        if (expression?.Type is not { SpecialType: SpecialType.None } type || !HasNoRepeats(expression))
            return value;
        var hasKeys = type.AllInterfaces.Prepend(type).Any(IsSequenceOfEntries);
        return value with { Item = index => ItemOf(new DistinctItem(value.Id, index), hasKeys) };
    }

    public bool DiffersFrom(DistinctItem other) => Collection.Equals(other.Collection) && Index != other.Index;

    private static Term ItemOf(DistinctItem id, bool hasKey)
    {
        var item = new Term(id);
        return hasKey ? item.With("Key", item).With("Item1", item) : item;
    }

    private static bool IsSequenceOfEntries(ITypeSymbol type) =>
        type is INamedTypeSymbol { Name: "IEnumerable", TypeArguments: [{ Name: "KeyValuePair" or "IGrouping" }] };

    private static bool HasNoRepeats(IOperation expression) => expression switch
    {
        { Type: { } type } when type.AllInterfaces.Prepend(type).Any(static part => SetsAndMaps.Contains(part.Name)) => true,
        IConversionOperation conversion => HasNoRepeats(conversion.Operand),
        IPropertyReferenceOperation { Property.Name: "Keys", Instance: { } map } => HasNoRepeats(map),
        IInvocationOperation { Arguments: [var source, ..] } call when AddNoRepeats.Contains(call.TargetMethod.Name) =>
            HasNoRepeats(source.Value),
        IInvocationOperation call => RemoveRepeats.Contains(call.TargetMethod.Name),
        _ => false,
    };
}

using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Analyzers.State;

/// <summary>A member of an object, and the value that a constructor's call, an initializer or an assignment gives it.</summary>
/// <param name="Member">The property or field, or the constructor's parameter that stands for it.</param>
/// <param name="Value">The value.</param>
internal sealed record ItemMember(ISymbol Member, IOperation Value)
{
    public INamedTypeSymbol Owner => Member.ContainingType;

    /// <summary>The name, as a property would have it.</summary>
    public string Name => Member.Name is [var first, ..] ? char.ToUpperInvariant(first) + Member.Name[1..] : "";

    /// <summary>The object that a <c>with</c> expression copies, if the member is set there.</summary>
    public IOperation? Original => (Value.Parent?.Parent?.Parent as IWithOperation)?.Operand;

    public static ItemMember? SetBy(IOperation operation) => operation switch
    {
        IArgumentOperation { Parameter: { ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } } parameter } given =>
            new(parameter, given.Value),
        ISimpleAssignmentOperation { Target: IMemberReferenceOperation target } given => new(target.Member, given.Value),
        _ => null,
    };

    /// <summary>Whether a collection in the state holds objects of the owner's type.</summary>
    public bool IsOfItemIn(ITypeSymbol state)
    {
        var seen = new HashSet<ITypeSymbol>(SymbolEqualityComparer.Default);
        var owners = Owner.WithBases().Concat(Owner.AllInterfaces).ToImmutableHashSet<ITypeSymbol>(SymbolEqualityComparer.Default);
        return Holds(state);

        // A generic type can name ever larger types of its own, so the members of each definition are read once.
        bool Holds(ITypeSymbol type) => ElementsOf(type).Any(element => owners.Contains(element) || Holds(element))
            || (seen.Add(type.OriginalDefinition) && DataOf(type).Select(FirstState.TypeOf).OfType<ITypeSymbol>().Any(Holds));
    }

    /// <summary>The properties and fields of a type's instances, with those that it inherits.</summary>
    public static IEnumerable<ISymbol> DataOf(ITypeSymbol type) => type.WithBases()
        .Where(static one => one.SpecialType == SpecialType.None)
        .SelectMany(static one => one.GetMembers())
        .Where(static member => member is { IsStatic: false, IsImplicitlyDeclared: false, Kind: SymbolKind.Property or SymbolKind.Field });

    private static ImmutableArray<ITypeSymbol> ElementsOf(ITypeSymbol type) => type switch
    {
        IArrayTypeSymbol array => [array.ElementType],
        INamedTypeSymbol { OriginalDefinition.SpecialType: not SpecialType.System_Nullable_T } named => named.TypeArguments,
        _ => [],
    };
}

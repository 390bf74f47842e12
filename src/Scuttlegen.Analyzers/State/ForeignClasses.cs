using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Libraries.Objects;

namespace Scuttlegen.Analyzers.State;

/// <summary>Searches the classes of other projects for a mutable member. It uses only what a build sees, so an editor agrees.</summary>
internal sealed class ForeignClasses(LibraryObjects library, CancellationToken cancellation)
{
    private readonly HashSet<ITypeSymbol> _seen = new(SymbolEqualityComparer.Default);

    /// <summary>The types of other projects that a type is, or has as elements or type arguments.</summary>
    public IEnumerable<INamedTypeSymbol> In(ITypeSymbol? type) => type switch
    {
        IArrayTypeSymbol array => In(array.ElementType),
        not INamedTypeSymbol or { TypeKind: TypeKind.Enum or TypeKind.Delegate } => [],
        INamedTypeSymbol named when library.IsForeign(named) => [named],
        INamedTypeSymbol { IsGenericType: true } named when !CrdtTypes.IsInLibrary(named) =>
            named.TypeArguments.Where((_, index) => MayHold(named, named.TypeParameters[index])).SelectMany(In),
        _ => [],
    };

    /// <summary>A public member through which a value of the type, or an object in it, can change.</summary>
    public ISymbol? FindMutable(ITypeSymbol? type) => In(type).Where(one => !Flow.FlowTypes.IsDeep(one) && _seen.Add(one))
        .SelectMany(static one => Subtypes.Bases(one).SelectMany(static current => current.GetMembers()), FindMutable)
        .FirstOrDefault(static member => member is not null);

    // A comparer of orders holds none, and neither does an Id<Order>.
    private static bool MayHold(INamedTypeSymbol type, ITypeParameterSymbol parameter) => parameter.Variance != VarianceKind.In
        && type.Name != nameof(IQueryable)
        && (type.DeclaringSyntaxReferences.IsEmpty || type.IsTupleType
            || Storage.Of(type.OriginalDefinition).Any(static held => held.Type is not INamedTypeSymbol { IsGenericType: false }));

    private ISymbol? FindMutable(INamedTypeSymbol owner, ISymbol member)
    {
        if (member is not { IsStatic: false, DeclaredAccessibility: Accessibility.Public } or not (IFieldSymbol or IPropertySymbol)
            || Storage.IsLocalSlice(member))
            return null;
        var property = member as IPropertySymbol;
        if (Storage.CanBeSet(member) && (property?.SetMethod ?? member).DeclaredAccessibility == Accessibility.Public)
            return member;
        var held = Flow.FlowTypes.TypeOf(member)!;
        if (property is not null && !ActionCollections.IsAutomatic(property))
            return Flow.FlowTypes.IsSequence(held) ? FindMutable(held) : null;
        var isSetAgain = owner.IsReferenceType && property is { SetMethod: not { IsInitOnly: true } }
            && library.IsSetAgain(property, owner, cancellation);
        return isSetAgain || MutableTypes.FindIn(held) is not null ? member : FindMutable(held);
    }
}

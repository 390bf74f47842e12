using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Libraries.Objects;

namespace Scuttlegen.Analyzers.State;

/// <summary>Searches the classes of other projects for a mutable member. It uses only what a build sees, so an editor agrees.</summary>
internal sealed class ForeignClasses(LibraryObjects library, CancellationToken cancellation)
{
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
    public ISymbol? FindMutable(ITypeSymbol type) => HeldTypes.DepthFirst(type, PartsOf).FirstOrDefault(IsMutable)?.Member;

    // A comparer of orders holds none, and neither does an Id<Order>.
    private static bool MayHold(INamedTypeSymbol type, ITypeParameterSymbol parameter) => parameter.Variance != VarianceKind.In
        && type.Name != nameof(IQueryable)
        && (type.DeclaringSyntaxReferences.IsEmpty || type.IsTupleType
            || Storage.Of(type.OriginalDefinition).Any(static held => held.Type is not INamedTypeSymbol { IsGenericType: false }));

    private static bool IsComputed(ISymbol? member) => member is IPropertySymbol property && !ActionCollections.IsAutomatic(property);

    private static bool IsSettable(ISymbol member) =>
        Storage.CanBeSet(member) && ((member as IPropertySymbol)?.SetMethod ?? member).DeclaredAccessibility == Accessibility.Public;

    // A computed property is followed only if it is a sequence, which may be a view of a private list.
    private IEnumerable<HeldTypes.Part> PartsOf(HeldTypes.Part part) =>
        from owner in In(part.Type)
        where !Flow.FlowTypes.IsDeep(owner)
        from member in Subtypes.Bases(owner).SelectMany(static current => current.GetMembers())
        where member is { IsStatic: false, DeclaredAccessibility: Accessibility.Public } and (IFieldSymbol or IPropertySymbol)
        where !Storage.IsLocalSlice(member)
        let held = Flow.FlowTypes.TypeOf(member)!
        where IsSettable(member) || !IsComputed(member) || Flow.FlowTypes.IsSequence(held)
        select new HeldTypes.Part(held, member) { Owner = owner };

    private bool IsMutable(HeldTypes.Part part)
    {
        if (part is not { Member: { } member, Owner: { } owner })
            return false;
        if (IsSettable(member))
            return true;
        if (IsComputed(member))
            return false;
        var isSetAgain = owner.IsReferenceType && member is IPropertySymbol { SetMethod: not { IsInitOnly: true } } property
            && library.IsSetAgain(property, owner, cancellation);
        return isSetAgain || MutableTypes.FindIn(part.Type) is not null;
    }
}

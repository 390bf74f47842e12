using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>What the flow analysis asks of types.</summary>
internal sealed class FlowTypes(Bodies bodies, Apis apis, Statics statics, Dispatch dispatch, bool readsLibraries = false)
{
    private const int MaxNesting = 6;

    private readonly ConcurrentDictionary<ITypeSymbol, bool> _scalars = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ITypeSymbol, bool> _unordered = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ITypeSymbol, bool> _handing = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ITypeSymbol, ImmutableArray<ITypeParameterSymbol>> _parameters = new(SymbolEqualityComparer.Default);

    /// <summary>Whether a value of the type is nothing but itself: it leads to no object that could be changed, and is no sequence.</summary>
    public bool IsScalar(ITypeSymbol? type) => type is null || (_scalars.TryGetValue(type, out var known) ? known : _scalars.GetOrAdd(type, FindScalar(type, 0)));

    private bool FindScalar(ITypeSymbol type, int depth)
    {
        if (type.SpecialType is SpecialType.System_Object or SpecialType.System_Array or SpecialType.System_Collections_IEnumerable or SpecialType.System_ValueType or SpecialType.System_Delegate or SpecialType.System_MulticastDelegate)
            return false;
        if (type.SpecialType is SpecialType.System_Boolean or SpecialType.System_Char or SpecialType.System_String or SpecialType.System_Decimal or SpecialType.System_DateTime or SpecialType.System_Void or SpecialType.System_Enum
            || type.SpecialType is >= SpecialType.System_SByte and <= SpecialType.System_Double || type.TypeKind == TypeKind.Enum)
        {
            return true;
        }

        if (type is not INamedTypeSymbol named || named.IsUnboundGenericType)
            return type.TypeKind == TypeKind.Pointer;
        if (named.IsTupleType)
            return depth < 4 && named.TupleElements.All(element => FindScalar(element.Type, depth + 1));
        if (named.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T)
            return FindScalar(named.TypeArguments[0], depth + 1);
        if (named is { Name: "KeyValuePair", Arity: 2 })
            return depth < 4 && named.TypeArguments.All(argument => FindScalar(argument, depth + 1));
        if (named.IsIn("System") && named.Arity == 0
            && named.Name is "Guid" or "DateTimeOffset" or "DateOnly" or "TimeOnly" or "TimeSpan" or "Type" or "Version" or "Uri" or "Int128" or "UInt128" or "Half" or "Index" or "Range" or "IntPtr" or "UIntPtr" or "CultureInfo" or "StringComparer")
        {
            return true;
        }

        if (named.Name is "BigInteger" or "Rune" or "CultureInfo" or "NumberFormatInfo" or "Complex" && named.Arity == 0 && named.ContainingNamespace.FullName().StartsWith("System.", StringComparison.Ordinal))
            return true;
        if (named.IsIn("Scuttlegen") && named.Name is "Stamp" or "Source" or "PeerId" or "Dot" or "StoreId")
            return true;
        if (readsLibraries && apis.Libraries.Objects.IsImmutable(named))
            return true;
        if (named.IsAnonymousType)
            return depth < 4 && PropertiesOf(named).All(property => FindScalar(property.Type, depth + 1));
        // A struct of ours that holds only scalars, and does not enumerate, is one.
        return depth < 4 && named.TypeKind == TypeKind.Struct && bodies.IsOurs(named) && !named.IsRefLikeType && !IsSequence(named)
            && named.GetMembers().OfType<IFieldSymbol>().All(field => field.IsStatic || FindScalar(field.Type, depth + 1));
    }

    private static IEnumerable<IPropertySymbol> PropertiesOf(INamedTypeSymbol type) => type.GetMembers().OfType<IPropertySymbol>();

    /// <summary>Whether it enumerates; text does not count.</summary>
    public static bool IsSequence(ITypeSymbol? type) => type switch
    {
        null => false,
        { SpecialType: SpecialType.System_String } => false,
        IArrayTypeSymbol => true,
        { SpecialType: SpecialType.System_Collections_IEnumerable } or { OriginalDefinition.SpecialType: SpecialType.System_Collections_Generic_IEnumerable_T } => true,
        INamedTypeSymbol { Name: "Span" or "ReadOnlySpan" or "Memory" or "ReadOnlyMemory" or "ArraySegment" or "IAsyncEnumerable", Arity: 1 } => true,
        ITypeParameterSymbol parameter => parameter.ConstraintTypes.Any(IsSequence),
        // The definition has the interface, too, and finds its interfaces once, not once for each instance.
        _ => type.OriginalDefinition.AllInterfaces.Any(static one => one.SpecialType == SpecialType.System_Collections_IEnumerable),
    };

    /// <summary>Whether it enumerates in an order that is not defined.</summary>
    public bool IsUnordered(ITypeSymbol? type) => IsUnordered(type, null);

    private bool IsUnordered(ITypeSymbol? type, HashSet<ITypeSymbol>? asked) =>
        IsHashed(type) || (type is INamedTypeSymbol named && bodies.IsOurs(named) && HandsOnOrder(named, asked));

    /// <summary>Whether a collection of ours enumerates as one does that it holds, and has no defined order for that reason.</summary>
    /// <param name="type">The type of the collection.</param>
    /// <param name="asked">The collections that are asked already, because they hold this one; <see langword="null"/> if there are none.</param>
    private bool HandsOnOrder(INamedTypeSymbol type, HashSet<ITypeSymbol>? asked)
    {
        if (_handing.TryGetValue(type, out var known))
            return known;
        var isFirst = asked is null;
        asked ??= new HashSet<ITypeSymbol>(SymbolEqualityComparer.Default);
        if (!asked.Add(type))
            return false;
        var handsOn = type.GetMembers().OfType<IMethodSymbol>().Where(IsGetEnumerator).Any(method =>
            bodies.Of(method.OriginalDefinition, CancellationToken.None).SelectMany(static root => root.Descendants()).Any(part =>
                part is IInvocationOperation { TargetMethod.Name: "GetEnumerator", Instance: { } inner }
                    && IsUnordered(MemberUse.Strip(inner)?.Type, asked)
                    && ReturnedBy(part) is not null));

        // Within a circle of collections the answer is not known before that of the first one. Other threads must not see it.
        return isFirst ? _handing.GetOrAdd(type, handsOn) : handsOn;
    }

    /// <summary>Whether it is the enumerator that a collection of ours hands on, and has no defined order for that reason: who enumerates
    /// the collection sees the order, not its <c>GetEnumerator</c>.</summary>
    public bool IsHandedOn(IOperation operation) =>
        operation is IInvocationOperation { TargetMethod.Name: "GetEnumerator" } && ReturnedBy(operation) is { } collection && IsUnordered(collection);

    /// <summary>The collection whose <c>GetEnumerator</c> returns what the operation comes to.</summary>
    private static INamedTypeSymbol? ReturnedBy(IOperation operation)
    {
        var parent = operation.Parent;
        while (parent is IConversionOperation or IParenthesizedOperation)
            parent = parent.Parent;
        return parent is IReturnOperation && operation.SemanticModel?.GetEnclosingSymbol(operation.Syntax.SpanStart) is IMethodSymbol method
            && IsGetEnumerator(method) ? method.ContainingType : null;
    }

    private static bool IsGetEnumerator(IMethodSymbol method) =>
        method.Name == "GetEnumerator" || method.ExplicitInterfaceImplementations.Any(static slot => slot.Name == "GetEnumerator");

    private bool IsHashed(ITypeSymbol? type) => type is not null && (_unordered.TryGetValue(type, out var known) ? known : _unordered.GetOrAdd(type, FindUnordered(type)));

    private bool FindUnordered(ITypeSymbol type) =>
        Subtypes.Bases(type).Any(current => !bodies.IsOurs(current) && (apis.FlowOf(current)?.Kinds & ApiFlows.Unordered) is > 0)
        || (type is ITypeParameterSymbol parameter && parameter.ConstraintTypes.Any(IsUnordered));

    /// <summary>The type parameters that the type mentions.</summary>
    public ImmutableArray<ITypeParameterSymbol> ParametersOf(ITypeSymbol type) => _parameters.TryGetValue(type, out var known) ? known
        : _parameters[type] = type switch
        {
            ITypeParameterSymbol parameter => [parameter],
            IArrayTypeSymbol array => ParametersOf(array.ElementType),
            INamedTypeSymbol named =>
                [.. TypeTerm.PartsOf(named).SelectMany(part => ParametersOf(part))
                    .Distinct<ITypeParameterSymbol>(SymbolEqualityComparer.Default)],
            _ => [],
        };

    /// <summary>Whether it may hold a collection of any kind, unordered ones among them.</summary>
    public static bool IsOpen(ITypeSymbol? type) => type switch
    {
        ITypeParameterSymbol => true,
        { SpecialType: SpecialType.System_Object } => true,
        INamedTypeSymbol { TypeKind: TypeKind.Interface, Name: "IEnumerable" or "ICollection" or "IReadOnlyCollection" or "IQueryable" or "IEnumerator" or "IProducerConsumerCollection" } => true,
        _ => false,
    };

    /// <summary>Whether it keeps its elements in the order of a comparer.</summary>
    public static bool IsSorted(ITypeSymbol? type) => type is INamedTypeSymbol { Name: var name } named
        && (KnownCollections.IsSorted(name)
            || (name is "Builder" or "KeyCollection" or "ValueCollection" && IsSorted(named.ContainingType)));

    /// <summary>Whether a set or map keeps one entry for each key, so that only what is entered matters, not when.</summary>
    public bool IsKeyed(ITypeSymbol? type) => IsHashed(type) || IsSorted(type);

    /// <summary>Whether nothing that is called on it can change it.</summary>
    public bool IsImmutable(ITypeSymbol? type) =>
        IsScalar(type)
        || type is { TypeKind: TypeKind.Delegate }
        || KnownCollections.IsImmutable(type)
        || type.IsIn("System.Collections.Frozen");

    /// <summary>Whether it is a class of the platform's that holds things and lets them be changed.</summary>
    public bool IsMutable(ITypeSymbol? type) => type switch
    {
        IArrayTypeSymbol => true,
        INamedTypeSymbol named when bodies.IsOurs(named) => named.TypeKind == TypeKind.Class && !named.IsAnonymousType && HasMutableMember(named),
        INamedTypeSymbol { TypeKind: TypeKind.Class, ContainingNamespace: { } space } named =>
            (space.FullName() is "System.Collections" or "System.Collections.Generic" or "System.Collections.Concurrent" or "System.Collections.ObjectModel" or "System.Collections.Specialized"
                && named.Name is not ("ReadOnlyCollection" or "ReadOnlyDictionary" or "ReadOnlySet" or "Comparer" or "EqualityComparer" or "StructuralComparisons"))
            || KnownCollections.IsBuilder(named)
            || (named.Name is "StringBuilder" && space.FullName() == "System.Text"),
        INamedTypeSymbol { Name: "Memory" or "ArraySegment" } => true,
        _ => false,
    };

    /// <summary>Whether an object of exactly this type keeps its members for ever. The objects that it refers to may change.</summary>
    public bool IsFrozen(ITypeSymbol type) => IsImmutable(type) || (bodies.IsOurs(type) && type.TypeKind != TypeKind.Interface
        && (type.IsValueType || (type.GetMembers()
            .All(static member => member.IsStatic || member is not (IFieldSymbol { IsReadOnly: false } or IEventSymbol))
            && (type.BaseType is not { SpecialType: not SpecialType.System_Object } parent || IsFrozen(parent)))));

    /// <summary>Whether a reference to the type says which value it is, as one to an enumeration's does.</summary>
    public bool IsEnumeration(ITypeSymbol? type) => statics.Initializers.CreateAllOf(type);

    /// <summary>Whether type arguments are nested deeper than anyone writes them. A type may hold itself with ever larger ones, as finger trees do:
    /// who follows members stops here.</summary>
    public static bool IsDeep(ITypeSymbol type, int depth = 0) => depth > MaxNesting || type switch
    {
        IArrayTypeSymbol array => IsDeep(array.ElementType, depth + 1),
        INamedTypeSymbol named => named.TypeArguments.Any(argument => IsDeep(argument, depth + 1)),
        _ => false,
    };

    /// <summary>Whether two values of the type are equal only if they are, or hold, the same object.</summary>
    public bool IsIdentityCompared(ITypeSymbol? type) => IsIdentityCompared(type, new HashSet<ITypeSymbol>(SymbolEqualityComparer.Default));

    private bool IsIdentityCompared(ITypeSymbol? type, HashSet<ITypeSymbol> seen)
    {
        switch (type)
        {
            case IArrayTypeSymbol:
                return true;
            case INamedTypeSymbol named when named.IsTupleType:
                return named.TupleElements.Any(element => IsIdentityCompared(element.Type, seen));
            case INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable:
                return IsIdentityCompared(nullable.TypeArguments[0], seen);
            case INamedTypeSymbol { IsAnonymousType: true } anonymous:
                return PropertiesOf(anonymous).Any(property => IsIdentityCompared(property.Type, seen));
            case INamedTypeSymbol { TypeKind: TypeKind.Class or TypeKind.Struct } named when bodies.IsOurs(named):
                if (!seen.Add(named) || IsDeep(named))
                    return false;
                if (OwnEquals(named))
                    return false;
                if (!named.IsRecord && named.TypeKind == TypeKind.Class)
                    return !statics.Initializers.CreateAllOf(named);
                return FieldsIn(named).Any(field => IsIdentityCompared(field.Type, seen));
            case INamedTypeSymbol { ContainingNamespace: { } space } named:
                return (space.FullName() is "System.Collections.Immutable" or "System.Collections.Generic" or "System.Collections.Frozen" or "System.Collections.ObjectModel"
                        && named.TypeKind != TypeKind.Interface && named.Name is not ("KeyValuePair" or "Comparer" or "EqualityComparer"))
                    || (named.TypeKind == TypeKind.Interface && space.FullName() is "System.Collections.Generic" or "System.Collections.Immutable" or "System.Collections")
                    || (named is { Name: "KeyValuePair", Arity: 2 } && named.TypeArguments.Any(argument => IsIdentityCompared(argument, seen)))
                    || (named is { Name: "StringBuilder" } && space.FullName() == "System.Text");
            default:
                return false;
        }
    }

    /// <summary>The instance fields of a type and of its base classes in this project.</summary>
    public IEnumerable<IFieldSymbol> FieldsIn(INamedTypeSymbol type) => Subtypes.Bases(type).TakeWhile(bodies.IsOurs)
        .SelectMany(static current => current.GetMembers()).OfType<IFieldSymbol>().Where(static field => !field.IsStatic);

    private static bool OwnEquals(INamedTypeSymbol type) => Subtypes.Bases(type)
        .Where(static current => current.SpecialType != SpecialType.System_ValueType)
        .SelectMany(static current => current.GetMembers(WellKnownMemberNames.ObjectEquals))
        .Any(static method => method is IMethodSymbol { IsStatic: false, IsImplicitlyDeclared: false });

    // A private member that only the constructor sets stays as it is.
    private bool HasMutableMember(INamedTypeSymbol type) => Subtypes.Bases(type).SelectMany(static current => current.GetMembers())
        .Any(member => member is { IsStatic: false } and not IFieldSymbol { IsImplicitlyDeclared: true } && Statics.IsSettable(member)
            && (((member as IPropertySymbol)?.SetMethod ?? member).DeclaredAccessibility != Accessibility.Private
                || !bodies.HasSource(member) || statics.MayBeAssigned(member, CancellationToken.None)));

    /// <summary>Whether it is a type of ours from which no other derives.</summary>
    public bool IsAlone(INamedTypeSymbol type) => bodies.IsOurs(type) && dispatch.TypesBelow(type.OriginalDefinition).Count == 1;

    /// <summary>Whether its objects are run through when they are looked at, not when they are made.</summary>
    public static bool IsLazySequence(ITypeSymbol? type) =>
        type is INamedTypeSymbol { TypeKind: TypeKind.Interface, Name: "IEnumerable" or "IOrderedEnumerable" or "IQueryable" or "IEnumerator" or "IAsyncEnumerable" };

    /// <summary>Whether a value of the type shares what it was made of, so that changing one changes the other.</summary>
    public static bool IsView(ITypeSymbol? type) =>
        type is INamedTypeSymbol { Name: "Span" or "Memory" or "ArraySegment" or "MemoryStream" or "Collection" or "ReadOnlySpan" or "ReadOnlyMemory" or "Ref" or "StreamWriter" or "BinaryWriter" or "StringWriter" } or IPointerTypeSymbol;

    public static bool IsRuntimeContext(ITypeSymbol type) =>
        type is { Name: "ReplayContext" or "Update" or "FeedPrefix",
            ContainingNamespace: { Name: "Scuttlegen", ContainingNamespace.IsGlobalNamespace: true } };

    public static ImmutableArray<IFieldSymbol> FieldsOf(ITypeSymbol? type) =>
        type is INamedTypeSymbol { IsTupleType: true } tuple ? tuple.TupleElements : [];

    public static bool IsPair(ITypeSymbol? type) => type is INamedTypeSymbol { Name: "KeyValuePair" or "DictionaryEntry" or "Nullable" };

    public static ITypeSymbol? ElementTypeOf(ITypeSymbol? type) => type switch
    {
        IArrayTypeSymbol array => array.ElementType,
        INamedTypeSymbol { TypeArguments: [var only] } => only,
        INamedTypeSymbol named => named.AllInterfaces.FirstOrDefault(static one =>
            one.OriginalDefinition.SpecialType == SpecialType.System_Collections_Generic_IEnumerable_T)?.TypeArguments[0],
        _ => null,
    };

    // It cannot be changed through these; it can be through what they were made of.
    public static bool IsReadOnlyView(ITypeSymbol? type) => type is INamedTypeSymbol { Name: "ReadOnlyCollection" or "ReadOnlyDictionary"
        or "ReadOnlySet" or "ReadOnlyMemory" or "ImmutableArray" };

    /// <summary>The type of a variable or member. A type stands for <c>this</c>.</summary>
    public static ITypeSymbol? TypeOf(ISymbol root) => root switch
    {
        IPropertySymbol property => property.Type,
        IFieldSymbol field => field.Type,
        IParameterSymbol parameter => parameter.Type,
        ILocalSymbol local => local.Type,
        INamedTypeSymbol self => self,
        _ => null,
    };
}

using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Symbols;

/// <summary>A store's state, the slices of that state, and its first value.</summary>
internal static class StoreSymbols
{
    /// <summary>The state that <c>[GossipStore]</c> names; <see langword="null"/> if the type is not a store.</summary>
    public static ITypeSymbol? StateOf(ITypeSymbol? store) =>
        store is null ? null : StateOf(Attributes.Find(store, Attributes.Store));

    /// <summary>The state that this <c>[GossipStore]</c> names.</summary>
    public static ITypeSymbol? StateOf(AttributeData? store) =>
        store?.ConstructorArguments is [{ Kind: TypedConstantKind.Type, Value: ITypeSymbol state }, ..] ? state : null;

    /// <summary>The static <c>Initial</c> or <c>Empty</c> that holds the first value of a state, if the store can read one.</summary>
    public static ISymbol? InitialOf(ITypeSymbol state, INamedTypeSymbol store, Compilation compilation)
    {
        return state.GetMembers("Initial").Concat(state.GetMembers("Empty")).FirstOrDefault(member => member switch
        {
            IPropertySymbol { IsStatic: true, GetMethod: { } get } property => Gives(get, property.Type),
            IFieldSymbol { IsStatic: true } field => Gives(field, field.Type),
            _ => false,
        });

        bool Gives(ISymbol member, ITypeSymbol type) =>
            SymbolEqualityComparer.Default.Equals(type, state) && compilation.IsSymbolAccessibleWithin(member, store);
    }

    /// <summary>The constructor with which a record without an <c>Initial</c> is made from the first values of its slices.</summary>
    public static IMethodSymbol? ComposerOf(INamedTypeSymbol record, INamedTypeSymbol store, Compilation compilation) =>
        record.InstanceConstructors
            .Where(made => !made.Parameters.IsEmpty && compilation.IsSymbolAccessibleWithin(made, store))
            .Where(made => made.Parameters is not [var copied] || !SymbolEqualityComparer.Default.Equals(copied.Type, record))
            .OrderByDescending(static made => made.DeclaringSyntaxReferences.Any(static at => at.GetSyntax() is RecordDeclarationSyntax))
            .ThenByDescending(static made => made.Parameters.Length)
            .FirstOrDefault();

    /// <summary>
    /// Whether a parameter of a root's <see cref="ComposerOf"/> may begin with <c>default</c>: a number, a boolean or a nullable value
    /// in a record class. A struct without a first value begins with its own <c>default</c>, and stored logs depend on that.
    /// </summary>
    public static bool MayBeginWithDefault(IParameterSymbol part) =>
        part is { ContainingType.IsReferenceType: true, RefKind: RefKind.None or RefKind.In }
        && (part.Type.NullableAnnotation == NullableAnnotation.Annotated || IsNumberOrBoolean(part.Type));

    /// <summary>The slices that a store's generated code reads and sets. A property hides one of its name in a base class.</summary>
    public static List<IPropertySymbol> SlicesOf(ITypeSymbol state, INamedTypeSymbol store, Compilation compilation)
    {
        var names = new HashSet<string>();
        return [.. PropertiesOf(state).Where(property => CanBeSlice(property) && IsAccessible(property) && names.Add(property.Name))];

        bool IsAccessible(IPropertySymbol property) =>
            property is { GetMethod: { } get, SetMethod: { } set, IsIndexer: false, RefKind: RefKind.None, Name: not "" }
            && property.Type.TypeKind != TypeKind.Error
            && compilation.IsSymbolAccessibleWithin(get, store)
            && compilation.IsSymbolAccessibleWithin(set, store);
    }

    /// <summary>The slices that the state itself declares, for code that knows no store.</summary>
    public static IEnumerable<IPropertySymbol> OwnSlicesOf(ITypeSymbol state) =>
        state.GetMembers().OfType<IPropertySymbol>().Where(CanBeSlice);

    /// <summary>All instance properties of a state, the inherited ones last. Any slice is among them.</summary>
    public static IEnumerable<IPropertySymbol> PropertiesOf(ITypeSymbol state) =>
        state.WithBases().SelectMany(static type => type.GetMembers()).OfType<IPropertySymbol>().Where(static one => !one.IsStatic);

    /// <summary>Whether a type is the state, or one of its own slices.</summary>
    public static bool IsPartOf(ITypeSymbol? type, ITypeSymbol state) =>
        OwnSlicesOf(state).Select(static slice => slice.Type).Prepend(state).Contains(type, SymbolEqualityComparer.Default);

    /// <summary>Whether the called method has the name of one that takes an action.</summary>
    public static bool IsDispatch(InvocationExpressionSyntax call)
    {
        var name = call.Expression switch
        {
            MemberAccessExpressionSyntax access => access.Name,
            MemberBindingExpressionSyntax binding => binding.Name,
            var other => other as SimpleNameSyntax,
        };
        return name?.Identifier.ValueText is "Dispatch" or "DispatchAsync" or "CanDispatch" or "TryDispatch" or "TryDispatchAsync";
    }

    /// <summary>The type on which a method is called, even if the call does not compile.</summary>
    public static ITypeSymbol? ReceiverOf(InvocationExpressionSyntax call, SemanticModel model, CancellationToken cancellation)
    {
        var receiver = call.Expression switch
        {
            MemberAccessExpressionSyntax access => access.Expression,
            MemberBindingExpressionSyntax => call.FirstAncestorOrSelf<ConditionalAccessExpressionSyntax>()?.Expression,
            _ => null,
        };
        return receiver is null
            ? model.GetEnclosingSymbol(call.SpanStart, cancellation)?.ContainingType
            : model.GetTypeInfo(receiver, cancellation).Type;
    }

    private static bool IsNumberOrBoolean(ITypeSymbol type) => type.SpecialType switch
    {
        SpecialType.System_Boolean or (>= SpecialType.System_SByte and <= SpecialType.System_Double) => true,
        _ when type.IsIn("System") => type.Name is "Half" or "Int128" or "UInt128",
        _ => type.IsIn("System.Numerics") && type.Name is "BigInteger" or "Complex",
    };

    private static bool CanBeSlice(IPropertySymbol property) =>
        property is { IsStatic: false, DeclaredAccessibility: Accessibility.Public, SetMethod: not null };
}

using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.State;

/// <summary>
/// The mutable collections that actions may hold. They are followed more closely only in projects whose actions hold one. Releases before
/// 0.6.0 refused those actions, so no program of theirs gets a new error.
/// </summary>
internal sealed class ActionCollections(Compilation compilation)
{
    private readonly ConcurrentDictionary<ITypeSymbol, Held?> _held = new(SymbolEqualityComparer.Default);
    private Lazy<bool>? _areUsed;

    /// <summary>Whether an action that the project declares or handles holds one. Ask this last: it looks at the whole project.</summary>
    public bool AreUsed => (_areUsed ??= new(() => StateTypes.TypesIn(compilation.Assembly.GlobalNamespace)
        .SelectMany(static type => type.GetMembers().OfType<IMethodSymbol>().Where(static method => method.IsStatic)
            .SelectMany(static method => method.Parameters).Select(static parameter => parameter.Type).Prepend(type))
        .Any(type => IsAction(type) && Find(type) is not null))).Value;

    private HashSet<ITypeSymbol> WithDeclaredCodec => field ??= new(
        compilation.SourceModule.ReferencedAssemblySymbols.Append(compilation.Assembly)
            .SelectMany(static assembly => assembly.GetAttributes())
            .Where(static data => Marks.Is(data, "GossipCodecAttribute"))
            .SelectMany(static data => data.AttributeClass!.TypeArguments.Take(1)),
        SymbolEqualityComparer.Default);

    public static bool IsAction(ITypeSymbol type) => Marks.Has(type, "GossipActionAttribute");

    /// <summary>Whether the type is one of these collections. The read-only interfaces are decoded as mutable classes, too.</summary>
    public static bool Contains(ITypeSymbol type) => type.MetadataName switch
    {
        "List`1" or "IList`1" or "ICollection`1" or "HashSet`1" or "ISet`1" or "IReadOnlySet`1" or "SortedSet`1" or "Dictionary`2"
            or "IDictionary`2" or "IReadOnlyDictionary`2" or "SortedDictionary`2" or "SortedList`2" =>
            MutableTypes.IsIn(type.ContainingNamespace, "Generic", "Collections"),
        "Collection`1" or "ObservableCollection`1" => MutableTypes.IsIn(type.ContainingNamespace, "ObjectModel", "Collections"),
        _ => false,
    };

    /// <summary>Whether the type is one of these collections, and has members that change it.</summary>
    public bool IsWritable(ITypeSymbol? type) => type is not null && Contains(type) && MutableTypes.IsMutable(type) && AreUsed;

    /// <summary>Whether the type is declared in another project, and holds one of these collections.</summary>
    public bool IsHolderElsewhere(ITypeSymbol type) => !IsOurs(type) && !IsOfPlatform(type) && Find(type) is not null && AreUsed;

    /// <summary>Whether the property holds data of such a type. It is then taken for an automatic property.</summary>
    public bool IsDataElsewhere(IPropertySymbol property) =>
        !property.IsStatic && IsHolderElsewhere(property.ContainingType) && (IsData(property) || IsAutomatic(property));

    /// <summary>The first of these collections that a value of the type is or holds.</summary>
    public Held? Find(ITypeSymbol type) =>
        _held.TryGetValue(type, out var known) ? known : _held[type] = Find(type, null, new(SymbolEqualityComparer.Default));

    /// <summary>The members that are sent. Computed properties are left out.</summary>
    public IEnumerable<(ISymbol Member, ITypeSymbol Type)> DataOf(INamedTypeSymbol type) =>
        Subtypes.Bases(type).SelectMany(static current => current.GetMembers()).Where(IsData)
            .Select(static member => (member, (member as IPropertySymbol)?.Type ?? ((IFieldSymbol)member).Type));

    private Held? Find(ITypeSymbol type, ISymbol? member, HashSet<ITypeSymbol> seen)
    {
        if (type is IArrayTypeSymbol array)
            return Find(array.ElementType, member, seen);
        if (type is not INamedTypeSymbol { SpecialType: SpecialType.None, TypeKind: not (TypeKind.Enum or TypeKind.Delegate) } named
            || Flow.FlowTypes.IsDeep(type) || !seen.Add(type) || HasCodec(named))
            return null;
        if (Contains(named))
            return new(named, member);
        var found = IsOfPlatform(named)
            ? named.TypeArguments.Select(argument => Find(argument, member, seen))
            : DataOf(named).Select(data => Find(data.Type, data.Member, seen))
                .Concat(CasesOf(named).Select(one => Find(one, member, seen)));
        return found.FirstOrDefault(static held => held is not null);
    }

    private bool HasCodec(INamedTypeSymbol type) => WithDeclaredCodec.Contains(type)
        || (!IsOfPlatform(type) && type.AllInterfaces.Any(static contract => contract.Name == "ICborCodec"));

    private static IEnumerable<ITypeSymbol> CasesOf(INamedTypeSymbol type) => type.GetAttributes()
        .Where(static data => Marks.Is(data, "GossipUnionAttribute"))
        .SelectMany(static data => data.ConstructorArguments)
        .Where(static cases => cases is { Kind: TypedConstantKind.Array, IsNull: false })
        .SelectMany(static cases => cases.Values).Select(static one => one.Value).OfType<ITypeSymbol>()
        .Concat(type.GetTypeMembers().Where(nested => type.IsAbstract && SymbolEqualityComparer.Default.Equals(nested.BaseType, type)));

    private static bool IsOfPlatform(ITypeSymbol type) =>
        type.ContainingNamespace?.FullName() is not { } space || space == "System" || space.StartsWith("System.", StringComparison.Ordinal);

    private bool IsOurs(ISymbol symbol) => SymbolEqualityComparer.Default.Equals(symbol.ContainingAssembly, compilation.Assembly);

    private bool IsData(ISymbol member) => member switch
    {
        IPropertySymbol { IsStatic: false, SetMethod: not null, DeclaredAccessibility: Accessibility.Public or Accessibility.Internal }
            when IsOurs(member) && Storage.TypeOf(member) is not null => true,
        { IsStatic: true } or { DeclaredAccessibility: not Accessibility.Public } or IPropertySymbol { IsIndexer: true } => false,
        IFieldSymbol { IsReadOnly: false } or IPropertySymbol { SetMethod.DeclaredAccessibility: Accessibility.Public } => true,
        // Metadata hides private setters and constructors.
        IPropertySymbol property when !IsOurs(member) && !member.ContainingType.IsAbstract && !ConstructorsFor(member).Any() =>
            IsAutomatic(property),
        IPropertySymbol property => ConstructorsFor(member).SelectMany(static constructor => constructor.Parameters)
            .Any(parameter => parameter.Name.Equals(member.Name, StringComparison.OrdinalIgnoreCase)
                && SymbolEqualityComparer.Default.Equals(parameter.Type, property.Type)),
        _ => false,
    };

    private IEnumerable<IMethodSymbol> ConstructorsFor(ISymbol member) => member.ContainingType.InstanceConstructors
        .Where(constructor => IsOurs(constructor) || compilation.IsSymbolAccessibleWithin(constructor, compilation.Assembly));

    public static bool IsAutomatic(IPropertySymbol property) => Storage.TypeOf(property) is not null
        || property.GetMethod?.GetAttributes().Any(static data => data.AttributeClass?.Name == "CompilerGeneratedAttribute") == true;

    /// <summary>A collection, with the innermost member that holds it, if there is one.</summary>
    internal sealed record Held(INamedTypeSymbol Collection, ISymbol? Member);
}

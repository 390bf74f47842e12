using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Extraction;

/// <summary>The rules by which a type's members and its constructor are chosen. Each decides the bytes, so none may change.</summary>
internal enum MemberRules
{
    /// <summary>Only accessible setters and constructors. Every type that these rules accept keeps the layout that they give it.</summary>
    Basic,

    /// <summary>For types that the basic rules refuse: generated code also sets backing fields, and calls private constructors.</summary>
    Extended,

    /// <summary>Chosen by <c>AllMembers</c>: every visible member with a known field, in one order from source and from metadata.</summary>
    All,
}

/// <summary>The members of a type that hold data, and how generated code can reach them.</summary>
internal sealed class DataMembers
{
    private readonly INamedTypeSymbol _within;
    private readonly Compilation _compilation;

    public DataMembers(INamedTypeSymbol type, INamedTypeSymbol within, Compilation compilation, MemberRules rules)
    {
        (Type, _within, _compilation, Rules) = (type, within, compilation, rules);
        View = new SourceView(within.ContainingAssembly);
        Storage = InstanceStorage.Of(type, View);
        foreach (var member in SourceView.HierarchyOf(type).SelectMany(DataOf))
        {
            Members.RemoveAll(known => known.Name == member.Name);
            if (rules == MemberRules.Extended && IsConstant(member)) Constants.Add(member);
            else Members.Add(member);
        }
    }

    public INamedTypeSymbol Type { get; }

    public MemberRules Rules { get; }

    public SourceView View { get; }

    public InstanceStorage Storage { get; }

    /// <summary>The properties and fields with data, those of base types first.</summary>
    public List<ISymbol> Members { get; } = [];

    /// <summary>The members that have one value in all instances, and are not encoded.</summary>
    public List<ISymbol> Constants { get; } = [];

    public static ITypeSymbol TypeOf(ISymbol member) => member is IPropertySymbol property ? property.Type : ((IFieldSymbol)member).Type;

    public bool IsAccessible(ISymbol symbol) => _compilation.IsSymbolAccessibleWithin(symbol, _within);

    public bool IsVisible(ISymbol member) =>
        member.DeclaredAccessibility is Accessibility.Public or Accessibility.Internal or Accessibility.ProtectedOrInternal
        && (member is IPropertySymbol property ? property.GetMethod : member) is { } reader && IsAccessible(reader);

    public bool CanSet(ISymbol member) => IsVisible(member)
        && (member is IPropertySymbol { SetMethod: { } set } ? IsAccessible(set) : member is IFieldSymbol { IsReadOnly: false });

    /// <summary>The field behind a member, if generated code may set it.</summary>
    public StoredField? FieldOf(ISymbol member) =>
        // Other languages give backing fields other names, so a guessed name must not contradict the metadata.
        Rules != MemberRules.Basic && Storage.ShownBy(member) is { } field && (Storage.Unseen is not null || Storage.Fields.Contains(field))
            ? field
            : null;

    public ISymbol? Match(IParameterSymbol parameter, bool exactName = false, List<ISymbol>? among = null) =>
        (among ?? Members).Find(member =>
            string.Equals(member.Name, parameter.Name, exactName ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase)
            && IsVisible(member) && SymbolEqualityComparer.Default.Equals(TypeOf(member), parameter.Type));

    private IEnumerable<ISymbol> DataOf(INamedTypeSymbol part)
    {
        var hasSource = View.Shows(part);
        var withFields = new HashSet<ISymbol?>(
            part.GetMembers().OfType<IFieldSymbol>().Where(field => View.Has(field)).Select(static field => field.AssociatedSymbol),
            SymbolEqualityComparer.Default);
        var data = part.GetMembers().Where(member => !member.IsStatic && View.Has(member) && member switch
        {
            IFieldSymbol field => field is { AssociatedSymbol: null, IsImplicitlyDeclared: false },
            IPropertySymbol { IsIndexer: false, ExplicitInterfaceImplementations: [], Name: not "EqualityContract" } property =>
                View.Has(property.GetMethod)
                && (withFields.Contains(property) || View.Has(property.SetMethod) || ShowsData(property, hasSource)),
            _ => false,
        });

        // Metadata lists fields before properties.
        return hasSource && Rules != MemberRules.All ? data : data.OrderBy(static member => member is IPropertySymbol);
    }

    // A get-only property may be computed. It counts as data if a constructor takes it, or if the compiler wrote its getter.
    private bool ShowsData(IPropertySymbol property, bool hasSource)
    {
        var isExtended = Rules != MemberRules.Basic;
        if (isExtended && !hasSource && SourceView.IsCompilerWritten(property.GetMethod!)) return true;
        return !property.IsOverride
            && Type.InstanceConstructors.Any(c => View.Has(c) && c.Parameters.Any(parameter => HasName(property, parameter.Name)))
            && (!hasSource || HasPartialField(property) || (isExtended && ReturnsPrivateData(property)));
    }

    private bool ReturnsPrivateData(IPropertySymbol property) => Storage.ShownBy(property) is { Symbol: { } field }
        ? !IsVisible(field)
        : Storage.Fields.Any(stored => stored.Symbol is IParameterSymbol { Name: var name }
            && HasName(property, name) && AccessorCode.Of(property).Returned == name);

    private static bool HasName(ISymbol member, string name) => string.Equals(member.Name, name, StringComparison.OrdinalIgnoreCase);

    private static bool HasPartialField(IPropertySymbol property) => property.IsPartialDefinition && property.ContainingType.GetMembers()
        .Any(member => member is IFieldSymbol field && SymbolEqualityComparer.Default.Equals(InstanceStorage.OwnerOf(field), property));

    private bool IsConstant(ISymbol member)
    {
        var isFixed = member is IFieldSymbol { IsReadOnly: true }
            || (member is IPropertySymbol { SetMethod: null } property && AutoProperties.IsAuto(property));
        if (!isFixed || !View.Shows(member) || !ScalarTypes.IsSimple(TypeOf(member))) return false;
        var constructors = member.ContainingType.InstanceConstructors.Select(Constructors.DeclarationOf);
        var isWritten = constructors.OfType<ConstructorDeclarationSyntax>().SelectMany(static code => code.DescendantNodes())
            .Any(node => Writes.TargetOf(node)?.DescendantTokens().Any(token => token.ValueText == member.Name) == true);

        // The default of a struct has run no initializer.
        return !isWritten && Type.IsReferenceType && Initializers.Declared(member) is { } value
            && (member.ContainingAssembly as ISourceAssemblySymbol)?.Compilation is { } declaring
            && new FixedValues(declaring).Spell(value)?.Contains(FixedValues.Parameter) == false;
    }
}

using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Why something has no wire form, and what to do about it.</summary>
internal sealed record Fault(string Reason, string WayOut);

/// <summary>A member that is encoded.</summary>
/// <param name="Parameter">The constructor parameter it is created from, if any.</param>
/// <param name="IsAssigned">Whether it is assigned in the object initializer.</param>
/// <param name="IsMutable">Whether its holder can change it after creation.</param>
/// <param name="Field">The field that holds its value, where generated code reads or sets that itself.</param>
/// <param name="ReadsField">Whether the field is written to the wire, because the getter works something out.</param>
/// <param name="SetsField">Whether the field is set after creation, because the setter would work something out again.</param>
internal sealed record ShapeMember(
    ISymbol Symbol, ITypeSymbol Type, IParameterSymbol? Parameter, bool IsAssigned, bool IsMutable, Fault? Fault,
    StoredField? Field = null, bool ReadsField = false, bool SetsField = false);

/// <summary>
/// Which members of a type are encoded, and how a value is created from them: positional parameters first, then properties and
/// fields that can be set, those of base types before those of derived ones.
/// </summary>
internal sealed class ObjectShape
{
    private readonly INamedTypeSymbol _type;

    /// <summary>The shape by one set of rules. Codecs use <see cref="Of"/>.</summary>
    public ObjectShape(INamedTypeSymbol type, INamedTypeSymbol within, Compilation compilation, MemberRules rules = MemberRules.Basic)
    {
        (_type, Rules) = (type, rules);
        if (TypeNames.IsTuple(type))
        {
            Members = [.. type.TupleElements.Select(e => new ShapeMember(e, e.Type, null, IsAssigned: false, IsMutable: true, null))];
            return;
        }

        var data = new DataMembers(type, within, compilation, rules);
        var choice = new ConstructorChoice(data);
        var (constructor, isPrimary) = choice.Choose();
        if (constructor is null && !type.IsValueType)
        {
            Fault = choice.ExplainNone();
            return;
        }

        var (members, rest) = (new List<ShapeMember>(), data.Members.ToList());
        foreach (var parameter in constructor?.Parameters ?? [])
        {
            var match = data.Match(parameter, exactName: isPrimary, among: rest);
            if (match is not null) rest.Remove(match);
            members.Add(FromParameter(data, parameter, match));
        }

        // In metadata, such a property only has the name of a parameter of another constructor.
        if (isPrimary && rules != MemberRules.Basic)
            rest.RemoveAll(member => member is IPropertySymbol shown && !data.View.Has(shown.SetMethod) && data.FieldOf(shown) is null);
        members.AddRange(rest.Where(data.IsVisible).Select(member => FromMember(data, member)));
        var account = new StorageAccount(data, members, constructor);
        Constructor = constructor;
        Members = account.Members;
        Unsent = account.Unsent;
        Converts = account.Converts;
        CreatedBy = account.CreatesDirectly ? constructor : null;
        var canBeCreated = constructor is null || account.CreatesDirectly || data.IsAccessible(constructor);
        Fault = canBeCreated ? FaultOfOrder(members, data.View) : new Fault(
            "generated code cannot both call a constructor that is not public and run accessors that convert",
            $"make the constructor of '{type.Name}' public");
    }

    public MemberRules Rules { get; }

    public Fault? Fault { get; }

    public IReadOnlyList<ShapeMember> Members { get; } = [];

    /// <summary>What an instance holds and its encoded members do not show.</summary>
    public IReadOnlyList<UnsentData> Unsent { get; } = [];

    /// <summary>Whether accessors convert between what is sent and what is stored, so that a value may come back different.</summary>
    public bool Converts { get; }

    /// <summary>The constructor that readers call.</summary>
    public IMethodSymbol? Constructor { get; }

    /// <summary>The constructor, if generated code has to call it without an object initializer.</summary>
    public IMethodSymbol? CreatedBy { get; }

    public bool IsRefused =>
        Fault is not null || Members.Any(static member => member.Fault is not null) || Unsent.Any(static data => !data.IsMadeAgain);

    /// <summary>The shape that a codec has. Unless all members are asked for, a type keeps the layout that stored updates have.</summary>
    public static ObjectShape Of(INamedTypeSymbol type, INamedTypeSymbol within, Compilation compilation, bool allMembers) =>
        allMembers ? new(type, within, compilation, MemberRules.All)
        : new ObjectShape(type, within, compilation) is { IsRefused: false } basic ? basic
        : new(type, within, compilation, MemberRules.Extended);

    private static ShapeMember FromParameter(DataMembers data, IParameterSymbol parameter, ISymbol? match)
    {
        if (match is null)
        {
            return new ShapeMember(
                parameter, parameter.Type, parameter, IsAssigned: false, IsMutable: false,
                new("no readable member holds this constructor parameter", $"declare a property '{parameter.Name}' of the same type"));
        }

        // If the constructor may convert its argument, the reader sets the member again afterwards.
        var field = data.FieldOf(match);
        var isInDoubt = field is not null
            && (!data.View.Shows(match) || SourceView.HierarchyOf(data.Type).Exists(Constructors.ChangeParameters));
        var isKept = !isInDoubt && Constructors.Keep(match, parameter, data.View);
        var isRequired = match is IPropertySymbol { IsRequired: true } or IFieldSymbol { IsRequired: true };
        var member = new ShapeMember(
            match, DataMembers.TypeOf(match), parameter, (!isKept || isRequired) && data.CanSet(match), IsMutable(match), null);
        if (isKept || member.IsAssigned) return member;
        return field is not null ? member with { Field = field, SetsField = true } : member with
        {
            Fault = new Fault(
                $"'{match.Name}' is not just what the constructor's parameter '{parameter.Name}' was given, "
                    + "so what was read would be changed again",
                $"give '{match.Name}' an init accessor, or assign the parameter to it as it is"),
        };
    }

    private static ShapeMember FromMember(DataMembers data, ISymbol symbol)
    {
        var member = new ShapeMember(symbol, DataMembers.TypeOf(symbol), null, data.CanSet(symbol), IsMutable(symbol), null);
        if (member.IsAssigned) return member;

        // Without a setter, its author may rely on the constructor for its value. Metadata does not show private setters.
        var hasSetter = symbol is IPropertySymbol property && (property.SetMethod is not null || !data.View.Shows(property));
        if ((hasSetter || data.Rules == MemberRules.All) && data.FieldOf(symbol) is { } field)
            return member with { Field = field, SetsField = true };
        var (cause, wayOut) = symbol switch
        {
            IFieldSymbol => ("it is readonly", $"remove 'readonly' from '{symbol.Name}', or make it a property with an init accessor"),
            _ when hasSetter => ("it has no public setter, and no field is known to hold just its value",
                $"give '{symbol.Name}' a public init accessor"),
            _ => ("it is get-only", $"give '{symbol.Name}' an init accessor, or make it a positional parameter"),
        };
        return member with { Fault = new Fault(cause + ", so what was read cannot be put back", wayOut) };
    }

    private static bool IsMutable(ISymbol member) => member switch
    {
        IPropertySymbol property => property.SetMethod is { IsInitOnly: false },
        IFieldSymbol field => !field.IsReadOnly,
        _ => false,
    };

    /// <summary>The parts of a type come in the order in which the compiler is given the files, which differs between machines.</summary>
    private Fault? FaultOfOrder(List<ShapeMember> members, SourceView view)
    {
        foreach (var type in _type.WithBases())
        {
            if (!view.Shows(type)) continue;
            var own = members.Where(m =>
                m.Parameter is null && SymbolEqualityComparer.Default.Equals(m.Symbol.ContainingType, type)).ToList();
            if (own.Select(PartOf).Where(part => part is not null).Distinct().Count() < 2) continue;
            const string Reason = "are declared in more than one part, so they have no declared order";
            return ReferenceEquals(type, _type)
                ? new Fault($"its members {Reason}", $"declare all properties and fields of '{type.Name}' in one part")
                : new Fault(
                    $"the members of its base type '{type.Name}' {Reason}",
                    $"declare them in one part, in the order of this build: {string.Join(", ", own.Select(m => m.Symbol.Name))}");
        }

        return null;

        static TypeDeclarationSyntax? PartOf(ShapeMember member) =>
            member.Symbol.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax().FirstAncestorOrSelf<TypeDeclarationSyntax>();
    }
}

using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Chooses the constructor that readers call, or says why no constructor fits.</summary>
internal sealed class ConstructorChoice(DataMembers data)
{
    private readonly INamedTypeSymbol _type = data.Type;
    private readonly bool _isBasic = data.Rules == MemberRules.Basic;

    private IEnumerable<IMethodSymbol> Candidates =>
        _type.InstanceConstructors.Where(constructor => data.View.Has(constructor) && !IsCopyConstructor(constructor));

    public (IMethodSymbol? Constructor, bool IsPrimary) Choose()
    {
        if ((!_isBasic || data.View.Shows(_type)) && Constructors.PrimaryOf(_type, data.View) is { } primary && data.IsAccessible(primary))
            return (primary, true);
        var accessible = ChooseAmong([.. Candidates.Where(data.IsAccessible)]);
        return (accessible ?? (_isBasic || FindSharedInstance() is not null ? null : ChooseAmong([.. Candidates])), false);
    }

    public Fault ExplainNone()
    {
        var wayOut = $"give '{_type.Name}' a public constructor {AdviseParameters()}";
        if (ChooseAmong([.. Candidates]) is not null && FindSharedInstance() is { } shared)
        {
            return new(
                $"its constructor is not public, and a receiver would get a copy of '{_type.Name}.{shared.Name}' instead of that object",
                "use an enum, or " + CodecAdvice.For(_type));
        }

        if (Candidates.SelectMany(static known => known.Parameters).FirstOrDefault(parameter => !Fits(parameter)) is not { } odd)
            return new("it has no public constructor, and a build does not see the others of another project", wayOut);
        if (FindComputed(odd) is { } computed)
        {
            return new(
                $"its property '{computed.Name}' is computed from private data, which may differ from the constructor's '{odd.Name}'",
                $"replace that data by 'public {TypeNames.Short(odd.Type)} {computed.Name} {{ get; }}', and assign it in the constructor");
        }

        var cause = data.Match(odd) is null ? $"matches no member of that name and of the type '{TypeNames.Short(odd.Type)}'"
            : "is passed by reference";
        return new($"its constructor's parameter '{odd.Name}' {cause}", "change the parameter, or " + wayOut);
    }

    private IMethodSymbol? ChooseAmong(List<IMethodSymbol> constructors)
    {
        var parameterless = constructors.Find(static constructor => constructor.Parameters.Length == 0);
        var longest = constructors.Where(constructor => constructor.Parameters.All(Fits))
            .OrderByDescending(static constructor => constructor.Parameters.Length).FirstOrDefault();
        if (parameterless is null) return longest;

        // If a member with a private setter is appended, the constructor stays the same, and so does the order of the others.
        var deciding = _isBasic ? data.Members.Where(data.IsVisible) : longest!.Parameters.Select(parameter => data.Match(parameter)!);
        return deciding.All(data.CanSet) ? parameterless : longest;
    }

    // A class of another project that only inherits its members is accepted if its constructor takes them.
    private string AdviseParameters()
    {
        var members = data.Members.FindAll(data.IsVisible);
        var inheritsAll = members.Count > 0 && !members.Exists(member => IsSame(member.ContainingType));
        var parameters = members.Select(static member => $"{TypeNames.Short(DataMembers.TypeOf(member))} {member.Name}");
        return inheritsAll && !data.View.IsOwn(_type) ? $"({string.Join(", ", parameters)}) as its only one" : "without parameters";
    }

    private IPropertySymbol? FindComputed(IParameterSymbol parameter) => SourceView.HierarchyOf(_type)
        .SelectMany(static part => part.GetMembers()).OfType<IPropertySymbol>()
        .Where(property => data.IsVisible(property) && !data.Members.Concat(data.Constants).Any(member => member.Name == property.Name))
        .FirstOrDefault(property => property.Name.Equals(parameter.Name, StringComparison.OrdinalIgnoreCase));

    private bool Fits(IParameterSymbol parameter) =>
        (parameter.RefKind == RefKind.None || (parameter.RefKind == RefKind.In && !_isBasic)) && data.Match(parameter) is not null;

    private bool IsCopyConstructor(IMethodSymbol constructor) =>
        _type.IsRecord && constructor.Parameters is [var only] && IsSame(only.Type);

    /// <summary>A class that hides its constructors and hands out instances is usually compared by reference.</summary>
    private ISymbol? FindSharedInstance() => _type.IsRecord
        ? null
        : _type.GetMembers().FirstOrDefault(member => member is IFieldSymbol { IsImplicitlyDeclared: false } or IPropertySymbol
            && member.IsStatic && data.View.Has(member) && IsSame(DataMembers.TypeOf(member)));

    private bool IsSame(ITypeSymbol other) => SymbolEqualityComparer.Default.Equals(other, _type);
}

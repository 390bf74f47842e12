using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Tables;

/// <summary>An attribute of a row's member that its guards or its form follow.</summary>
/// <param name="Late">Its arguments as text, if one of them has no value yet and the row's generated code can repeat them.</param>
internal sealed record MemberAttribute(AttributeData Data, LateArguments? Late = null)
{
    /// <summary>Whether it forbids patches to change the member.</summary>
    public bool IsLock => Data.ConstructorArguments is [{ Kind: TypedConstantKind.Primitive, Value: bool isOn }]
        && (isOn ? MemberAttributes.IsReadOnly(Data) : MemberAttributes.IsEditable(Data));

    /// <summary>A lock decides the layout of patches, so the generator needs its value.</summary>
    public bool IsLockOfUnknownValue =>
        (MemberAttributes.IsReadOnly(Data) || MemberAttributes.IsEditable(Data)) && LateArguments.AreIn(Data);
}

/// <summary>
/// Collects the attributes of a row's member from its property, from the properties that it overrides, and from parameters.
/// </summary>
internal static class MemberAttributes
{
    /// <summary>Each attribute once. The member's own comes before one that it inherits, as it does for <c>Validator</c>.</summary>
    public static List<MemberAttribute> Of(INamedTypeSymbol row, ShapeMember member)
    {
        var own = Direct(member).ToList();
        var inherited = row.WithBases().SelectMany(type => type.GetMembers(member.Symbol.Name)
            .Concat(ParametersOf(type, member)).SelectMany(static symbol => symbol.GetAttributes()).Select(data => (type, data)));
        var all = WithoutOverruled(own);
        foreach (var (type, data) in inherited.Where(static found => IsFollowed(found.data)))
        {
            var isKnown = own.Exists(known => known.Data == data) || all.Exists(known => Excludes(known.Data, data));
            if (!isKnown) all.Add((type, data));
        }

        return all.ConvertAll(found =>
            new MemberAttribute(found.Data, LateArguments.AreIn(found.Data) ? LateArguments.Of(found.Data, found.Owner, row) : null));
    }

    /// <summary>The attributes that Scuttlegen 0.4.0 followed. Released logs were judged by them.</summary>
    public static List<MemberAttribute> Former(ShapeMember member) =>
        WithoutOverruled([.. Direct(member).Where(static found => found.Data.AttributeConstructor is not null)])
            .ConvertAll(static found => new MemberAttribute(found.Data));

    /// <summary>The attributes of a parameter that the property has too, each with that of the property.</summary>
    public static IEnumerable<(AttributeData Overruled, AttributeData By)> Overruled(ShapeMember member)
    {
        var own = Direct(member).ToList();
        return from found in own
               from kept in WithoutOverruled(own)
               where kept.Data != found.Data && Excludes(kept.Data, found.Data)
               select (found.Data, kept.Data);
    }

    public static bool IsReadOnly(AttributeData data) => data.AttributeClass.Is("System.ComponentModel", "ReadOnlyAttribute");

    public static bool IsEditable(AttributeData data) => data.AttributeClass.Is(RowShape.Annotations, "EditableAttribute");

    /// <summary>The attributes of a member, after those of the parameters that pass it on to a base record.</summary>
    private static IEnumerable<(INamedTypeSymbol Owner, AttributeData Data)> Direct(ShapeMember member) =>
        BaseTypes.WithBases(member.Parameter?.ContainingType)
            .TakeWhile(type => !SymbolEqualityComparer.Default.Equals(type, member.Symbol.ContainingType))
            .SelectMany(type => ParametersOf(type, member).SelectMany(static symbol => symbol.GetAttributes()).Select(data => (type, data)))
            .Concat(Attributes.OfMember(member.Symbol).Select(data => (type: member.Symbol.ContainingType, data)))
            .Where(static found => IsFollowed(found.data));

    private static IEnumerable<ISymbol> ParametersOf(INamedTypeSymbol type, ShapeMember member) => type.InstanceConstructors
        .SelectMany(static constructor => constructor.Parameters).Where(parameter => parameter.Name == member.Symbol.Name);

    private static bool IsFollowed(AttributeData data) => data.AttributeClass is { } type
        && (ValidationRules.IsValidation(type) || type.Is(RowShape.Annotations, type.MetadataName)
            || type.Is("System.ComponentModel", "DisplayNameAttribute") || IsReadOnly(data));

    private static List<(INamedTypeSymbol Owner, AttributeData Data)> WithoutOverruled(
        List<(INamedTypeSymbol Owner, AttributeData Data)> all) =>
        [.. all.Where((found, index) => !all.Skip(index + 1).Any(later => Excludes(later.Data, found.Data)))];

    /// <summary>Whether one property cannot have both.</summary>
    private static bool Excludes(AttributeData one, AttributeData other) =>
        SymbolEqualityComparer.Default.Equals(one.AttributeClass, other.AttributeClass)
        && AttributeCode.UsageOf(one.AttributeClass!).Named("AllowMultiple") is not true;
}

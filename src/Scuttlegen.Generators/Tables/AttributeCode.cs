using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Tables;

/// <summary>Prints the attributes of a row's member again, for the property of its form.</summary>
internal static class AttributeCode
{
    public static IEnumerable<string> ForForm(ShapeMember member) =>
        from attribute in RowShape.AttributesOf(member)
        let type = attribute.AttributeClass
        where attribute.AttributeConstructor is not null
        where ValidationRules.IsValidation(type)
            || type.Is(RowShape.Annotations, type!.MetadataName)
            || type.Is("System.ComponentModel", "DisplayNameAttribute")
        select $"[{TypeNames.InCode(type!)}({string.Join(", ", ArgumentsOf(attribute, member.Type))})]";

    public static string Of(TypedConstant constant) => constant switch
    {
        { IsNull: true } or { Type: null } => "null",
        { Kind: TypedConstantKind.Array } => $"new {TypeNames.InCode(constant.Type)} {{ {string.Join(", ", constant.Values.Select(Of))} }}",
        { Value: ITypeSymbol type } => $"typeof({TypeNames.InSignature(type)})",
        { Kind: TypedConstantKind.Primitive, Value: string or bool or int or double } => Defaults.Literal(constant.Value)!,
        _ => $"({TypeNames.InCode(constant.Type)})({Defaults.Literal(constant.Value)})",
    };

    private static IEnumerable<string> ArgumentsOf(AttributeData attribute, ITypeSymbol member)
    {
        var positional = attribute.ConstructorArguments.Select(Of);
        var named = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var argument in attribute.NamedArguments) named[argument.Key] = Of(argument.Value);

        // The form must agree with the guard. By itself, [Range(0, 9)] rounds -0.4 to 0, and reads bounds in the user's culture.
        if (attribute.AttributeClass.Is(RowShape.Annotations, "RangeAttribute"))
        {
            if (attribute.ConstructorArguments.Length == 3) named["ParseLimitsInInvariantCulture"] = "true";
            else if (member.SpecialType != SpecialType.System_Int32) positional = positional.Select(static bound => $"(double){bound}");
        }

        return positional.Concat(named.Select(static argument => $"{TypeNames.Escape(argument.Key)} = {argument.Value}"));
    }
}

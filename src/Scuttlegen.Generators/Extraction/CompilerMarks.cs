using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// <c>[Obsolete("…", error: true)]</c> of a type or member. Generated members that name it repeat this: only what is obsolete
/// itself may use what is.
/// </summary>
internal static class CompilerMarks
{
    public static EquatableArray<string> Of(ISymbol symbol)
    {
        for (var part = symbol; part is not null; part = part.ContainingType)
        {
            var attribute = part.GetAttributes().FirstOrDefault(a =>
                a.AttributeClass.Is("System", "ObsoleteAttribute") && a.ConstructorArguments.Any(argument => argument.Value is true));
            if (attribute is null) continue;
            var message = attribute.ConstructorArguments[0].Value is string text ? TableEmitter.Literal(text) : "null";
            return new[] { $"[global::System.Obsolete({message}, error: true)]" }.ToEquatableArray();
        }

        return EquatableArray<string>.Empty;
    }

    /// <summary>
    /// Whether a type or a base type is obsolete, is nested in an obsolete type, or has an obsolete member. A mere warning counts too.
    /// The members' types are not checked, because only an obsolete declaration can name a type whose use is an error.
    /// </summary>
    public static bool HasObsoletePart(INamedTypeSymbol type) =>
        IsObsolete(type)
        || type.GetMembers().Any(IsObsolete)
        || (type.BaseType is { SpecialType: SpecialType.None } parent && HasObsoletePart(parent));

    private static bool IsObsolete(ISymbol symbol) =>
        symbol.GetAttributes().Any(static attribute => attribute.AttributeClass.Is("System", "ObsoleteAttribute"))
        || (symbol is INamedTypeSymbol { ContainingType: { } outer } && IsObsolete(outer));
}

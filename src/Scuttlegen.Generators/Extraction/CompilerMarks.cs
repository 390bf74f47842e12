using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// <c>[Obsolete("…", error: true)]</c> of a type. Generated members whose signatures name the type repeat it: only what is obsolete
/// itself may use what is.
/// </summary>
internal static class CompilerMarks
{
    public static EquatableArray<string> Of(INamedTypeSymbol type)
    {
        for (var part = type; part is not null; part = part.ContainingType)
        {
            if (Find(part) is not { } attribute) continue;
            var message = attribute.ConstructorArguments[0].Value is string text ? TableEmitter.Literal(text) : "null";
            return new[] { $"[global::System.Obsolete({message}, error: true)]" }.ToEquatableArray();
        }

        return EquatableArray<string>.Empty;
    }

    /// <summary>
    /// Whether a type, a base type or one of their members has the mark. The members' types need no look, because only a marked member can
    /// have a marked type.
    /// </summary>
    public static bool OccurIn(INamedTypeSymbol type) =>
        Of(type).Count > 0
        || type.GetMembers().Any(static member => Find(member) is not null)
        || (type.BaseType is { SpecialType: SpecialType.None } parent && OccurIn(parent));

    private static AttributeData? Find(ISymbol symbol) => symbol.GetAttributes().FirstOrDefault(static attribute =>
        attribute.AttributeClass.Is("System", "ObsoleteAttribute")
        && attribute.ConstructorArguments.Any(static argument => argument.Value is true));
}

using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>Members of other assemblies that only hold values. Metadata shows this, even in a reference assembly.</summary>
internal static class PlainData
{
    public static bool Includes(ISymbol member) => member switch
    {
        IFieldSymbol field => field is { IsStatic: false } or { IsReadOnly: true, Type.SpecialType: SpecialType.System_String },
        IPropertySymbol property => IsAutomatic(property),
        IMethodSymbol { MethodKind: MethodKind.Constructor } => OnlyHoldsValues(member.ContainingType),
        _ => false,
    };

    public static bool IsAutomatic(IPropertySymbol property) => !property.IsStatic && AutoProperties.HasGeneratedAccessors(property);

    private static bool OnlyHoldsValues(INamedTypeSymbol type)
    {
        var methods = Subtypes.Bases(type)
            .Where(static one => one.SpecialType == SpecialType.None)
            .SelectMany(static one => one.GetMembers().OfType<IMethodSymbol>())
            .Where(static method => method is { IsStatic: false, Name: not (".ctor" or nameof(ToString)) })
            .ToList();
        return methods.Count > 0 && methods.TrueForAll(AutoProperties.IsCompilerGenerated);
    }
}

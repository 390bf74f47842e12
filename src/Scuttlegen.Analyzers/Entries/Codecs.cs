using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Entries;

/// <summary>Recognizes codecs that users write. The runtime calls them through interfaces, perhaps for another project's store.</summary>
internal static class Codecs
{
    public static EntryKind? KindOf(IMethodSymbol method)
    {
        if (method is { IsOverride: true, Name: "ConvertFrom" or "ConvertTo" })
            return IsDeclaredConverter(method.ContainingType) ? EntryKind.Converter : null;

        // A bound for the size decides no value.
        var name = method.ExplicitInterfaceImplementations is [var slot] ? slot.Name : method.Name;
        var isCodec = name is "Read" or "Write"
            && method.Parameters is [{ RefKind: RefKind.Ref, Type: { Name: "CborReader" or "CborWriter" } wire }, ..]
            && wire.ContainingNamespace.FullName() == "Scuttlegen.Wire";
        return isCodec ? EntryKind.Codec : null;
    }

    private static bool IsDeclaredConverter(INamedTypeSymbol converter) => converter.ContainingAssembly.GetAttributes()
        .Where(static data => data.Is(Attributes.Codec))
        .SelectMany(static data =>
            data.AttributeClass!.TypeArguments is [var value, { Name: "TypeConverterCodec" }] ? value.GetAttributes() : [])
        .Any(data => data.AttributeClass?.Name == "TypeConverterAttribute"
            && data.ConstructorArguments is [{ Kind: TypedConstantKind.Type, Value: ITypeSymbol named }]
            && Subtypes.Bases(named).Any(type => SymbolEqualityComparer.Default.Equals(type.OriginalDefinition, converter)));
}

using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Entries;

/// <summary>The libraries whose conventions the analyzers know. Each goes by its outermost namespace.</summary>
internal static class ForeignLibraries
{
    public const string Fluxor = "Fluxor";
    public const string Marten = "Marten";
    public const string Orleans = "Orleans";

    /// <summary>The outermost namespace. Marten keeps a part of its types in <c>JasperFx</c>, and Wolverine loads its aggregates.</summary>
    public static string LibraryOf(ISymbol symbol) => symbol.OutermostNamespace() switch
    {
        "JasperFx" or "Wolverine" => Marten,
        var other => other,
    };

    /// <summary>Whether the member belongs to the interface of a grain, so that a call sends a message.</summary>
    public static bool IsCallOfGrain(ISymbol member) => member.ContainingType is { TypeKind: TypeKind.Interface } contract
        && contract.AllInterfaces.Any(static parent => parent.Name == "IAddressable" && LibraryOf(parent) == Orleans);
}

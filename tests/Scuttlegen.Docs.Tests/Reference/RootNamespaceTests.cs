using System.ComponentModel;
using Microsoft.CodeAnalysis;
using Xunit;

namespace Scuttlegen.Docs.Tests.Reference;

/// <summary>What an editor offers after <c>using Scuttlegen;</c>, with all packages installed.</summary>
public sealed class RootNamespaceTests
{
    private static IEnumerable<INamedTypeSymbol> RootTypes =>
        PackageSource.PublicTypes.Where(static type => type.ContainingNamespace.ToDisplayString() == "Scuttlegen");

    [Fact]
    public void Editors_offer_only_those_types_of_ports_that_applications_name()
    {
        var offered = RootTypes
            .Where(static type => type.Locations[0].SourceTree!.FilePath.Contains("/Ports/", StringComparison.Ordinal) && !IsHidden(type))
            .Select(static type => type.Name);
        Assert.Equal(
            ["ArchiveProblem", "InMemoryFeedStorage", "InMemoryNetwork", "InMemoryTransport", "TransportUnavailableException"], offered);
    }

    private static bool IsHidden(INamedTypeSymbol type) => type.GetAttributes().Any(static attribute => attribute is
    {
        AttributeClass.Name: nameof(EditorBrowsableAttribute),
        ConstructorArguments: [{ Value: (int)EditorBrowsableState.Never }],
    });
}

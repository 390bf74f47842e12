using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace Scuttlegen.Rooms.Tests;

public sealed class SeamTests
{
    [Fact]
    public void Of_the_internal_types_of_the_runtime_a_host_uses_only_those_for_hosting()
    {
        using var assembly = new PEReader(File.OpenRead(typeof(RoomAccess).Assembly.Location));
        var metadata = assembly.GetMetadataReader();
        var others =
            from reference in metadata.TypeReferences.Select(metadata.GetTypeReference)
            let name = $"{metadata.GetString(reference.Namespace)}.{metadata.GetString(reference.Name)}"
            let type = typeof(StoreOptions).Assembly.GetType(name)
            where type is { IsPublic: false, Namespace: not "Scuttlegen.Hosting" }
            select type.Name;
        Assert.Equal(["Backoff"], others);
    }
}

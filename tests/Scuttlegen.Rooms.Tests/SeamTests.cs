using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace Scuttlegen.Rooms.Tests;

public sealed class SeamTests
{
    [Theory]
    [InlineData(typeof(RoomAccess), "AttachmentPieces Backoff CleanContext GossipFrame GossipFrameUse PrivateFiles")]
    [InlineData(typeof(AspNetCore.RefusalResult), "CleanContext")]
    [InlineData(typeof(DatabaseExtensions), "")]
    [InlineData(typeof(OrleansExtensions), "")]
    public void Of_the_internal_types_of_the_runtime_a_host_uses_only_those_for_hosting(Type ofPackage, string exceptions)
    {
        using var assembly = new PEReader(File.OpenRead(ofPackage.Assembly.Location));
        var metadata = assembly.GetMetadataReader();
        var others =
            from reference in metadata.TypeReferences.Select(metadata.GetTypeReference)
            let name = $"{metadata.GetString(reference.Namespace)}.{metadata.GetString(reference.Name)}"
            let type = typeof(StoreOptions).Assembly.GetType(name)
            where type is { IsPublic: false, Namespace: not "Scuttlegen.Hosting" }
            orderby type.Name
            select type.Name;
        Assert.Equal(exceptions, string.Join(' ', others));
    }
}

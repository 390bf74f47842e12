using System.Buffers.Binary;

namespace Scuttlegen.Rooms;

/// <summary>
/// The token of a mark is a UUID of version 8: eight mostly random bytes, the room's identity, and its history. Releases up to 0.9.0 wrote
/// version 4, which says nothing of the room.
/// </summary>
internal static class MarkToken
{
    private const int Version = 8, VersionByte = 7, IdentityAt = 8, HistoryAt = 12;

    public static Guid Create(ProjectionPoint point)
    {
        var bytes = Guid.NewGuid().ToByteArray();
        bytes[VersionByte] = Version << 4;
        BinaryPrimitives.WriteUInt32BigEndian(bytes.AsSpan(IdentityAt), point.Identity);
        BinaryPrimitives.WriteUInt32BigEndian(bytes.AsSpan(HistoryAt), point.History);
        return new Guid(bytes);
    }

    public static (uint Identity, uint History)? Read(Guid token)
    {
        if (token.Version != Version) return null;
        ReadOnlySpan<byte> bytes = token.ToByteArray();
        return (BinaryPrimitives.ReadUInt32BigEndian(bytes[IdentityAt..]), BinaryPrimitives.ReadUInt32BigEndian(bytes[HistoryAt..]));
    }
}

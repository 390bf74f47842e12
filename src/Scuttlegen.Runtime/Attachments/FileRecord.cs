using Scuttlegen.Wire;

namespace Scuttlegen.Attachments;

/// <summary>What a device knows of a file that it keeps: the CBOR array <c>[reference or null, last use, is pinned, upload]</c>.</summary>
/// <param name="File">The reference; <see langword="null"/> while the file is being added.</param>
/// <param name="UsedAt">When the file was last added or read, in milliseconds since 1970.</param>
/// <param name="IsPinned">Whether the application wants it offline.</param>
/// <param name="Upload">Whether this device may have the only copy.</param>
internal sealed record FileRecord(Attachment? File, long UsedAt, bool IsPinned, UploadState Upload)
{
    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static FileRecord Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadMessageHeader(4);
        Attachment? file = reader.TryReadNull() ? null : Attachment.Read(ref reader);
        return new FileRecord(file, reader.ReadInt64(), reader.ReadBoolean(), (UploadState)reader.ReadInt32());
    }

    public byte[] ToBytes()
    {
        var writer = new CborWriter(new byte[Attachment.GetMaxSize(default) + FieldSize.UInt64 + FieldSize.UInt32 + (2 * FieldSize.Small)]);
        writer.WriteArrayHeader(4);
        if (File is { } file) Attachment.Write(ref writer, file);
        else writer.WriteNull();
        writer.WriteInt64(UsedAt);
        writer.WriteBoolean(IsPinned);
        writer.WriteInt32((int)Upload);
        return writer.Written.ToArray();
    }
}

/// <summary>How far the upload of a file is. Only with <see cref="None"/> may it be evicted. The numbers are stored.</summary>
[Flags]
internal enum UploadState
{
    /// <summary>The file is only a cached copy.</summary>
    None = 0,

    /// <summary>The file was added here, or an update of this device names it.</summary>
    Owed = 1,

    /// <summary>The host has reported it complete.</summary>
    Sent = 2,

    /// <summary>An update of this device names it. The host is asked again after the verdict.</summary>
    Named = 4,
}

using Scuttlegen.Wire;

namespace Scuttlegen.Attachments;

/// <summary>The metadata of a cached file, stored as a CBOR array of these members.</summary>
/// <param name="File">The reference; <see langword="null"/> while the file is being added.</param>
/// <param name="UsedAt">When the file was last added or read, in milliseconds since 1970.</param>
/// <param name="IsPinned">Whether the application wants it offline.</param>
/// <param name="Upload">Whether this device may have the only copy.</param>
/// <param name="UploadNumber">Orders the files by when this device has last sent pieces of them; 0 if it never has.</param>
internal sealed record FileRecord(Attachment? File, long UsedAt, bool IsPinned, UploadState Upload, long UploadNumber = 0)
{
    /// <summary>Whether the file is owed, and the host has not reported it complete.</summary>
    public bool IsUnsent => Upload != UploadState.None && !Upload.HasFlag(UploadState.Sent);

    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static FileRecord Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadMessageHeader(5);
        Attachment? file = reader.TryReadNull() ? null : Attachment.Read(ref reader);
        return new FileRecord(file, reader.ReadInt64(), reader.ReadBoolean(), (UploadState)reader.ReadInt32(), reader.ReadInt64());
    }

    public byte[] ToBytes()
    {
        const int OtherBytes = (2 * FieldSize.UInt64) + FieldSize.UInt32 + (2 * FieldSize.Small);
        var writer = new CborWriter(new byte[Attachment.GetMaxSize(default) + OtherBytes]);
        writer.WriteArrayHeader(5);
        if (File is { } file) Attachment.Write(ref writer, file);
        else writer.WriteNull();
        writer.WriteInt64(UsedAt);
        writer.WriteBoolean(IsPinned);
        writer.WriteInt32((int)Upload);
        writer.WriteInt64(UploadNumber);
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

namespace Scuttlegen.Wire;

/// <summary>
/// The batch-header extension <c>version</c>. It says which version of the application wrote the updates of a batch
/// (<see cref="GossipStoreAttribute.Version"/>). A batch without it was written by version 1.
/// </summary>
/// <remarks>
/// <para>
/// The extension's value is the version as 1 to 4 bytes, big-endian, without leading zeros. It is at least 2.
/// </para>
/// <para>
/// The number of this extension is 2. Because it is even, peers that do not know the extension keep it and ignore it.
/// </para>
/// <para>
/// An invalid value counts as version 1, and is no reason to refuse the batch. Peers that ignore the extension accept such a batch, so all
/// other peers must accept it too.
/// </para>
/// </remarks>
internal static class WriterVersion
{
    /// <summary>The number of the extension in the header.</summary>
    public const ulong ExtensionNumber = 2;

    /// <summary>The version of batches without the extension.</summary>
    public const int Default = 1;

    /// <summary>The largest size of the whole extension, in bytes: its number, the head of its byte string, and its value.</summary>
    public const int MaxExtensionBytes = FieldSize.Small + FieldSize.Small + sizeof(int);

    /// <summary>Reads the extension's value.</summary>
    public static int Read(ReadOnlySpan<byte> value)
    {
        if (value.Length is 0 or > sizeof(int) || value[0] == 0) return Default;
        var version = 0U;
        foreach (var part in value) version = (version << 8) | part;
        return version <= int.MaxValue ? (int)version : Default;
    }

    /// <summary>Writes the extension's number and value. Only versions from 2 on are written.</summary>
    public static void Write(ref CborWriter writer, int version)
    {
        Span<byte> value = stackalloc byte[sizeof(int)];
        System.Buffers.Binary.BinaryPrimitives.WriteInt32BigEndian(value, version);
        writer.WriteUInt64(ExtensionNumber);
        writer.WriteBytes(value.TrimStart((byte)0));
    }
}

using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Scuttlegen.Wire;

/// <summary>
/// The batch-header extension <c>seen</c>, which only stores with an authority write. It names the pending updates of other sources that
/// the author had seen, so that the authority decides these first.
/// </summary>
/// <remarks>
/// The value is the CBOR array <c>[first 8 bytes of SHA-256(source), sequence, …]</c>. The number of the extension is even, so peers that
/// do not know it accept the batch. Therefore an invalid value names nothing, and is no reason to refuse the batch.
/// </remarks>
internal static class SeenUpdates
{
    public const ulong ExtensionNumber = 4;

    public const int MaxSources = 16;

    /// <summary>The largest size of the whole extension, in bytes: its number, the head of its byte string, and its value.</summary>
    public const int MaxExtensionBytes = FieldSize.Small + FieldSize.StringHead + FieldSize.UInt8 + (MaxSources * 2 * FieldSize.UInt64);

    /// <summary>The short name of a source in the extension.</summary>
    public static ulong HashOf(Source source)
    {
        Span<byte> bytes = stackalloc byte[Source.Size];
        source.CopyTo(bytes);
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(bytes, hash);
        return BinaryPrimitives.ReadUInt64BigEndian(hash);
    }

    public static byte[] Write(IReadOnlyCollection<(ulong Source, ulong Sequence)> seen)
    {
        var writer = new CborWriter(stackalloc byte[MaxExtensionBytes]);
        writer.WriteArrayHeader(2 * seen.Count);
        foreach (var (source, sequence) in seen)
        {
            writer.WriteHash64(source);
            writer.WriteUInt64(sequence);
        }

        return writer.Written.ToArray();
    }

    public static (ulong Source, ulong Sequence)[] Read(byte[]? value)
    {
        if (value is null) return [];
        try
        {
            var reader = new CborReader(value);
            var items = reader.ReadArrayHeader();
            if (items % 2 != 0 || items > 2 * MaxSources) return [];
            var seen = new (ulong, ulong)[items / 2];
            for (var i = 0; i < seen.Length; i++) seen[i] = (reader.ReadHash64(), reader.ReadUInt64());
            return reader.IsAtEnd ? seen : [];
        }
        catch (WireFormatException)
        {
            return [];
        }
    }
}

using System.Buffers.Binary;
using Scuttlegen.Wire;

namespace Scuttlegen.Storage;

/// <summary>
/// The batches of one append as bytes. Each begins with its source, the chain hash before it and the lengths of its header, body and
/// signature; these three follow.
/// </summary>
internal static class BatchRecord
{
    private const int HeadSize = Source.Size + sizeof(ulong) + (3 * sizeof(int));

    public static byte[] Write(IReadOnlyList<StoredBatch> batches)
    {
        var bytes = new byte[batches.Sum(static batch => HeadSize + batch.Header.Length + batch.Body.Length + batch.Signature.Length)];
        var rest = bytes.AsSpan();
        foreach (var batch in batches)
        {
            batch.Source.CopyTo(rest);
            rest = rest[Source.Size..];
            BinaryPrimitives.WriteUInt64LittleEndian(rest, batch.ChainBefore);
            BinaryPrimitives.WriteInt32LittleEndian(rest[8..], batch.Header.Length);
            BinaryPrimitives.WriteInt32LittleEndian(rest[12..], batch.Body.Length);
            BinaryPrimitives.WriteInt32LittleEndian(rest[16..], batch.Signature.Length);
            rest = rest[20..];
            batch.Header.Span.CopyTo(rest);
            rest = rest[batch.Header.Length..];
            batch.Body.Span.CopyTo(rest);
            rest = rest[batch.Body.Length..];
            batch.Signature.Span.CopyTo(rest);
            rest = rest[batch.Signature.Length..];
        }

        return bytes;
    }

    /// <exception cref="InvalidDataException">The bytes are not such a record.</exception>
    public static IEnumerable<StoredBatch> Read(ReadOnlyMemory<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            if (bytes.Length < HeadSize) throw new InvalidDataException("A record of the log ends too early.");
            var source = new Source(bytes.Span[..Source.Size]);
            var chainBefore = BinaryPrimitives.ReadUInt64LittleEndian(bytes.Span[Source.Size..]);
            var lengths = bytes[(Source.Size + sizeof(ulong))..];
            bytes = bytes[HeadSize..];
            yield return new StoredBatch(source, chainBefore, Take(lengths), Take(lengths[4..]), Take(lengths[8..]));
        }

        ReadOnlyMemory<byte> Take(ReadOnlyMemory<byte> lengthAt)
        {
            var length = BinaryPrimitives.ReadInt32LittleEndian(lengthAt.Span);
            if (length < 0 || length > bytes.Length) throw new InvalidDataException("A record of the log ends too early.");
            var part = bytes[..length];
            bytes = bytes[length..];
            return part;
        }
    }

    /// <summary>
    /// Returns the sequences of a batch's first and last updates, from the beginning of its header: <c>[first, count, …]</c>.
    /// </summary>
    public static (ulong First, ulong Last) RangeOf(in StoredBatch batch)
    {
        var reader = new CborReader(batch.Header.Span);
        reader.ReadArrayHeader();
        var first = reader.ReadUInt64();
        return (first, first + reader.ReadUInt64() - 1);
    }
}

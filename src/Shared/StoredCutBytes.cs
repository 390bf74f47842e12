using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.Storage;

/// <summary>A cut as bytes: the CBOR array <c>[record, snapshot, [[source, sequence, time, chain hash, has branches]…]]</c>.</summary>
internal static class StoredCutBytes
{
    private const int PartFields = 5;

    // The longest form of a number, and of the head of an array or byte string.
    private const int Number = 9;

    public static byte[] Write(StoredCut cut)
    {
        var parts = cut.Covered.Sum(static part => (PartFields * Number) + Source.Size + part.ChainHash.Length);
        var writer = new CborWriter(new byte[(4 * Number) + cut.Record.Length + cut.Snapshot.Length + parts]);
        writer.WriteArrayHeader(3);
        writer.WriteBytes(cut.Record.Span);
        writer.WriteBytes(cut.Snapshot.Span);
        writer.WriteArrayHeader(cut.Covered.Length);
        foreach (var part in cut.Covered)
        {
            writer.WriteArrayHeader(PartFields);
            writer.WriteSource(part.Source);
            writer.WriteUInt64(part.Sequence);
            writer.WriteUInt64(part.Time);
            writer.WriteBytes(part.ChainHash.Span);
            writer.WriteBoolean(part.HasBranches);
        }

        return writer.Written.ToArray();
    }

    /// <exception cref="WireFormatException">The bytes are not a cut.</exception>
    public static StoredCut Read(ReadOnlyMemory<byte> bytes)
    {
        var reader = new CborReader(bytes.Span);
        reader.ReadArrayHeader(3);
        var record = reader.ReadBytes().ToArray();
        var length = reader.ReadBytes().Length;
        var snapshot = bytes.Slice(reader.Position - length, length);
        var covered = new CoveredPart[reader.ReadArrayHeader()];
        foreach (ref var part in covered.AsSpan())
        {
            reader.ReadArrayHeader(PartFields);
            part = new CoveredPart(
                reader.ReadSource(), reader.ReadUInt64(), reader.ReadUInt64(), reader.ReadBytes().ToArray(), reader.ReadBoolean());
        }

        reader.EnsureEnd();
        return new StoredCut(record, snapshot, [.. covered]);
    }
}

using Scuttlegen.Wire;

namespace Scuttlegen.Testing;

/// <summary>Makes the data that storages are given, and describes data so that it can be compared and shown.</summary>
internal static class StorageSamples
{
    public static Source NewSource() => Source.NewIncarnation(PeerId.NewRandom());

    /// <summary>Bytes of all values, so that a storage which takes them for text changes them.</summary>
    public static byte[] Bytes(int length, int seed)
    {
        var bytes = new byte[length];
        for (var i = 0; i < length; i++) bytes[i] = (byte)(seed + i + (i >> 8) + (i >> 16));
        return bytes;
    }

    /// <summary>A batch with a valid header. A storage does not look into the other fields.</summary>
    public static StoredBatch Batch(Source source, ulong first, uint count = 1, int bodyBytes = 20, int signatureBytes = 64)
    {
        var header = new CborWriter(new byte[64]);
        header.WriteArrayHeader(7);
        foreach (var number in (ReadOnlySpan<ulong>)[first, count, first, count - 1, 0]) header.WriteUInt64(number);
        header.WriteArrayHeader(1);
        header.WriteString("Sample");
        header.WriteMapHeader(0);
        var seed = (int)(first % 251);
        return new(source, ulong.MaxValue - first, header.Written.ToArray(), Bytes(bodyBytes, seed), Bytes(signatureBytes, seed));
    }

    public static CoveredPart Part(Source source, ulong sequence, bool hasBranches = false) =>
        new(source, sequence, Time: ulong.MaxValue - sequence, Bytes(32, (int)sequence), hasBranches);

    public static StoredCut Cut(int snapshotBytes, params CoveredPart[] covered) =>
        new(Bytes(100, snapshotBytes), Bytes(snapshotBytes, 1), [.. covered]);

    public static string Describe(byte[]? bytes) => bytes is null ? "null" : Describe(bytes.AsMemory());

    public static string Describe(ReadOnlyMemory<byte> bytes)
    {
        var hash = new HashCode();
        hash.AddBytes(bytes.Span);
        return bytes.IsEmpty ? "0 bytes" : $"{bytes.Length} bytes with hash {hash.ToHashCode():x8}";
    }

    public static string Describe(StoredProof proof) => $"{proof.Source}: {Describe(proof.Record)}";

    public static string Describe(StoredBatch batch) =>
        $"{batch.Source}, chain {batch.ChainBefore:x16}, header {Convert.ToHexStringLower(batch.Header.Span)}, "
        + $"body of {Describe(batch.Body)}, signature of {Describe(batch.Signature)}";

    public static IEnumerable<string> Describe(StoredCut? cut) => cut is null
        ? ["null"]
        : [
            $"record of {Describe(cut.Record)}",
            $"snapshot of {Describe(cut.Snapshot)}",
            .. cut.Covered
                .Select(static part => $"{part.Source} to {part.Sequence} at {part.Time}, {Describe(part.ChainHash)}, {part.HasBranches}")
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Describes batches feed by feed, because a storage may interleave the feeds as it likes.</summary>
    public static IEnumerable<string> DescribeFeeds(IEnumerable<StoredBatch> batches) =>
        batches.GroupBy(static batch => batch.Source)
            .OrderBy(static feed => feed.Key.ToString(), StringComparer.Ordinal)
            .SelectMany(static feed => feed.Select(Describe));
}

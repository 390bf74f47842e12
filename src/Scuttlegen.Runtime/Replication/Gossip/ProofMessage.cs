namespace Scuttlegen.Wire;

/// <summary>
/// A message with fork proofs. It is the CBOR array <c>[[proof, …]]</c>, where each proof is the byte string that <see cref="ForkProof"/>
/// describes. The reply to a pull encodes its list of proofs in the same way.
/// </summary>
internal static class ProofMessage
{
    /// <summary>The most bytes that the list adds to each proof.</summary>
    public const int MaxItemHeadBytes = FieldSize.UInt32;

    private const int Fields = 1;

    public static byte[][] Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(Fields);
        var proofs = ReadList(ref reader);
        reader.SkipValues(unknownFields);
        return proofs;
    }

    public static byte[] ToFrame(StoreId store, Source sender, ForkProof proof)
    {
        // The heads of the two arrays fit into 16 bytes.
        var writer = new CborWriter(new byte[Frame.MaxHeadBytes + 16 + MaxItemHeadBytes + proof.Bytes.Length]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Proof);
        writer.WriteArrayHeader(Fields);
        WriteList(ref writer, [proof]);
        return writer.Written.ToArray();
    }

    public static byte[][] ReadList(ref CborReader reader)
    {
        var proofs = new byte[reader.ReadArrayHeader()][];
        for (var i = 0; i < proofs.Length; i++) proofs[i] = reader.ReadBytes().ToArray();
        return proofs;
    }

    public static void WriteList(ref CborWriter writer, IReadOnlyCollection<ForkProof> proofs)
    {
        writer.WriteArrayHeader(proofs.Count);
        foreach (var proof in proofs) writer.WriteBytes(proof.Bytes.Span);
    }
}

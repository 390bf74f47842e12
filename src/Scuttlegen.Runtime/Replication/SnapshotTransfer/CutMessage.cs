using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// A message that names a cut whose snapshot the sender holds. It is the CBOR array <c>[chain]</c>: the cut with the proof that its signer
/// was entitled to make it (<see cref="CutChain"/>). If the sender has a patch for the receiver, its root and length follow.
/// </summary>
/// <remarks>
/// The number of this message's type is odd, because a peer reports an unknown type only if its number is odd. So users of older versions,
/// which do not know cuts, learn that they have to upgrade.
/// </remarks>
internal static class CutMessage
{
    private const int Fields = 1, PatchFields = 2;

    public static CutChain Read(ref CborReader reader) => ReadWithPatch(ref reader).Chain;

    public static (CutChain Chain, PatchOffer? Patch) ReadWithPatch(ref CborReader reader)
    {
        var optionalFields = reader.ReadMessageHeader(Fields);
        var chain = CutChain.Read(ref reader);
        var patch = optionalFields < PatchFields ? null : new PatchOffer(reader.ReadHash(), SnapshotChunks.ReadLength(ref reader));
        reader.SkipValues(patch is null ? optionalFields : optionalFields - PatchFields);
        return (chain, patch);
    }

    public static byte[] ToFrame(StoreId store, Source sender, CutChain chain, PatchOffer? patch = null)
    {
        var writer = new CborWriter(new byte[Frame.MaxHeadBytes + FieldSize.Small + chain.MaxSize + FieldSize.Hash + FieldSize.UInt32]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Cut);
        writer.WriteArrayHeader(patch is null ? Fields : Fields + PatchFields);
        chain.Write(ref writer);
        if (patch is not null)
        {
            writer.WriteHash(patch.Root);
            writer.WriteUInt32((uint)patch.Length);
        }
        return writer.Written.ToArray();
    }
}

/// <summary>Names a <see cref="SnapshotPatch"/>, which travels in chunks like a snapshot.</summary>
internal sealed record PatchOffer(ChainHash Root, int Length);

/// <summary>
/// A message that asks for consecutive chunks of a snapshot. It is the CBOR array <c>[root, first chunk, budget, token or null]</c>. The
/// root is the hash that identifies the snapshot. The answer has at least one chunk, and more only if they all fit into the budget, in
/// bytes. The token is the one that the receiver gave to the sender (<see cref="GreetingMessage"/>), if it gave one.
/// </summary>
internal readonly record struct ChunkRequest(ChainHash Root, uint First, uint Budget, ulong? Token)
{
    private const int Fields = 4;

    public static ChunkRequest Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(Fields);
        var request = new ChunkRequest(reader.ReadHash(), reader.ReadUInt32(), reader.ReadUInt32(), reader.ReadToken());
        reader.SkipValues(unknownFields);
        return request;
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        var writer = new CborWriter(new byte[
            Frame.MaxHeadBytes + FieldSize.Small + FieldSize.Hash + FieldSize.UInt32 + FieldSize.UInt32 + FieldSize.UInt64]);
        Frame.WriteHead(ref writer, store, sender, MessageType.ChunkRequest);
        writer.WriteArrayHeader(Fields);
        writer.WriteHash(Root);
        writer.WriteUInt32(First);
        writer.WriteUInt32(Budget);
        writer.WriteToken(Token);
        return writer.Written.ToArray();
    }
}

/// <summary>
/// The answer to a <see cref="ChunkRequest"/>: consecutive chunks of a snapshot (<see cref="SnapshotChunks"/>). It is the CBOR array
/// <c>[root, first chunk, [hash of the next chunk or null, bytes, …]]</c>, with one such pair of hash and bytes for each chunk. The hash is
/// null for the last chunk of the snapshot.
/// </summary>
internal sealed record ChunksMessage(ChainHash Root, uint First, (ChainHash? Next, ReadOnlyMemory<byte> Bytes)[] Chunks)
{
    /// <summary>The most bytes that a chunk takes in the frame in addition to its own.</summary>
    public const int MaxItemHeadBytes = FieldSize.Hash + FieldSize.UInt32;

    private const int Fields = 3;

    // As many as the largest frame can hold.
    private const int MaxChunks = (WireLimits.MaxFrameBytes / SnapshotChunks.Size) + 1;

    public static ChunksMessage Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(Fields);
        var (root, first, offset) = (reader.ReadHash(), reader.ReadUInt32(), reader.Position);
        var items = reader.ReadArrayHeader();
        if (items % 2 != 0 || items / 2 > MaxChunks)
            throw new WireFormatException(WireFormatError.OutOfRange, offset, $"Chunks are at most {MaxChunks} pairs, not {items} items");
        var chunks = new (ChainHash?, ReadOnlyMemory<byte>)[items / 2];
        foreach (ref var chunk in chunks.AsSpan())
            chunk = (reader.TryReadNull() ? null : reader.ReadHash(), reader.ReadBytes().ToArray());
        reader.SkipValues(unknownFields);
        return new ChunksMessage(root, first, chunks);
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        Frame.WriteHead(ref writer, store, sender, MessageType.Chunks);
        writer.WriteArrayHeader(Fields);
        writer.WriteHash(Root);
        writer.WriteUInt32(First);
        writer.WriteArrayHeader(2 * Chunks.Length);
        foreach (var (next, bytes) in Chunks)
        {
            if (next is { } hash) writer.WriteHash(hash);
            else writer.WriteNull();
            writer.WriteBytes(bytes.Span);
        }

        return writer.Written.ToArray();
    }
}

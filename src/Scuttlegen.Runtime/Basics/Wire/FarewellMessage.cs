namespace Scuttlegen.Wire;

/// <summary>A peer that is about to leave asks another one to pull now: <c>[digest hash]</c>. The answer is <c>[null]</c>.</summary>
/// <param name="DigestHash">The digest of the peer that leaves; <see langword="null"/> if the sender needs nothing more.</param>
internal readonly record struct FarewellMessage(ulong? DigestHash)
{
    public static FarewellMessage Read(ref CborReader reader)
    {
        var unknown = reader.ReadMessageHeader(1);
        var message = new FarewellMessage(reader.TryReadNull() ? null : reader.ReadHash64());
        reader.SkipValues(unknown);
        return message;
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        var writer = new CborWriter(new byte[Frame.MaxHeadBytes + FieldSize.Small + FieldSize.UInt64]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Farewell);
        writer.WriteArrayHeader(1);
        if (DigestHash is { } digest) writer.WriteHash64(digest);
        else writer.WriteNull();
        return writer.Written.ToArray();
    }
}

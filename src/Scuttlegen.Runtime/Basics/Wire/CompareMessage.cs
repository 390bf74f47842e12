namespace Scuttlegen.Wire;

/// <summary>
/// Asks in which parts the receiver's digest differs from the sender's. For this, a digest is divided into groups, and each group into
/// parts (<see cref="DigestParts"/>). The answer is a <see cref="DifferencesMessage"/>.
/// </summary>
/// <remarks>On the wire: <c>[request, [hash, …], token or null]</c>.</remarks>
/// <param name="Request">A random number that the answer repeats.</param>
/// <param name="Hashes">
/// One hash for each group of the sender's digest. If there are fewer hashes than <see cref="DigestParts.GroupCount"/>, they belong to the
/// last groups, because an earlier message has compared the first ones.
/// </param>
/// <param name="Token">
/// The token that the receiver gave to the sender (see <see cref="GreetingMessage"/>); <see langword="null"/> if the sender has none.
/// </param>
internal sealed record CompareMessage(uint Request, ulong[] Hashes, ulong? Token)
{
    /// <summary>The largest size of the frame, in bytes.</summary>
    public const int MaxFrameBytes =
        Frame.MaxHeadBytes + FieldSize.Small + FieldSize.UInt32
        + FieldSize.UInt8 + (DigestParts.GroupCount * FieldSize.UInt64)
        + FieldSize.UInt64;

    private const int Fields = 3;

    /// <summary>The group to which the first hash belongs.</summary>
    public int FirstGroup => DigestParts.GroupCount - Hashes.Length;

    public static CompareMessage Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(Fields);
        var request = reader.ReadUInt32();
        var offset = reader.Position;
        var count = reader.ReadArrayHeader();
        if (count is 0 or > DigestParts.GroupCount)
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"A comparison has 1 to {DigestParts.GroupCount} hashes, not {count}");
        }

        var hashes = new ulong[count];
        for (var i = 0; i < count; i++) hashes[i] = reader.ReadHash64();
        var message = new CompareMessage(request, hashes, reader.ReadToken());
        reader.SkipValues(unknownFields);
        return message;
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        var writer = new CborWriter(new byte[MaxFrameBytes]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Compare);
        writer.WriteArrayHeader(Fields);
        writer.WriteUInt32(Request);
        writer.WriteArrayHeader(Hashes.Length);
        foreach (var hash in Hashes) writer.WriteHash64(hash);
        writer.WriteToken(Token);
        return writer.Written.ToArray();
    }
}

namespace Scuttlegen.Wire;

/// <summary>A piece of a frame that is too long for a medium.</summary>
/// <remarks>On the wire: <c>[number, index, count, bytes]</c>.</remarks>
/// <param name="Number">Identifies the frame among those of the same sender.</param>
/// <param name="Index">The place of this piece, from 0.</param>
/// <param name="Count">How many pieces the frame has.</param>
/// <param name="Bytes">The piece.</param>
internal readonly record struct FragmentMessage(uint Number, int Index, int Count, ReadOnlyMemory<byte> Bytes)
{
    /// <summary>The most pieces of one frame.</summary>
    public const int MaxCount = 256;

    /// <summary>The most bytes that the frame of a fragment has besides its piece.</summary>
    public const int Overhead = Frame.MaxHeadBytes + FieldSize.Small + (3 * FieldSize.UInt32) + FieldSize.StringHead;

    private const int Fields = 4;

    /// <summary>Reads a whole frame, if it is a fragment.</summary>
    /// <returns><see langword="null"/> for all other frames, also malformed ones.</returns>
    public static (Source Sender, FragmentMessage Fragment)? TryReadFrame(ReadOnlySpan<byte> frame)
    {
        try
        {
            var reader = new CborReader(frame);
            reader.ReadMessageHeader(5);
            if (reader.ReadUInt32() != Frame.ProtocolMajor) return null;
            reader.ReadStoreId();
            var sender = reader.ReadSource();
            if (reader.ReadUInt32() != MessageType.Fragment) return null;
            reader.ReadMessageHeader(Fields);
            var fragment = new FragmentMessage(reader.ReadUInt32(), reader.ReadInt32(), reader.ReadInt32(), reader.ReadBytes().ToArray());
            return fragment.Index >= 0 && fragment.Index < fragment.Count && fragment.Count <= MaxCount ? (sender, fragment) : null;
        }
        catch (WireFormatException)
        {
            // The caller passes all frames that are not fragments on to the store, which reports the error.
            return null;
        }
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        var writer = new CborWriter(new byte[Overhead + Bytes.Length]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Fragment);
        writer.WriteArrayHeader(Fields);
        writer.WriteUInt32(Number);
        writer.WriteInt32(Index);
        writer.WriteInt32(Count);
        writer.WriteBytes(Bytes.Span);
        return writer.Written.ToArray();
    }
}

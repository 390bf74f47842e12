using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Peers;

/// <summary>The part of a frame that precedes its message, with its length in bytes.</summary>
internal readonly record struct FrameHead(StoreId Store, Source Sender, uint Type, int Length)
{
    /// <returns><see langword="null"/> if the bytes are not a frame of this protocol.</returns>
    public static FrameHead? TryRead(ReadOnlySpan<byte> frame)
    {
        try
        {
            var reader = new CborReader(frame);
            reader.ReadMessageHeader(5);
            if (reader.ReadUInt32() != Frame.ProtocolMajor) return null;
            return new FrameHead(reader.ReadStoreId(), reader.ReadSource(), reader.ReadUInt32(), reader.Position);
        }
        catch (WireFormatException)
        {
            return null;
        }
    }

    /// <summary>Copies the frame that has this head, with another sender.</summary>
    public byte[] ChangeSender(ReadOnlySpan<byte> frame, Source sender)
    {
        var writer = new CborWriter(new byte[Frame.MaxHeadBytes]);
        Frame.WriteHead(ref writer, Store, sender, Type);
        return [.. writer.Written, .. frame[Length..]];
    }
}

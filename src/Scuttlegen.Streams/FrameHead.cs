using Scuttlegen.Wire;

namespace Scuttlegen.Streams;

/// <summary>Reads the part of a frame that precedes its message.</summary>
internal static class FrameHead
{
    /// <summary>The type of a message that carries new batches without being asked.</summary>
    public const uint Live = 7;

    /// <summary>The type of a message that holds a piece of another frame.</summary>
    public const uint Fragment = 38;

    /// <returns>The sender that a frame names; <see langword="null"/> if the bytes are not a frame.</returns>
    public static Source? SenderOf(ReadOnlySpan<byte> frame)
    {
        try
        {
            var reader = new CborReader(frame);
            reader.ReadArrayHeader();
            reader.SkipValues(2);
            return reader.ReadSource();
        }
        catch (WireFormatException)
        {
            // The store reads the frame, too, and reports the error.
            return null;
        }
    }

    /// <returns>The type of the message; <see langword="null"/> if the bytes are not a frame.</returns>
    public static uint? TypeOf(ReadOnlySpan<byte> frame, out ReadOnlySpan<byte> message)
    {
        message = default;
        try
        {
            // The version, the store and the sender precede the type.
            var reader = new CborReader(frame);
            if (reader.ReadArrayHeader() < 4) return null;
            reader.SkipValues(3);
            var type = reader.ReadUInt32();
            message = frame[reader.Position..];
            return type;
        }
        catch (WireFormatException)
        {
            // The store reads the frame, too, and reports the error.
            return null;
        }
    }
}

using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>
/// A call of an effect has left out an answer as a repetition, although a later answer may have undone it. That is stored as the CBOR array
/// <c>[end, stamp, kind, answers, found at]</c>.
/// </summary>
/// <param name="End">The position after the update that the call handles.</param>
/// <param name="Stamp">The stamp of that update.</param>
/// <param name="Kind">The kind of the answer that was left out.</param>
/// <param name="Answers">How many accepted answers the call has up to that one. An attempt that repeats all others ends the doubt.</param>
/// <param name="FoundAt">When the answer was left out, in milliseconds since the Unix epoch.</param>
internal sealed record EffectDoubt(ulong End, Stamp Stamp, string Kind, int Answers, long FoundAt)
{
    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static EffectDoubt Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader(5);
        return new EffectDoubt(
            reader.ReadUInt64(), reader.ReadStamp(), reader.ReadString(), reader.ReadInt32(), BatchHeader.ReadWallClock(ref reader));
    }

    public byte[] ToBytes()
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(5);
        writer.WriteUInt64(End);
        writer.WriteStamp(Stamp);
        writer.WriteString(Kind);
        writer.WriteInt32(Answers);
        writer.WriteInt64(FoundAt);
        return writer.Written.ToArray();
    }
}

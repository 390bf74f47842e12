using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>The whole value of one slot, as it travels. Of two records, the higher epoch wins, then the higher counter.</summary>
/// <param name="Source">The author.</param>
/// <param name="Epoch">Names one opening of the author's store. A later opening has a higher epoch.</param>
/// <param name="Counter">Counts the records of the epoch.</param>
/// <param name="Slot">The slot's number.</param>
/// <param name="Key">The room key that encrypts the body, if any.</param>
/// <param name="Body">A <see cref="PresenceValue"/>; empty if the slot was left.</param>
internal sealed record PresenceRecord(Source Source, ulong Epoch, ulong Counter, int Slot, RoomKeyId? Key, ReadOnlyMemory<byte> Body)
{
    /// <summary>How many slots a source may have.</summary>
    public const int MaxSlots = 256;

    private const int MaxBodyBytes = PresenceValue.MaxBytes + IRoomCipher.NonceSize + IRoomCipher.TagSize;

    private const int MaxFieldBytes =
        FieldSize.Source + (2 * FieldSize.UInt64) + FieldSize.UInt8 + FieldSize.RoomKeyId + FieldSize.StringHead;

    /// <summary>The author's signature; empty in a store without signatures.</summary>
    public ReadOnlyMemory<byte> Signature { get; init; }

    public bool IsLeave => Body.IsEmpty;

    /// <summary>Reads what <see cref="ToBytes"/> has written.</summary>
    public static PresenceRecord Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader(7);
        var (source, epoch, counter, slot) = (reader.ReadSource(), reader.ReadUInt64(), reader.ReadUInt64(), reader.ReadUInt32());
        if (slot >= MaxSlots) throw new WireFormatException(WireFormatError.OutOfRange, reader.Position, $"There is no slot {slot}");
        var key = reader.ReadRoomKeyId();
        var body = reader.ReadBytes();
        if (body.Length > MaxBodyBytes)
        {
            throw new WireFormatException(
                WireFormatError.TooLarge, reader.Position, $"A value of presence has at most {MaxBodyBytes} bytes, not {body.Length}");
        }

        var signature = reader.TryReadNull() ? [] : reader.ReadSignature();
        reader.EnsureEnd();
        return new PresenceRecord(source, epoch, counter, (int)slot, key, body.ToArray()) { Signature = signature.ToArray() };
    }

    /// <summary>The CBOR array <c>[source, epoch, counter, slot, key or null, body, signature or null]</c>.</summary>
    public byte[] ToBytes()
    {
        var writer = new CborWriter(new byte[FieldSize.Small + MaxFieldBytes + Body.Length + FieldSize.StringHead + Signature.Length]);
        writer.WriteArrayHeader(7);
        WriteFields(ref writer);
        if (Signature.IsEmpty) writer.WriteNull();
        else writer.WriteBytes(Signature.Span);
        return writer.Written.ToArray();
    }

    /// <summary>What the author signs: <c>["scuttlegen presence 1", store id, source, epoch, counter, slot, key, body]</c>.</summary>
    public ReadOnlySpan<byte> GetSignedBytes(StoreId store)
    {
        var writer = new CborWriter(new byte[FieldSize.Small + FieldSize.FormatName + FieldSize.StoreId + MaxFieldBytes + Body.Length]);
        writer.WriteArrayHeader(8);
        writer.WriteString("scuttlegen presence 1");
        writer.WriteStoreId(store);
        WriteFields(ref writer);
        return writer.Written;
    }

    private void WriteFields(ref CborWriter writer)
    {
        writer.WriteSource(Source);
        writer.WriteUInt64(Epoch);
        writer.WriteUInt64(Counter);
        writer.WriteUInt32((uint)Slot);
        writer.WriteRoomKeyId(Key);
        writer.WriteBytes(Body.Span);
    }
}

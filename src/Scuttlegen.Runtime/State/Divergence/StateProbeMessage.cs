namespace Scuttlegen.Wire;

/// <summary>
/// Carries a <see cref="StateProbe"/>. If the room has a key, the probe is encrypted, because it tells much about the state.
/// </summary>
/// <remarks>On the wire: <c>[key or null, probe, token or null]</c>.</remarks>
/// <param name="Key">The room key that encrypts the probe; <see langword="null"/> if the probe is not encrypted.</param>
/// <param name="Probe">The bytes of the probe.</param>
/// <param name="Token">
/// The token that the receiver gave to the sender (see <see cref="GreetingMessage"/>); <see langword="null"/> if the sender has none.
/// </param>
internal readonly record struct StateProbeMessage(RoomKeyId? Key, ReadOnlyMemory<byte> Probe, ulong? Token)
{
    private const int Fields = 3;

    public static StateProbeMessage Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(Fields);
        var message = new StateProbeMessage(reader.ReadRoomKeyId(), reader.ReadBytes().ToArray(), reader.ReadToken());
        reader.SkipValues(unknownFields);
        return message;
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        var writer = new CborWriter(new byte[
            Frame.MaxHeadBytes + FieldSize.Small + FieldSize.RoomKeyId + FieldSize.UInt32 + Probe.Length + FieldSize.UInt64]);
        Frame.WriteHead(ref writer, store, sender, MessageType.StateProbe);
        writer.WriteArrayHeader(Fields);
        writer.WriteRoomKeyId(Key);
        writer.WriteBytes(Probe.Span);
        writer.WriteToken(Token);
        return writer.Written.ToArray();
    }
}

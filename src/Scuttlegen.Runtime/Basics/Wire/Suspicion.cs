namespace Scuttlegen.Wire;

/// <summary>
/// Says that a connection to a peer has ended, so its presence may be stale: <c>[source, epoch, counter]</c>. As in the SWIM protocol, a
/// peer that is still there refutes this with a newer record.
/// </summary>
/// <param name="Source">The peer.</param>
/// <param name="Epoch">The epoch of its newest record that the sender holds.</param>
/// <param name="Counter">The counter of that record.</param>
internal readonly record struct Suspicion(Source Source, ulong Epoch = ulong.MaxValue, ulong Counter = ulong.MaxValue)
{
    public static Suspicion Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(3);
        var suspicion = new Suspicion(reader.ReadSource(), reader.ReadUInt64(), reader.ReadUInt64());
        reader.SkipValues(unknownFields);
        return suspicion;
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        var writer = new CborWriter(new byte[Frame.MaxHeadBytes + FieldSize.Small + FieldSize.Source + (2 * FieldSize.UInt64)]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Suspicion);
        writer.WriteArrayHeader(3);
        writer.WriteSource(Source);
        writer.WriteUInt64(Epoch);
        writer.WriteUInt64(Counter);
        return writer.Written.ToArray();
    }
}

namespace Scuttlegen.Wire;

/// <summary>Asks where the confirmed order ends, as <c>[id]</c>. The answer is <c>[id, term, position]</c>.</summary>
/// <param name="Id">Identifies the question.</param>
/// <param name="Rank">The end of the authority's chain; <see langword="null"/> in a question.</param>
internal readonly record struct PositionMessage(ulong Id, (ulong Term, ulong Position)? Rank = null)
{
    public static PositionMessage Read(ref CborReader reader)
    {
        var more = reader.ReadMessageHeader(1);
        var message = new PositionMessage(reader.ReadUInt64(), more < 2 ? null : (reader.ReadUInt64(), reader.ReadUInt64()));
        reader.SkipValues(more < 2 ? more : more - 2);
        return message;
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        var writer = new CborWriter(new byte[Frame.MaxHeadBytes + FieldSize.Small + (3 * FieldSize.UInt64)]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Position);
        writer.WriteArrayHeader(Rank is null ? 1 : 3);
        writer.WriteUInt64(Id);
        if (Rank is var (term, position))
        {
            writer.WriteUInt64(term);
            writer.WriteUInt64(position);
        }

        return writer.Written.ToArray();
    }
}

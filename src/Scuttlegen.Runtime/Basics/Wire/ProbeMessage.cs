namespace Scuttlegen.Wire;

/// <summary>The place in a feed at which a batch ends.</summary>
/// <param name="Sequence">The last sequence of the batch.</param>
/// <param name="Hash">The first 8 bytes of the chain hash after the batch.</param>
internal readonly record struct Boundary(ulong Sequence, ulong Hash)
{
    /// <summary>The largest encoded size, in bytes.</summary>
    public const int MaxBytes = FieldSize.UInt64 + FieldSize.UInt64;
}

/// <summary>
/// Lists places at which batches end in the sender's feed of one source. The receiver holds another branch of that feed. It compares the
/// list with its own branch, to find the place where the two branches part.
/// </summary>
/// <remarks>On the wire: <c>[source, end, [sequence, hash, …], token or null]</c>.</remarks>
/// <param name="Source">The source whose feed has two branches.</param>
/// <param name="End">The branches part at some place before this sequence. It is 0 if no such sequence is known yet.</param>
/// <param name="Boundaries">The ends of batches, in ascending order; at most <see cref="MaxBoundaries"/>.</param>
internal sealed record ProbeMessage(Source Source, ulong End, Boundary[] Boundaries)
{
    /// <summary>The most ends of batches in one probe.</summary>
    public const int MaxBoundaries = 32;

    private const int RequiredFields = 3;

    /// <summary>
    /// The token that the receiver gave to the sender (see <see cref="GreetingMessage"/>); <see langword="null"/> if the sender has none.
    /// </summary>
    public ulong? Token { get; init; }

    public static ProbeMessage Read(ref CborReader reader)
    {
        var optionalFields = reader.ReadMessageHeader(RequiredFields);
        var source = reader.ReadSource();
        var end = reader.ReadUInt64();
        var offset = reader.Position;
        var items = reader.ReadArrayHeader();
        if (items % 2 != 0 || items > 2 * MaxBoundaries)
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"A probe has at most {MaxBoundaries} pairs of sequence and hash, not {items} items");
        }

        var boundaries = new Boundary[items / 2];
        for (var i = 0; i < boundaries.Length; i++)
        {
            offset = reader.Position;
            boundaries[i] = new Boundary(reader.ReadUInt64(), reader.ReadHash64());
            if (boundaries[i].Sequence <= (i > 0 ? boundaries[i - 1].Sequence : 0))
            {
                throw new WireFormatException(
                    WireFormatError.NotAllowed, offset, "A probe's sequences are not in strictly ascending order");
            }
        }

        var token = optionalFields > 0 ? reader.ReadToken() : null;
        reader.SkipValues(Math.Max(0, optionalFields - 1));
        return new ProbeMessage(source, end, boundaries) { Token = token };
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        // The fields besides the source and the boundaries fit into 48 bytes.
        var buffer = new byte[Frame.MaxHeadBytes + 48 + Source.Size + (Boundaries.Length * Boundary.MaxBytes)];
        var writer = new CborWriter(buffer);
        Frame.WriteHead(ref writer, store, sender, MessageType.Probe);
        writer.WriteArrayHeader(RequiredFields + 1);
        writer.WriteSource(Source);
        writer.WriteUInt64(End);
        writer.WriteArrayHeader(2 * Boundaries.Length);
        foreach (var boundary in Boundaries)
        {
            writer.WriteUInt64(boundary.Sequence);
            writer.WriteHash64(boundary.Hash);
        }

        writer.WriteToken(Token);
        return writer.Written.ToArray();
    }
}

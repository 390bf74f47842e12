namespace Scuttlegen.Wire;

/// <summary>
/// The batch-header extension <c>origin</c>. A batch with this extension re-issues updates: it writes them again, because a fork had cut
/// them off from an earlier feed of the same peer. A feed forks if its author writes two different batches after the same batch, for
/// example after a backup was restored. This extension says which updates are the originals.
/// </summary>
/// <remarks>
/// <para>
/// The extension's value is the CBOR array <c>[source, chain hash prefix, sequence]</c>. It names the original of the batch's first update.
/// The further updates re-issue the updates that follow this original in its batch. If a re-issue is cut off and written again, the
/// extension still names the first original, not the earlier re-issue.
/// </para>
/// <para>
/// The number of this extension is 1. An odd number marks an extension as critical: a peer that does not know it must not accept the batch
/// until the peer is upgraded.
/// </para>
/// </remarks>
/// <param name="Source">The source of the originals: an earlier one of the same peer (<see cref="Scuttlegen.Source.Incarnation"/>).</param>
/// <param name="Batch">Identifies the original batch: the first 8 bytes of the chain hash after it.</param>
/// <param name="Sequence">The original sequence of the first update.</param>
internal sealed record Origin(Source Source, ulong Batch, ulong Sequence)
{
    /// <summary>The number of the extension in the header.</summary>
    public const ulong ExtensionNumber = 1;

    /// <summary>The largest size of the whole extension, in bytes: its number, the head of its byte string, and its value.</summary>
    public const int MaxExtensionBytes =
        FieldSize.Small + FieldSize.ShortStringHead + (FieldSize.Small + FieldSize.Source + FieldSize.UInt64 + FieldSize.UInt64);

    private const int Fields = 3;

    /// <summary>Whether <paramref name="author"/> may re-issue these updates. Only another source of the same peer may do so.</summary>
    public bool MayBeIssuedBy(Source author) => Source.Peer == author.Peer && Source != author;

    /// <summary>Reads the extension's value.</summary>
    /// <param name="value">The value.</param>
    /// <param name="updates">How many updates the batch has.</param>
    /// <param name="offset">The offset of the value in the header, for error messages.</param>
    /// <exception cref="WireFormatException">The value is not canonical, or names updates that no feed can have.</exception>
    public static Origin Read(ReadOnlySpan<byte> value, ulong updates, int offset)
    {
        var reader = new CborReader(value);
        if (reader.ReadArrayHeader() != Fields) throw Invalid(offset, $"the array must have {Fields} items");
        var origin = new Origin(reader.ReadSource(), reader.ReadHash64(), reader.ReadUInt64());
        reader.EnsureEnd();
        if (origin.Sequence == 0 || origin.Sequence > WireLimits.MaxSequence - updates + 1)
            throw Invalid(offset, $"{updates} updates cannot begin at the sequence {origin.Sequence}");
        return origin;
    }

    /// <summary>Writes the extension's number and value.</summary>
    public void Write(ref CborWriter writer)
    {
        var value = new CborWriter(stackalloc byte[MaxExtensionBytes]);
        value.WriteArrayHeader(Fields);
        value.WriteSource(Source);
        value.WriteHash64(Batch);
        value.WriteUInt64(Sequence);
        writer.WriteUInt64(ExtensionNumber);
        writer.WriteBytes(value.Written);
    }

    private static WireFormatException Invalid(int offset, string detail) =>
        new(WireFormatError.OutOfRange, offset, "Batch header: in the extension 'origin', " + detail);
}

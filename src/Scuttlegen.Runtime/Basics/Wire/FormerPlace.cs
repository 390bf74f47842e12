namespace Scuttlegen.Wire;

/// <summary>
/// The batch-header extension <c>place</c>. A batch with this extension re-issues updates (see <see cref="Origin"/>). These updates keep
/// their former places in the history: their stamps and sequences there do not change. So everything that reducers derive from stamps and
/// sequences stays the same, such as the random ids of items.
/// </summary>
/// <remarks>
/// <para>
/// The extension's value is the CBOR array <c>[source, sequence, logical time]</c>: the former place of the first update. Each further
/// update has the next sequence and the next logical time.
/// </para>
/// <para>
/// The number of this extension is 7. An odd number marks an extension that peers must understand: a peer that does not know it must not
/// accept the batch until that peer is upgraded.
/// </para>
/// </remarks>
/// <param name="Source">The former source: an earlier one of the same peer (<see cref="Scuttlegen.Source.Incarnation"/>).</param>
/// <param name="Sequence">
/// The former sequence of the first update. It lies beyond the end of the former feed, because a fork has cut the update off.
/// </param>
/// <param name="Time">The former logical time of the first update, which is less than its time in this batch.</param>
internal sealed record FormerPlace(Source Source, ulong Sequence, ulong Time)
{
    /// <summary>The number of the extension in the header.</summary>
    public const ulong ExtensionNumber = 7;

    /// <summary>The largest size of the whole extension, in bytes: its number, the head of its byte string, and its value.</summary>
    public const int MaxExtensionBytes =
        FieldSize.Small + FieldSize.ShortStringHead + (FieldSize.Small + FieldSize.Source + FieldSize.UInt64 + FieldSize.UInt64);

    private const int Fields = 3;

    /// <summary>The former stamp of the first update.</summary>
    public Stamp Stamp => new(Time, Source);

    /// <summary>
    /// Whether updates in a feed of <paramref name="author"/> may keep this place. Only another source of the same peer may use it.
    /// </summary>
    public bool MayBeKeptBy(Source author) => Source.Peer == author.Peer && Source != author;

    /// <summary>The former place of the update that comes <paramref name="count"/> updates later.</summary>
    public FormerPlace After(int count) => this with { Sequence = Sequence + (uint)count, Time = Time + (uint)count };

    /// <summary>Reads the extension's value.</summary>
    /// <param name="value">The value.</param>
    /// <param name="updates">How many updates the batch has.</param>
    /// <param name="baseTime">The logical time of the first update in this batch.</param>
    /// <param name="offset">The offset of the value in the header, for error messages.</param>
    /// <exception cref="WireFormatException">The value is not canonical, or names places that no feed can have.</exception>
    public static FormerPlace Read(ReadOnlySpan<byte> value, ulong updates, ulong baseTime, int offset)
    {
        var reader = new CborReader(value);
        if (reader.ReadArrayHeader() != Fields) throw Invalid(offset, $"the array must have {Fields} items");
        var place = new FormerPlace(reader.ReadSource(), reader.ReadUInt64(), reader.ReadUInt64());
        reader.EnsureEnd();
        if (place.Sequence == 0 || place.Sequence > WireLimits.MaxSequence - updates + 1)
            throw Invalid(offset, $"{updates} updates cannot begin at the sequence {place.Sequence}");
        if (place.Time == 0 || place.Time >= baseTime)
            throw Invalid(offset, $"the logical time {place.Time} must be less than that of the batch, {baseTime}");
        return place;
    }

    /// <summary>Writes the extension's number and value.</summary>
    public void Write(ref CborWriter writer)
    {
        var value = new CborWriter(stackalloc byte[MaxExtensionBytes]);
        value.WriteArrayHeader(Fields);
        value.WriteSource(Source);
        value.WriteUInt64(Sequence);
        value.WriteUInt64(Time);
        writer.WriteUInt64(ExtensionNumber);
        writer.WriteBytes(value.Written);
    }

    private static WireFormatException Invalid(int offset, string detail) =>
        new(WireFormatError.OutOfRange, offset, "Batch header: in the extension 'place', " + detail);
}

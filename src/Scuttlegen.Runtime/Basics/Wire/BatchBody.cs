namespace Scuttlegen.Wire;

/// <summary>
/// Reads the updates of a batch one by one. Call <see cref="MoveNext"/> before each update; the properties then describe that update.
/// </summary>
/// <remarks>
/// <para>
/// The body is a CBOR sequence (RFC 8742) with these items for each update: <c>meta</c>, an optional delta of the logical time (the time
/// delta), an optional wall-clock delta, and the payload.
/// </para>
/// <para>
/// <c>meta</c> is 4 times the index of the update's kind, plus 1 if a time delta follows, plus 2 if a wall-clock delta follows. A kind is
/// the name of a type of actions. A delta is the difference from the previous update. A time delta of 1 and a wall-clock delta of 0 are
/// left out. The payload is a byte string: the encoded action.
/// </para>
/// </remarks>
internal ref struct BatchBody
{
    public const int HasTimeDelta = 1;
    public const int HasWallClockDelta = 2;
    public const int FlagBits = 2;

    // An encrypted body has at least MinEncryptedHead bytes, plus MinUpdate bytes for each update. MinEncryptedHead counts the
    // authentication tag, and 5 bytes for the wall-clock time and the list of kinds, which encryption moves from the header into the body.
    // (5 bytes hold the time 0 and one kind whose name has one letter.) MinUpdate counts the meta and the CBOR head of the payload.
    private const int MinEncryptedHead = IRoomCipher.TagSize + 5;
    private const int MinUpdate = 2;

    private readonly BatchHeader _header;
    private CborReader _reader;
    private int _updatesRead;
    private int _kindsUsed;

    public BatchBody(BatchHeader header, ReadOnlySpan<byte> body)
    {
        _header = header;
        _reader = new CborReader(body);

        // Begin at the base time minus 1. The first update has no time delta, so reading it adds 1, which gives the base time.
        Time = header.BaseTime - 1;
        WallClock = header.BaseWallClock;
    }

    /// <summary>The kinds that the updates of this batch use.</summary>
    public readonly string[] Kinds => _header.Kinds;

    /// <summary>The index of the current update's kind in <see cref="Kinds"/>.</summary>
    public int Kind { get; private set; }

    /// <summary>The current update's logical time.</summary>
    public ulong Time { get; private set; }

    /// <summary>The current update's wall-clock time, in milliseconds since the Unix epoch.</summary>
    public long WallClock { get; private set; }

    /// <summary>The current update's sequence, its number in the feed.</summary>
    public readonly ulong Sequence => _header.FirstSequence + (uint)_updatesRead - 1;

    /// <summary>The current update's encoded action.</summary>
    public ReadOnlySpan<byte> Payload { get; private set; }

    /// <summary>
    /// Checks a whole body against its header. Of an encrypted body, only the length can be checked: it must be long enough for the number
    /// of updates that the header states. Otherwise an author could send a few bytes that make other peers store very many entries.
    /// </summary>
    /// <exception cref="WireFormatException">The body is not canonical, or does not agree with the header.</exception>
    public static void Check(BatchHeader header, ReadOnlySpan<byte> body)
    {
        if (header.Key is not null)
        {
            if (body.Length < MinEncryptedHead + (MinUpdate * header.Count))
                throw Invalid(0, $"{body.Length} bytes cannot hold {header.Count} encrypted updates");
            return;
        }

        var updates = new BatchBody(header, body);
        while (updates.MoveNext()) { }
    }

    /// <summary>Reads the next update.</summary>
    /// <returns>Whether there was another update. After the last one, this method checks that the body ends there.</returns>
    /// <exception cref="WireFormatException">The body is not canonical, or does not agree with the header.</exception>
    public bool MoveNext()
    {
        if (_updatesRead == _header.Count)
        {
            CheckEnd();
            return false;
        }

        var offset = _reader.Position;
        var meta = _reader.ReadUInt32();
        ReadKind((int)(meta >> FlagBits), offset);
        ReadTime((meta & HasTimeDelta) != 0, offset);
        ReadWallClock((meta & HasWallClockDelta) != 0, offset);
        Payload = _reader.ReadBytes();
        _updatesRead++;
        return true;
    }

    private void ReadKind(int kind, int offset)
    {
        // The header must list the kinds in the order of their first use, so that each batch has only one valid list.
        if (kind > _kindsUsed || kind >= _header.Kinds.Length)
            throw Invalid(offset, $"The kind with index {kind} is not in the header, or is used before the kind with index {_kindsUsed}");
        if (kind == _kindsUsed) _kindsUsed++;
        Kind = kind;
    }

    private void ReadTime(bool hasDelta, int offset)
    {
        var delta = hasDelta ? _reader.ReadUInt64() : 1;
        var elapsed = Time - (_header.BaseTime - 1);
        var isFirst = _updatesRead == 0;

        // The first update has no delta. A delta of 1 must be left out, and one of 0 is not allowed, because the time must grow.
        if (hasDelta && (isFirst || delta < 2)) throw Invalid(offset, $"The time delta {delta} is not canonical");
        if (delta > _header.TimeSpan + 1 - elapsed) throw Invalid(offset, "The logical time exceeds the header's time span");
        Time += delta;
    }

    private void ReadWallClock(bool hasDelta, int offset)
    {
        if (!hasDelta) return;
        var delta = _reader.ReadInt64();
        if (delta == 0 || _updatesRead == 0) throw Invalid(offset, $"The wall-clock delta {delta} is not canonical");
        if (delta < -WallClock || delta > BatchHeader.MaxWallClock - WallClock)
            throw Invalid(offset, "The wall-clock time is out of range");
        WallClock += delta;
    }

    private readonly void CheckEnd()
    {
        _reader.EnsureEnd();
        if (Time != _header.LastTime)
            throw Invalid(_reader.Position, $"The last update has the logical time {Time}, but the header says {_header.LastTime}");
        if (_kindsUsed != _header.Kinds.Length) throw Invalid(_reader.Position, "The header names a kind that the body does not use");
    }

    private static WireFormatException Invalid(int offset, string detail) =>
        new(WireFormatError.OutOfRange, offset, "Batch body: " + detail);
}

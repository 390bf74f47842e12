namespace Scuttlegen.Wire;

/// <summary>The hash of the state at one place of the history.</summary>
/// <param name="Count">How many updates come before this place. Local actions are not counted.</param>
/// <param name="Hash">The first 8 bytes of the hash of the state after these updates.</param>
internal readonly record struct StatePlace(int Count, ulong Hash);

/// <summary>A part of the state that an update has changed on the sender.</summary>
/// <param name="Path">The names that lead to the part, such as <c>Cards[3].Title</c>.</param>
/// <param name="Hash">The first 8 bytes of the SHA-256 of the new value's canonical bytes; 0 if the part was removed.</param>
/// <param name="Before">The value before the update as text, perhaps shortened; <see langword="null"/> if the part is new.</param>
/// <param name="After">The value after the update as text, perhaps shortened; <see langword="null"/> if the part was removed.</param>
internal sealed record StateChange(string Path, ulong Hash, string? Before, string? After);

/// <summary>
/// Ends the search for the update after which the states of two peers differ: says how that update has changed the sender's state. The last
/// of the <see cref="StateProbe.Places"/> is the place right after that update.
/// </summary>
/// <param name="Replayed">
/// The sender applies the update once more to the state before it, which is equal on both peers. This is the hash of the result. If the
/// peers get different hashes, the update itself causes the difference.
/// </param>
/// <param name="IsAnswer">Whether the receiver has sent its own outcome already, so that it need not answer.</param>
/// <param name="Changes">The parts that the update has changed; at most <see cref="MaxChanges"/>.</param>
internal sealed record StateOutcome(ulong Replayed, bool IsAnswer, StateChange[] Changes)
{
    /// <summary>The most changes in one outcome.</summary>
    public const int MaxChanges = 64;

    /// <summary>The largest length of a path or value, in characters.</summary>
    public const int MaxTextLength = 256;
}

/// <summary>
/// Says which states the sender had at some places of its history. Sender and receiver hold the same updates and run the same code, but
/// their states differ. The receiver compares the list with its own states, to find the first update after which they differ.
/// </summary>
/// <remarks>
/// On the wire: <c>[basis, updates, [count, hash, …], outcome or null]</c>. An outcome is <c>[replayed, is answer, [path, hash, before or
/// null, after or null, …]]</c>.
/// </remarks>
/// <param name="Basis">A hash of what the sender's states depend on: the updates that it holds, and the room keys that it lacks.</param>
/// <param name="Updates">The number of updates in the history, without local actions.</param>
/// <param name="Places">The places, in ascending order; 1 to <see cref="MaxPlaces"/>.</param>
/// <param name="Outcome">
/// The effect of the first update after which the states differ; <see langword="null"/> while the peers are still searching for that
/// update.
/// </param>
internal sealed record StateProbe(ulong Basis, int Updates, StatePlace[] Places, StateOutcome? Outcome = null)
{
    /// <summary>The most places in one probe.</summary>
    public const int MaxPlaces = 32;

    private const int Fields = 4;
    private const int OutcomeFields = 3;
    private const int ChangeItems = 4;

    /// <summary>The sender's version of .NET and its platform. On the wire it is an optional fifth field.</summary>
    public string? Runtime { get; init; }

    public static StateProbe Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        var unknownFields = reader.ReadMessageHeader(Fields);
        var (basis, updates) = (reader.ReadHash64(), ReadCount(ref reader));
        var places = ReadPlaces(ref reader, updates);
        var outcome = reader.TryReadNull() ? null : ReadOutcome(ref reader);
        var runtime = unknownFields > 0 ? ReadText(ref reader) : null;
        reader.SkipValues(Math.Max(unknownFields - 1, 0));
        reader.EnsureEnd();
        return new StateProbe(basis, updates, places, outcome) { Runtime = runtime };
    }

    public byte[] ToBytes()
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(Runtime is null ? Fields : Fields + 1);
        writer.WriteHash64(Basis);
        writer.WriteInt32(Updates);
        writer.WriteArrayHeader(2 * Places.Length);
        foreach (var place in Places)
        {
            writer.WriteInt32(place.Count);
            writer.WriteHash64(place.Hash);
        }

        if (Outcome is null) writer.WriteNull();
        else Write(ref writer, Outcome);
        if (Runtime is not null) writer.WriteString(Runtime);
        return writer.Written.ToArray();
    }

    private static StatePlace[] ReadPlaces(ref CborReader reader, int updates)
    {
        var offset = reader.Position;
        var items = reader.ReadArrayHeader();
        if (items % 2 != 0 || items is 0 or > 2 * MaxPlaces)
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"A probe of states has 1 to {MaxPlaces} pairs of count and hash, not {items} items");
        }

        var places = new StatePlace[items / 2];
        for (var i = 0; i < places.Length; i++)
        {
            offset = reader.Position;
            places[i] = new StatePlace(ReadCount(ref reader), reader.ReadHash64());
            if (places[i].Count > updates || (i > 0 && places[i].Count <= places[i - 1].Count))
            {
                throw new WireFormatException(
                    WireFormatError.NotAllowed, offset, "A probe's places are not in strictly ascending order, or after its last update");
            }
        }

        return places;
    }

    private static StateOutcome ReadOutcome(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(OutcomeFields);
        var (replayed, isAnswer) = (reader.ReadHash64(), reader.ReadBoolean());
        var offset = reader.Position;
        var items = reader.ReadArrayHeader();
        if (items % ChangeItems != 0 || items > ChangeItems * StateOutcome.MaxChanges)
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange,
                offset,
                $"An outcome has at most {StateOutcome.MaxChanges} changes of {ChangeItems} items, not {items} items");
        }

        var changes = new StateChange[items / ChangeItems];
        for (var i = 0; i < changes.Length; i++)
            changes[i] = new StateChange(ReadText(ref reader) ?? "", reader.ReadHash64(), ReadText(ref reader), ReadText(ref reader));
        reader.SkipValues(unknownFields);
        return new StateOutcome(replayed, isAnswer, changes);
    }

    private static void Write(ref CborWriter writer, StateOutcome outcome)
    {
        writer.WriteArrayHeader(OutcomeFields);
        writer.WriteHash64(outcome.Replayed);
        writer.WriteBoolean(outcome.IsAnswer);
        writer.WriteArrayHeader(ChangeItems * outcome.Changes.Length);
        foreach (var change in outcome.Changes)
        {
            writer.WriteString(change.Path);
            writer.WriteHash64(change.Hash);
            WriteText(ref writer, change.Before);
            WriteText(ref writer, change.After);
        }
    }

    private static int ReadCount(ref CborReader reader)
    {
        var offset = reader.Position;
        var count = reader.ReadInt32();
        return count >= 0 ? count : throw new WireFormatException(WireFormatError.OutOfRange, offset, "A number of updates is negative");
    }

    private static string? ReadText(ref CborReader reader)
    {
        var offset = reader.Position;
        var text = reader.TryReadNull() ? null : reader.ReadString();
        if (text is not { Length: > StateOutcome.MaxTextLength }) return text;
        throw new WireFormatException(
            WireFormatError.TooLarge,
            offset,
            $"A path or value in a probe has at most {StateOutcome.MaxTextLength} characters, not {text.Length}");
    }

    private static void WriteText(ref CborWriter writer, string? text)
    {
        if (text is null) writer.WriteNull();
        else writer.WriteString(text);
    }
}

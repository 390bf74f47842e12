using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>The stored content of a decision: <c>[date, confirmation, reason or null]</c>, sealed.</summary>
internal static class DecisionContent
{
    private const string Purpose = "decision";
    private const int Fields = 3;

    public static byte[] Write<TState>(Round<TState> round, RoomEncryption encryption)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(Fields);
        writer.WriteInt64(round.Date);
        writer.WriteBytes(round.Payloads.Single());
        EncodedReason.Write(ref writer, round.Decisions[0].Cause?.GivenReason);
        return encryption.Seal(Purpose, writer.Written);
    }

    /// <returns>The verdict on the update, and then its answer, if it has one. Nothing if the content is erased.</returns>
    /// <exception cref="InvalidDataException">Its room key is missing.</exception>
    public static List<Decision> Read(StoredDecision row, RoomEncryption encryption)
    {
        if (row.Content is null) return [];
        var content = encryption.Unseal(Purpose, row.Content)
            ?? throw new InvalidDataException($"The stored decision {row.Key} needs a room key that the host lacks. Add that key.");
        var reader = new CborReader(content.Span);
        reader.ReadMessageHeader(Fields);
        var date = reader.ReadInt64();
        var decisions = new Confirmation(reader.ReadBytes(), writer: default, date).ReadDecisions();
        if (decisions[0].Cause is { } cause)
            decisions[0] = decisions[0] with { Cause = cause with { GivenReason = EncodedReason.Read(ref reader) } };
        return decisions;
    }
}

using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// An update in which the authority decides other updates. It holds copies of the accepted ones, and the causes of the rejected ones.
/// <c>docs/protocol/confirmed-order.md</c> has the format, and <see cref="ConfirmationWriter"/> writes it.
/// </summary>
internal sealed class Confirmation
{
    /// <summary>The kind of the update.</summary>
    public const string Kind = UnappliedCause.ConfirmationKind;

    /// <summary>The largest payload: the largest action, and room for the fields around it.</summary>
    public const int MaxPayloadBytes = WireLimits.MaxPayloadBytes + 512;

    internal const int Fields = 5, RunFields = 7, AcceptedFields = 4, RejectedFields = 7;

    /// <summary>Is added to the number of a cause if the author can ask for an <see cref="IReason"/>.</summary>
    internal const uint HasReason = 64;

    /// <summary>Is added to the number of a cause if the update has exhausted or killed the authority.</summary>
    internal const uint IsPoison = 128;

    /// <summary>Higher terms and positions are refused, so that adding to them never overflows.</summary>
    public const ulong MaxNumber = long.MaxValue;

    private readonly byte[] _payload;

    /// <exception cref="WireFormatException">The payload is not a confirmation.</exception>
    public Confirmation(ReadOnlySpan<byte> payload, Source writer, long wallClock)
    {
        (_payload, WallClock) = (payload.ToArray(), wallClock);
        var reader = new CborReader(_payload);
        var term = ReadHead(ref reader, out var position, out var previous);
        (Position, Previous) = (position, previous);
        End = new ChainEnd(HashOf(_payload), term, position + ReadRuns(decisions: null), writer);
    }

    /// <summary>How many updates were decided before this confirmation.</summary>
    public ulong Position { get; }

    /// <summary>The bytes of its payload.</summary>
    public int Length => _payload.Length;

    /// <summary>The hash of the confirmation before this one.</summary>
    public UInt128 Previous { get; }

    /// <summary>The end of a chain that ends with this confirmation.</summary>
    public ChainEnd End { get; }

    /// <summary>When the authority decided its updates, in milliseconds since the Unix epoch. Reducers may read it.</summary>
    public long WallClock { get; }

    /// <summary>The first 16 bytes of the SHA-256 of a payload.</summary>
    public static UInt128 HashOf(ReadOnlySpan<byte> payload)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(payload, hash);
        return BinaryPrimitives.ReadUInt128BigEndian(hash);
    }

    /// <summary>Reads a term or a position.</summary>
    public static ulong ReadNumber(ref CborReader reader) => ReadInRange(ref reader, 0, MaxNumber, "term or position");

    /// <summary>Whether this confirmation directly continues a chain.</summary>
    public bool Follows(ChainEnd end) => Previous == end.Hash && Position == end.Position && End.Rank.CompareTo(end.Rank) > 0;

    /// <summary>Reads the decided updates, in their order.</summary>
    public List<Decision> ReadDecisions()
    {
        var decisions = new List<Decision>((int)(End.Position - Position));
        ReadRuns(decisions);
        return decisions;
    }

    private static ulong ReadHead(ref CborReader reader, out ulong position, out UInt128 previous)
    {
        reader.ReadArrayHeader(Fields);
        var term = ReadNumber(ref reader);
        (position, previous) = (ReadNumber(ref reader), reader.ReadUInt128());
        return term;
    }

    /// <summary>Checks the decided updates, and returns their number. Creates objects for them only if there is a list to fill.</summary>
    private uint ReadRuns(List<Decision>? decisions)
    {
        var reader = new CborReader(_payload);
        ReadHead(ref reader, out _, out _);
        var kinds = BatchHeader.ReadKinds(ref reader, updates: _payload.Length);
        var count = 0U;
        for (var runs = reader.ReadArrayHeader(); runs > 0; runs--) count += ReadRun(ref reader, kinds, decisions);
        reader.EnsureEnd();
        return count;
    }

    private uint ReadRun(ref CborReader reader, string[] kinds, List<Decision>? decisions)
    {
        reader.ReadArrayHeader(RunFields);
        var (source, sequence) = (reader.ReadSource(), ReadSequence(ref reader));
        var (time, wallClock) = (ReadInRange(ref reader, 1, ulong.MaxValue - 1, "logical time"), BatchHeader.ReadWallClock(ref reader));
        var version = (int)ReadInRange(ref reader, 1, int.MaxValue, "version");
        var key = ReadKey(ref reader, source, sequence);
        var offset = reader.Position;
        var count = (uint)reader.ReadArrayHeader();
        if (count == 0 || Math.Max(sequence, key.Sequence) + count - 1 > WireLimits.MaxSequence)
            throw Invalid(offset, $"A run cannot hold {count} updates from sequence {sequence} on");
        for (var i = 0U; i < count; i++)
        {
            offset = reader.Position;
            var fields = reader.ReadArrayHeader();
            time += ReadInRange(ref reader, i == 0 ? 0U : 1, ulong.MaxValue - 1 - time, "time delta");
            var delta = reader.ReadInt64();
            if (delta < -wallClock || delta > BatchHeader.MaxWallClock - wallClock) throw Invalid(offset, "A date is out of range");
            wallClock += delta;
            var isRejected = reader.TryReadNull();
            if (fields != (isRejected ? RejectedFields : AcceptedFields)) throw Invalid(offset, $"An entry cannot have {fields} fields");
            var isPoison = false;
            var (cause, places) = isRejected ? (ReadCause(ref reader, kinds, out isPoison), ReadPlaces(ref reader)) : (null, []);
            var (kind, payload) = isRejected ? default : (ReadKind(ref reader, kinds), ReadMemory(ref reader));
            decisions?.Add(new(key with { Sequence = key.Sequence + i }, new Stamp(time, source), sequence + i, wallClock, version)
            {
                ServerTime = WallClock,
                Kind = kind,
                Payload = payload,
                Cause = cause,
                IsPoison = isPoison,
                Places = places,
            });
        }

        return count;
    }

    /// <summary>Reads <c>[batch]</c>, or <c>[batch, source, sequence]</c> if the update was first written in another place.</summary>
    private static Origin ReadKey(ref CborReader reader, Source source, ulong sequence)
    {
        var offset = reader.Position;
        var fields = reader.ReadArrayHeader();
        if (fields is not (1 or 3)) throw Invalid(offset, $"An origin cannot have {fields} fields");
        var batch = reader.ReadHash64();
        return fields == 1 ? new Origin(source, batch, sequence) : new Origin(reader.ReadSource(), batch, ReadSequence(ref reader));
    }

    private static UnappliedCause ReadCause(ref CborReader reader, string[] kinds, out bool isPoison)
    {
        // A later version may know more reasons.
        var number = reader.ReadUInt64();
        var reason = (UnappliedReason)Math.Min(number & ~(ulong)(HasReason | IsPoison), (ulong)UnappliedReason.Authority);
        var kind = reader.TryReadNull() ? null : ReadKind(ref reader, kinds);
        var note = reader.TryReadNull() ? null : reader.ReadString();
        UnappliedCause cause = NamesDecider(reason) ? new(reason, kind, DecidedBy: note) : new(reason, kind, Detail: note);
        isPoison = (number & IsPoison) != 0 || (reason == UnappliedReason.Authority && IsOldPoison(note));
        return (number & HasReason) == 0 ? cause : cause with { GivenReason = EncodedReason.Withheld };
    }

    /// <summary>Stored confirmations may lack the flag, and have only one of these sentences.</summary>
    private static bool IsOldPoison(string? note) =>
        note is "it recurses too deeply." or "it needs too much memory." or "the process has died twice while judging it.";

    /// <summary>Whether the note of a rejection names a guard, a verifier or a room key. Otherwise it is the detail.</summary>
    internal static bool NamesDecider(UnappliedReason reason) =>
        reason is UnappliedReason.Guard or UnappliedReason.Verifier or UnappliedReason.MissingRoomKey;

    private static ImmutableArray<EditPlaces> ReadPlaces(ref CborReader reader)
    {
        var places = ImmutableArray.CreateBuilder<EditPlaces>();
        for (var count = reader.ReadMapHeader(); count > 0; count--)
            places.Add(new EditPlaces((int)ReadInRange(ref reader, 0, int.MaxValue, "action number"), reader.ReadBytes().ToArray()));
        return places.DrainToImmutable();
    }

    private ReadOnlyMemory<byte> ReadMemory(ref CborReader reader)
    {
        var length = reader.ReadBytes().Length;
        return _payload.AsMemory(reader.Position - length, length);
    }

    private static string ReadKind(ref CborReader reader, string[] kinds)
    {
        var offset = reader.Position;
        return reader.ReadUInt32() is var index && index < kinds.Length ? kinds[index] : throw Invalid(offset, $"There is no kind {index}");
    }

    private static ulong ReadSequence(ref CborReader reader) => ReadInRange(ref reader, 1, WireLimits.MaxSequence, "sequence");

    private static ulong ReadInRange(ref CborReader reader, ulong least, ulong most, string field)
    {
        var offset = reader.Position;
        var value = reader.ReadUInt64();
        return value >= least && value <= most ? value : throw Invalid(offset, $"The {field} {value} is out of range");
    }

    private static WireFormatException Invalid(int offset, string detail) =>
        new(WireFormatError.OutOfRange, offset, "Confirmation: " + detail);
}

/// <summary>The end of a chain of confirmations.</summary>
/// <param name="Hash">The hash of the last confirmation, or of what the chain begins with.</param>
/// <param name="Term">The term of the last confirmation. An authority begins a new term when it is opened or resumed.</param>
/// <param name="Position">How many updates the chain has decided.</param>
/// <param name="Writer">The source that first wrote the last confirmation; <see langword="null"/> if there is none yet.</param>
internal readonly record struct ChainEnd(UInt128 Hash, ulong Term, ulong Position, Source? Writer)
{
    /// <summary>Grows with each confirmation of a chain.</summary>
    public (ulong Term, ulong Position) Rank => (Term, Position);

    /// <summary>Of two chains, the one that ends in the later term wins, then the longer one, then the one with the lesser hash.</summary>
    public bool Beats(ChainEnd other) => Rank == other.Rank ? Hash < other.Hash : Rank.CompareTo(other.Rank) > 0;
}

using System.Text;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Writes decisions as the payloads of consecutive confirmations.</summary>
internal static class ConfirmationWriter
{
    // The most characters of a guard's name or a detail that a rejection keeps.
    private const int MaxNoteLength = 200;

    /// <summary>The most bytes of places that a rejection keeps. The rest of a confirmation is left for the other fields.</summary>
    public const int MaxPlacesBytes = WireLimits.MaxPayloadBytes - 1024;

    private const int HeadBytes = FieldSize.Small + (2 * FieldSize.UInt64) + FieldSize.StoreId + (2 * FieldSize.StringHead);
    private const int RunBytes = (2 * FieldSize.Small) + (2 * FieldSize.Source) + (5 * FieldSize.UInt64) + (2 * FieldSize.UInt32);
    private const int EntryBytes = FieldSize.Small + (2 * FieldSize.UInt64) + (4 * FieldSize.StringHead);

    /// <summary>Writes as many confirmations as the decisions need; an empty one if there are none.</summary>
    /// <param name="end">The end of the chain that they continue. Becomes the end after them.</param>
    /// <param name="term">Their term.</param>
    /// <param name="decisions">The decisions, in order.</param>
    public static List<byte[]> Write(ref ChainEnd end, ulong term, ReadOnlySpan<Decision> decisions)
    {
        var payloads = new List<byte[]>();
        do
        {
            var kinds = new List<string>();
            var count = CountFitting(decisions, kinds, out var size);
            var writer = new CborWriter(new byte[size]);
            Write(ref writer, end, term, kinds, decisions[..count]);
            payloads.Add(writer.Written.ToArray());
            end = end with { Hash = Confirmation.HashOf(writer.Written), Term = term, Position = end.Position + (uint)count };
            decisions = decisions[count..];
        }
        while (!decisions.IsEmpty);
        return payloads;
    }

    /// <summary>An upper bound for the size of a decision's places, in bytes.</summary>
    public static int SizeOf(IEnumerable<EditPlaces> places) => places.Sum(static edit => edit.Bytes.Length + (2 * FieldSize.UInt32));

    /// <summary>How many decisions fit into one confirmation. The first always does.</summary>
    private static int CountFitting(ReadOnlySpan<Decision> decisions, List<string> kinds, out int size)
    {
        size = HeadBytes;
        for (var i = 0; i < decisions.Length; i++)
        {
            var decision = decisions[i];
            var newKind = KindOf(decision) is { } kind && !kinds.Contains(kind) ? kind : null;
            var more = EntryBytes + decision.Payload.Length
                + (i == 0 || !Continues(decisions[i - 1], decision) ? RunBytes : 0)
                + (newKind is null ? 0 : FieldSize.ShortStringHead + Encoding.UTF8.GetByteCount(newKind))
                + (decision.Cause is { } cause ? Encoding.UTF8.GetByteCount(NoteOf(cause) ?? "") + SizeOf(decision.Places) : 0);
            if (i > 0 && size + more > Confirmation.MaxPayloadBytes) return i;
            if (newKind is not null) kinds.Add(newKind);
            size += more;
        }

        return decisions.Length;
    }

    private static void Write(ref CborWriter writer, ChainEnd before, ulong term, List<string> kinds, ReadOnlySpan<Decision> decisions)
    {
        writer.WriteArrayHeader(Confirmation.Fields);
        writer.WriteUInt64(term);
        writer.WriteUInt64(before.Position);
        writer.WriteUInt128(before.Hash);
        BatchHeader.WriteKinds(ref writer, [.. kinds]);
        var runs = new List<Range>();
        for (int first = 0, i = 1; i <= decisions.Length; i++)
        {
            if (i < decisions.Length && Continues(decisions[i - 1], decisions[i])) continue;
            runs.Add(first..i);
            first = i;
        }

        writer.WriteArrayHeader(runs.Count);
        foreach (var run in runs) WriteRun(ref writer, kinds, decisions[run]);
    }

    private static void WriteRun(ref CborWriter writer, List<string> kinds, ReadOnlySpan<Decision> run)
    {
        var previous = run[0];
        writer.WriteArrayHeader(Confirmation.RunFields);
        writer.WriteSource(previous.Stamp.Source);
        writer.WriteUInt64(previous.Sequence);
        writer.WriteUInt64(previous.Stamp.Time);
        writer.WriteUInt64((ulong)previous.WallClock);
        writer.WriteUInt32((uint)previous.Version);
        var isMoved = (previous.Key.Source, previous.Key.Sequence) != (previous.Stamp.Source, previous.Sequence);
        writer.WriteArrayHeader(isMoved ? 3 : 1);
        writer.WriteHash64(previous.Key.Batch);
        if (isMoved)
        {
            writer.WriteSource(previous.Key.Source);
            writer.WriteUInt64(previous.Key.Sequence);
        }

        writer.WriteArrayHeader(run.Length);
        foreach (var decision in run)
        {
            writer.WriteArrayHeader(decision.Cause is null ? Confirmation.AcceptedFields : Confirmation.RejectedFields);
            writer.WriteUInt64(decision.Stamp.Time - previous.Stamp.Time);
            writer.WriteInt64(decision.WallClock - previous.WallClock);
            WriteVerdict(ref writer, kinds, decision);
            previous = decision;
        }
    }

    private static void WriteVerdict(ref CborWriter writer, List<string> kinds, Decision decision)
    {
        if (decision.Cause is not { } cause)
        {
            writer.WriteUInt32((uint)kinds.IndexOf(decision.Kind!));
            writer.WriteBytes(decision.Payload.Span);
            return;
        }

        writer.WriteNull();
        var flags = (cause.GivenReason is null ? 0 : Confirmation.HasReason) | (decision.IsPoison ? Confirmation.IsPoison : 0);
        writer.WriteUInt32((uint)cause.Reason | flags);
        if (cause.Kind is { } kind) writer.WriteUInt32((uint)kinds.IndexOf(kind));
        else writer.WriteNull();
        if (NoteOf(cause) is { } note) writer.WriteString(note);
        else writer.WriteNull();
        writer.WriteMapHeader(decision.Places.Length);
        foreach (var edit in decision.Places)
        {
            writer.WriteUInt32((uint)edit.Part);
            writer.WriteBytes(edit.Bytes.Span);
        }
    }

    private static bool Continues(Decision previous, Decision next) =>
        next.Stamp.Source == previous.Stamp.Source
        && next.Sequence == previous.Sequence + 1
        && next.Stamp.Time > previous.Stamp.Time
        && next.Version == previous.Version
        && (next.Key.Source, next.Key.Batch, next.Key.Sequence) == (previous.Key.Source, previous.Key.Batch, previous.Key.Sequence + 1);

    private static string? KindOf(Decision decision) => decision.Cause is { } cause ? cause.Kind : decision.Kind;

    private static string? NoteOf(UnappliedCause cause)
    {
        var note = Confirmation.NamesDecider(cause.Reason) ? cause.DecidedBy : cause.Detail;
        return note?.Length > MaxNoteLength ? note[..(char.IsLowSurrogate(note[MaxNoteLength]) ? MaxNoteLength - 1 : MaxNoteLength)] : note;
    }
}

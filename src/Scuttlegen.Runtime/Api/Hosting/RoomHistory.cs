using System.Runtime.CompilerServices;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>A decided update, and how many were decided before it.</summary>
internal sealed record PlacedUpdate(long Position, DecidedUpdate Decided)
{
    public IEnumerable<object> AcceptedActions =>
        Decided.Rejection is null ? Decided.Update.GetParts().Select(static part => part.Action).OfType<object>() : [];
}

/// <summary>
/// Says who has done what in a host's room. An <em>author</em> is a device's key, or the alias of a user for whom the host has dispatched.
/// A confirmation has neither aliases nor rejected actions, so these come from the batch of each update.
/// </summary>
/// <remarks>
/// A page can go to another instance. It is a sequence of arrays <c>[author, server time, stamp, sequence, wall clock, kind, payload,
/// null or [reason, kind, decided by, detail]]</c>. Readers skip further fields.
/// </remarks>
internal sealed class RoomHistory<TState>(StoreDriver<TState> driver)
{
    private const int PageBytes = 256 * 1024, MostPagesBack = 100, Fields = 8, CauseFields = 4;

    private readonly PeerId _host = driver.Self.Peer;

    public static List<(PeerId Author, DecidedUpdate Update)> Decode(ReplayTable<TState> table, byte[] page)
    {
        var codec = new UpdateCodec<TState>(table);
        List<(PeerId, DecidedUpdate)> updates = [];
        for (var reader = new CborReader(page); reader.Position < page.Length;)
        {
            var unknownFields = reader.ReadMessageHeader(Fields);
            var author = reader.ReadPeerId();
            var decidedAt = DateTimeOffset.FromUnixTimeMilliseconds(reader.ReadInt64());
            var update = codec.Decode(reader.ReadStamp(), reader.ReadUInt64(), reader.ReadInt64(), reader.ReadString(), reader.ReadBytes());
            updates.Add((author, new DecidedUpdate(update, decidedAt, reader.TryReadNull() ? null : ReadCause(ref reader))));
            reader.SkipValues(unknownFields);
        }

        return updates;
    }

    /// <summary>Reads the decided updates with their positions, the newest first. It ends after some 25 MB, or at erased ones.</summary>
    public async IAsyncEnumerable<PlacedUpdate> ReadBackAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var end = driver.Access.Read(replica => new AuditTrail<TState>(driver, replica).Mark());
        var position = (long)end.Position;
        var bookmark = end.ToBytes();
        for (var pages = 0; pages < MostPagesBack && bookmark is not null; pages++)
        {
            (var page, bookmark) = await ReadPageAsync(bookmark, cancellationToken).ConfigureAwait(false);
            foreach (var (_, update) in Decode(driver.Table, page)) yield return new PlacedUpdate(--position, update);
        }
    }

    /// <summary>The author of a durable update that no cut covers.</summary>
    public PeerId AuthorOf(Origin key) => key.Source.Peer == _host
        ? AuthorOf(key, driver.Access.Read(replica => AcceptedAnswers<TState>.FindHeader(key, replica.Parts.Feeds)))
        : key.Source.Peer;

    /// <summary>Reads decided updates, the newest first. <c>Next</c> is the bookmark of the following page, if any.</summary>
    public async Task<(byte[] Page, byte[]? Next)> ReadPageAsync(byte[]? bookmark, CancellationToken cancellationToken)
    {
        var from = bookmark is null ? null : Bookmark.Read(bookmark);
        var trail = driver.Access.Read(replica => new AuditTrail<TState>(driver, replica, from) { ReadStored = ReadStored });
        var encryption = driver.Access.Read(static replica => replica.Context.Encryption.ForAnotherThread());
        var reasons = driver.Access.Read(static replica => replica.Context.Modules.OfType<ReasonServer>().Single());
        var lastRead = new Dictionary<Source, List<Batch>>();
        using var page = new MemoryStream();
        while (await trail.NextAsync(cancellationToken).ConfigureAwait(false) is { } confirmation)
        {
            var decisions = confirmation.ReadDecisions();
            await reasons.CompleteAsync(decisions, encryption, cancellationToken).ConfigureAwait(false);
            foreach (var decision in Enumerable.Reverse(decisions))
            {
                var original = decision.Cause is null && decision.Key.Source.Peer != _host
                    ? null
                    : Find(decision, decision.Key.Source, decision.Key.Sequence)
                        ?? Find(decision, decision.Stamp.Source, decision.Sequence);
                Write(page, AuthorOf(decision.Key, original?.Header), decision.Cause is null ? decision : original?.Whole ?? decision);
            }

            if (page.Length >= PageBytes) return (page.ToArray(), trail.Mark().ToBytes());
        }

        return (page.ToArray(), null);

        (BatchHeader Header, Decision Whole)? Find(Decision decision, Source source, ulong sequence)
        {
            // If the storage has no batch of a source, it has no earlier one either.
            if (!lastRead.TryGetValue(source, out var batches) || (batches is not [] && !batches.Exists(Holds)))
                lastRead[source] = batches = ReadStored(source, sequence);
            foreach (var batch in batches.FindAll(Holds))
            {
                var opened = encryption.Open(source, batch);
                if (!opened.IsOpen) continue;
                for (var updates = opened.Updates; updates.MoveNext();)
                {
                    // After a fork, two updates have this sequence.
                    if (updates.Sequence == sequence && updates.WallClock == decision.WallClock)
                        return (batch.Header, decision with { Kind = updates.Kinds[updates.Kind], Payload = updates.Payload.ToArray() });
                }
            }

            return null;

            bool Holds(Batch batch) => batch.Header.FirstSequence <= sequence && sequence <= batch.Header.LastSequence;
        }
    }

    private static void Write(MemoryStream page, PeerId author, Decision decision)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(Fields);
        writer.WritePeerId(author);
        writer.WriteInt64(decision.ServerTime);
        writer.WriteStamp(decision.Stamp);
        writer.WriteUInt64(decision.Sequence);
        writer.WriteInt64(decision.WallClock);

        // Decoding an update that has exhausted the room could do so again.
        writer.WriteString(decision.IsPoison ? "" : decision.Kind ?? "");
        writer.WriteBytes(decision.Payload.Span);
        if (decision.Cause is { } cause) WriteCause(ref writer, cause);
        else writer.WriteNull();
        page.Write(writer.Written);
    }

    private static void WriteCause(ref CborWriter writer, UnappliedCause cause)
    {
        var (reason, kind, decidedBy, detail) = PackedCause.Pack(cause);
        writer.WriteArrayHeader(CauseFields);
        writer.WriteInt32(reason);
        foreach (var text in (ReadOnlySpan<string?>)[kind, decidedBy, detail]) writer.WriteString(text ?? "");
    }

    private static UnappliedCause ReadCause(ref CborReader reader)
    {
        reader.ReadArrayHeader(CauseFields);
        return PackedCause.Unpack(reader.ReadInt32(), ReadText(ref reader), ReadText(ref reader), ReadText(ref reader));

        static string? ReadText(ref CborReader reader) => reader.ReadString() is { Length: > 0 } text ? text : null;
    }

    // A device can write the extension too, but must not pass for somebody else.
    private PeerId AuthorOf(Origin key, BatchHeader? header) =>
        key.Source.Peer == _host && header?.User is { Length: PeerId.Size } alias ? new PeerId(alias) : key.Source.Peer;

    private List<Batch> ReadStored(Source source, ulong last) =>
        driver.Lookup is { } storage ? [.. PageServer.ReadLast(storage, source, last)] : [];
}

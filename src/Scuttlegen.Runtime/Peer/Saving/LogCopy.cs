using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The whole log of a small room, as a host gives it to a device that has not opened the room:
/// <c>[position, cut, snapshot, [[source, chain before, header, body, signature], …]]</c>. Without a cut, its two fields are empty.
/// </summary>
internal static class LogCopy
{
    private const int Fields = 4, BatchFields = 5;

    // A copy has the bytes of the log, not the state. The device finds out for itself what it cannot read.
    private const StateGaps Harmless = StateGaps.Halted | StateGaps.UnreadableSnapshot | StateGaps.PartialSnapshot | StateGaps.NoBeginning
        | StateGaps.LockedConfirmations;

    /// <summary>Copies what a key may have. Needs the lock. The batches may not be durable yet.</summary>
    /// <returns><see langword="null"/> if the log has more bytes, or needs gossip: after a fork, or while the room is in doubt.</returns>
    public static byte[]? TryWrite<TState>(Replica<TState> replica, PeerId reader, int mostBytes)
    {
        var (feeds, _, _, _, gossip) = replica.Parts;
        if (feeds.Proofs.Count > 0 || feeds.HasUnprovableBatches || replica.Authority?.Pause.FindReason() is not null) return null;
        if (replica.Context.Options.Hosting?.IsFilled() == false || replica.Completeness.FindGaps(Harmless) != StateGaps.None) return null;
        var given = Enumerable.Range(0, feeds.Count).Select(index => feeds[index])
            .Where(feed => feed.Source.Peer == reader || gossip.Filter?.IsPrivate(feed.Source) != true)
            .ToList();
        var cut = replica.Snapshots.Offered;
        if (given.Sum(static feed => feed.Bytes) + (cut?.Snapshot.Length ?? 0) > mostBytes) return null;

        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(Fields);
        writer.WriteUInt64(replica.Order?.Chain.End.Position ?? 0);
        writer.WriteBytes(cut?.Chain.ToBytes());
        writer.WriteBytes((cut?.Snapshot ?? default).Span);
        writer.WriteArrayHeader(given.Sum(static feed => feed.BatchCount));
        foreach (var feed in given)
        {
            for (var index = 0; index < feed.BatchCount; index++)
            {
                writer.WriteArrayHeader(BatchFields);
                writer.WriteSource(feed.Source);
                writer.WriteHash64(feed.HashBefore(index).Prefix);
                writer.WriteBytes(feed[index].HeaderBytes);
                writer.WriteBytes(feed[index].BodyBytes);
                writer.WriteBytes(feed.SignatureOf(index).Span);
            }
        }

        return writer.Length > mostBytes ? null : writer.Written.ToArray();
    }

    /// <summary>Writes a copy to a storage that has no batches. A crash leaves none of them, so the next opening does this again.</summary>
    /// <returns>How many updates the copy has decided.</returns>
    /// <exception cref="WireFormatException">The copy is damaged.</exception>
    public static async ValueTask<ulong> StoreAsync(ReadOnlyMemory<byte> copy, IFeedStorage storage, CancellationToken cancellationToken)
    {
        var (position, cut, batches) = Read(copy.Span);
        if (await storage.ReadAsync(cancellationToken).AnyAsync(cancellationToken).ConfigureAwait(false)) return position;
        if (cut is not null) await storage.WriteCutAsync(cut, new Dictionary<Source, ulong>(), cancellationToken).ConfigureAwait(false);
        if (batches is not []) await storage.AppendAsync(batches, cancellationToken).ConfigureAwait(false);
        return position;
    }

    private static (ulong Position, StoredCut? Cut, List<StoredBatch> Batches) Read(ReadOnlySpan<byte> copy)
    {
        var reader = new CborReader(copy);
        reader.ReadMessageHeader(Fields);
        var position = reader.ReadUInt64();
        var cut = new StoredCut(reader.ReadBytes().ToArray(), reader.ReadBytes().ToArray(), Covered: []);
        var batches = new List<StoredBatch>();
        for (var left = reader.ReadArrayHeader(); left > 0; left--)
        {
            reader.ReadArrayHeader(BatchFields);
            var (source, before) = (reader.ReadSource(), reader.ReadHash64());
            batches.Add(new(source, before, reader.ReadBytes().ToArray(), reader.ReadBytes().ToArray(), reader.ReadBytes().ToArray()));
        }

        return (position, cut.Record.IsEmpty ? null : cut, batches);
    }
}

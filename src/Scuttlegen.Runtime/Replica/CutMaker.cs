using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Cuts the log: a snapshot of the state takes the place of the oldest updates. First, call <see cref="Draft"/>, and write the snapshot on
/// any thread (<see cref="CutDraft{TState}.Write"/>). Then call <see cref="Encrypt"/> and <see cref="TrySign"/>, and give the cut to
/// <see cref="CutChoice{TState}.Adopt"/>.
/// </summary>
/// <param name="table">The store's reducers and codecs.</param>
/// <param name="store">The store and room.</param>
/// <param name="genesis">Names the owner of the store; <see langword="null"/> if it has none.</param>
/// <param name="encryption">Encrypts snapshots.</param>
/// <param name="feeds">The feeds.</param>
/// <param name="intake">Knows the blocked authors, and the batches that wait for an admission.</param>
/// <param name="own">This peer's own feed.</param>
/// <param name="timeline">The history.</param>
/// <param name="cuts">The cut with which the log begins.</param>
internal sealed class CutMaker<TState>(
    ReplayTable<TState> table,
    StoreId store,
    Genesis? genesis,
    RoomEncryption encryption,
    FeedSet feeds,
    FeedIntake intake,
    OwnFeed own,
    Timeline<TState> timeline,
    CutChoice<TState> cuts)
{
    /// <summary>Whether the stored cut was lost, and other peers have not made up for it yet (<see cref="LostCut"/>).</summary>
    public required Func<bool> LacksCut { get; init; }

    private CutChain? Current => cuts.Current?.Chain;

    /// <summary>
    /// The only peer that may make the next cut: the one that the last cut names or, before the first cut, the owner. It is
    /// <see langword="null"/> in a store without signatures, where every peer may cut the log. It is also <see langword="null"/> in a
    /// signed store without a genesis, where no peer may.
    /// </summary>
    private PeerId? Cutter => feeds.Signatures.AreRequired ? Current?.Record.NextCutter ?? genesis?.Owner : null;

    /// <summary>Collects the data for a new cut.</summary>
    /// <returns>
    /// <see langword="null"/> if the history or the feeds are still about to change. Then try again after the next turn.
    /// </returns>
    /// <exception cref="CutRefusedException">
    /// This peer is not allowed to cut the log, or the log cannot be cut. The message says why.
    /// </exception>
    public CutDraft<TState>? Draft()
    {
        if (FindObstacle() is { } obstacle) throw new CutRefusedException($"The log was not cut: {obstacle}");

        // Wait while received updates are not merged into the history yet, a replay is running, or another cut is about to take effect.
        if (timeline.HasUnmerged || timeline.Rewriting is not null || cuts.HasNext) return null;

        // Wait while some batches are not covered by a signature yet, or while this peer may have to write updates again that a fork has
        // cut off.
        return feeds.HasUnprovableBatches || intake.MayHaveToReissue ? null : Copy();
    }

    /// <summary>Collects the data as it is now. That is enough to export the state, but not to cut the log.</summary>
    public CutDraft<TState> Copy()
    {
        var copies = ImmutableArray.CreateBuilder<FeedCopy>(feeds.Count);
        for (var i = 0; i < feeds.Count; i++)
        {
            var feed = feeds[i];
            copies.Add(new FeedCopy(feed.Source, feed.Covered, feed.HashBefore(0), feed.LastSequence, feed.Snapshot(feed.BatchCount)));
        }

        return new CutDraft<TState>(
            Current,
            store,
            table,
            timeline.GetHistory(),
            own.Index,
            copies.MoveToImmutable(),
            timeline.Reissues.FindEffective(),
            encryption.ForAnotherThread(),
            FindIncompleteState() ?? FindUnreadableCut());
    }

    /// <summary>Encrypts a new snapshot, if the room has a key.</summary>
    public (RoomKeyId? Key, byte[] Snapshot) Encrypt(byte[] snapshot) => encryption.EncryptSnapshot(snapshot);

    /// <summary>Signs a new cut. Any thread may have computed the arguments.</summary>
    /// <param name="before">The cut with which the log began when the snapshot was drafted.</param>
    /// <param name="written">The snapshot before it was encrypted.</param>
    /// <param name="key">The room key that it is encrypted with.</param>
    /// <param name="snapshot">The encrypted snapshot.</param>
    /// <param name="root">The hash that identifies the snapshot (<see cref="CutRecord.Root"/>).</param>
    /// <param name="now">The wall-clock time, in milliseconds since the Unix epoch.</param>
    /// <returns>
    /// The cut; <see langword="null"/> if the log was cut meanwhile. The snapshot does not continue from that cut, so draft another one.
    /// </returns>
    public CutChain? TrySign(CutChain? before, WrittenSnapshot written, RoomKeyId? key, byte[] snapshot, ChainHash root, long now)
    {
        if (Current != before) return null;

        // The new cut also covers the updates of the last one, so its logical time must not be earlier. The time of the snapshot alone may
        // be earlier, if all newly covered updates arrived late.
        var time = Math.Max(written.Time, before?.Record.Time ?? 0);
        var record = new CutRecord(
            store,
            (before?.Record.Number ?? 0) + 1,
            before?.Cut.Hash,
            written.Updates,
            time,
            now,
            root,
            snapshot.Length,
            key,
            Fingerprint.Of(table),
            NextCutter: written.Owner ?? Cutter ?? own.Source.Peer)
        {
            Forgotten = written.Forgotten,
            Bytes = written.CoveredBytes,
        };
        var bytes = record.ToBytes();
        var signed = new SignedCut(bytes, feeds.Signatures.SignCut(bytes));

        // A later cut in a signed store comes with the proof that this peer may make it. The first cut needs no proof, because the genesis
        // names the owner, who signs it. A store without signatures needs none, because every peer may cut the log.
        return before is not null && genesis is not null && feeds.Signatures.AreRequired
            ? before.Next(signed, genesis.Owner)
            : new CutChain(handovers: [], signed);
    }

    private string? FindObstacle() =>
        !table.HasStateCodec ? "the type of its state has no canonical form."
        : table.StateVersion == 0 ? CutDraft<TState>.NoVersion
        : timeline.Decoder.HasFeedReadingVerifiers ? "a verifier reads earlier updates of a feed, and these would be gone."
        : feeds.Signatures.AreRequired && Cutter is null
            ? "only the owner of a store can cut it, and this store was opened without a genesis."
        : Cutter is { } cutter && cutter != own.Source.Peer ? $"only {cutter} may cut it."
        : FindIncompleteState() is { } incomplete ? incomplete
        : !intake.Blocked.IsEmpty ? "this peer has blocked an author, so its state lacks updates that count for others."
        : intake.WaitingCount > 0 ? "batches wait for an admission of this peer."
        : null;

    private string? FindIncompleteState() =>
        LacksCut() ? "its last snapshot was damaged, so its state lacks updates. Connect it to a peer that has the snapshot."
        : cuts.IsLocked ? "its last snapshot is encrypted with a room key that is missing here."
        : cuts.LacksBeginning
            ? "the store begins with the state of another store, which this peer lacks. "
                + "Open it with StoreOptions.Beginning, or connect it to a peer that has that state."
        : timeline.Halt is not null ? "the history is halted, so its state lacks updates."
        : cuts.Current?.IsPartial == true
            ? "the last snapshot has members of the state that this version of the application does not know. Update the application."
        : null;

    // In a store without signatures, anybody can forge such a cut. So it is no obstacle for good: GiveUpUnreadable overrides it.
    private string? FindUnreadableCut() => cuts.Unreadable is { } cut
        ? $"this peer cannot read the snapshot of cut {cut.Event.Number}, and the updates in it would be lost. {cut.Event.Reason}"
        : null;
}

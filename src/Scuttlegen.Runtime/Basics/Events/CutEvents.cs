using System.Collections.Immutable;

namespace Scuttlegen;

/// <summary>
/// The log of this store was compacted, by this peer or another one. It now begins with a new snapshot of the state. The updates that the
/// snapshot covers are no longer in <c>History</c>. All other updates are applied after the snapshot, even if their stamps are older.
/// </summary>
/// <param name="Number">The number of the cut: 1 for the first one.</param>
/// <param name="Updates">How many updates the snapshot covers.</param>
/// <param name="Bytes">The size of the snapshot, in bytes.</param>
/// <param name="Made">When the cut was made, by the clock of the peer that made it.</param>
public sealed record LogCut(long Number, long Updates, long Bytes, DateTimeOffset Made) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"The log now begins with a snapshot of {Bytes} bytes, which covers {(Updates == 1 ? "1 update" : $"{Updates} updates")}.";
}

/// <summary>
/// The snapshot with which the log began was damaged, and the log does not hold all updates that it covered. So the state lacks these
/// updates, and the later ones of the same authors. The later ones are kept in the storage. They count again, and reach other peers, once
/// another peer has sent the snapshot or the covered updates. Until then this peer does not compact the log. Raised at each opening.
/// </summary>
/// <param name="WaitingUpdates">How many stored updates were waiting for the missing ones when the store was opened.</param>
public sealed record CutMissing(long WaitingUpdates) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"The snapshot with which the log began was damaged, so the state is incomplete. {WaitingUpdates} later updates are kept, and wait "
        + "for it. Connect to a peer that has the snapshot, or restore a backup.";
}

/// <summary>
/// The store begins with the state of another store (<see cref="StoreOptions.Beginning"/>), and this peer does not have that state yet.
/// Until it gets that state, it shows only the effect of updates that were written in this store. In a room without a key, it gets the
/// state from other peers. In a room with a key, the application has to set <see cref="StoreOptions.Beginning"/> at each peer.
/// </summary>
public sealed record BeginningMissing : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        "This store begins with the state of another one, which this peer does not have yet. Set StoreOptions.Beginning, or connect to a "
        + "peer that has it. In a room with a key, only StoreOptions.Beginning helps.";
}

/// <summary>
/// The log was compacted before other peers had got some updates of this peer, for example because this peer was offline for long. These
/// updates still take effect. But they are now reduced after everything that the compaction covers. So this peer's state may change.
/// </summary>
/// <param name="Number">The number of the cut.</param>
/// <param name="Stamps">The stamps of the updates, in order.</param>
public sealed record UpdatesFollowCut(long Number, ImmutableArray<Stamp> Stamps) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        (Stamps is [var only] ? $"This peer's update {only:S} is" : $"{Stamps.Length} updates of this peer, from {Stamps[0]:S} on, are")
        + " now reduced after everything that the log's snapshot covers.";
}

/// <summary>
/// Two peers compacted the log without knowing of each other, and all peers now go on from only one of the two snapshots. The chosen
/// snapshot lacks some updates that the discarded one covers, and this peer has already deleted them. These updates come back if another
/// peer still has them. Otherwise they are lost, and only their authors can tell what is missing in the state.
/// </summary>
/// <param name="Number">The number of the cut with which the log begins now.</param>
/// <param name="Missing">The authors whose updates are missing, with the number of these updates.</param>
public sealed record SnapshotLacksUpdates(long Number, ImmutableDictionary<PeerId, long> Missing) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        "Two peers cut the log without knowing of each other. "
        + "The snapshot that all peers use now lacks updates that were deleted because of the other: "
        + string.Join(", ", Missing.OrderBy(static missing => missing.Key).Select(static missing => $"{missing.Value} of {missing.Key}"))
        + ". They are lost unless another peer still has them.";
}

/// <summary>
/// This peer has found updates of its own on a disk that was copied or restored from a backup. Their effect may be missing in the state. A
/// compaction has replaced the part of the feed where these updates belong by a snapshot, and the log no longer lists the updates of that
/// part. So no peer can tell which of the found updates the snapshot contains. It may contain some, such as those that all peers had
/// received before the disk was copied. Writing these again would apply them twice, so the store writes none of the found updates again.
/// Compare the actions with the state, and dispatch those again that are missing and still wanted. But do not dispatch actions again whose
/// effect was erased on purpose. The event also lists an undo whose reversed update a rival compaction has deleted.
/// </summary>
/// <param name="Source">The source under which this peer wrote them.</param>
/// <param name="Count">The number of updates.</param>
/// <param name="Actions">The actions of these updates, as far as this peer can read them.</param>
public sealed record UpdatesLeftBehind(Source Source, int Count, ImmutableArray<object> Actions) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"{(Count == 1 ? "1 update" : $"{Count} updates")} that this peer wrote as {Source:S} may be missing in the log's snapshot. "
        + "Its disk was copied or restored, and the log no longer says which updates it had in this part of the feed.";
}

/// <summary>
/// The log was compacted, but this peer cannot go on from the snapshot. It keeps its own log, and stores and sends updates as before. Its
/// state may differ from that of other peers.
/// </summary>
/// <param name="Number">The number of the cut.</param>
/// <param name="Reason">A sentence that says why this peer cannot read the snapshot.</param>
public sealed record CutNotReadable(long Number, string Reason) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"The log was cut, but this peer cannot read the snapshot. {Reason}";
}

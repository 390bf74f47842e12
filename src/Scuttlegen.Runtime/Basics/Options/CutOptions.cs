namespace Scuttlegen;

/// <summary>
/// Says which updates a compaction covers, when peers delete these updates, and how often a store compacts its log by itself.
/// </summary>
public sealed record CutOptions
{
    /// <summary>
    /// The compaction covers updates that are older than this. The default is 30 days; zero covers everything. If a peer was offline for a
    /// shorter time, its updates still get their usual places in the order. If it was offline for longer, its older updates are applied
    /// after all that the snapshot covers.
    /// </summary>
    public TimeSpan OlderThan { get; init; } = TimeSpan.FromDays(30);

    /// <summary>
    /// How long peers keep covered updates in their storages. Each compaction makes peers delete the updates that an earlier compaction has
    /// covered, if that earlier compaction is older than this. Peers that keep the history (<see cref="StoreOptions.KeepsHistory"/>) delete
    /// nothing. The default is 180 days. If the value is zero, peers delete everything that the new compaction covers.
    /// </summary>
    /// <remarks>
    /// A peer whose disk was copied or restored from a backup may have written updates that no other peer has. These take effect if they
    /// arrive before the other peers delete that part of the feed. If they arrive later, they are lost.
    /// </remarks>
    public TimeSpan Remember { get; init; } = TimeSpan.FromDays(180);

    /// <summary>
    /// Whether to compact although this peer has not read all that the compaction covers. An update may be damaged, need a missing room
    /// key, or have a kind or members that a later version of the application has added. A later version may have other reducers and
    /// guards, or have made a snapshot that this peer cannot read. All peers then go on from this peer's state, and the unread data is
    /// lost. The default is <see langword="false"/>.
    /// </summary>
    public bool GiveUpUnreadable { get; init; }

    /// <summary>
    /// How often the store compacts its log by itself. Only used in <see cref="StoreOptions.Cuts"/>. The default is 30 days, the minimum
    /// one hour. The store waits that long after the last compaction, whichever peer made it.
    /// </summary>
    public TimeSpan Every { get; init; } = TimeSpan.FromDays(30);

    /// <summary>Whether a host makes the cut by itself. It then keeps the pruned updates, unless the store has scheduled cuts.</summary>
    internal bool IsCheckpoint { get; init; }

    /// <exception cref="ArgumentException">An option is out of range.</exception>
    internal void Validate()
    {
        Option.Require(OlderThan >= TimeSpan.Zero, nameof(OlderThan), "zero or more", OlderThan);
        Option.Require(Every >= TimeSpan.FromHours(1), nameof(Every), "at least one hour", Every);
        Option.Require(Remember >= TimeSpan.Zero, nameof(Remember), "zero or more", Remember);
    }
}

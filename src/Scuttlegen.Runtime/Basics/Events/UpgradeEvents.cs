namespace Scuttlegen.Upgrades;

/// <summary>
/// This version of the application is too old for the store, so this peer's state may differ from that of other peers. The peer cannot read
/// the snapshot of the log, an owner requires a later version, or a later version of Scuttlegen has written updates. The peer keeps all
/// that it has written, and catches up after the upgrade.
/// </summary>
/// <param name="Reason">A sentence that says why this version is too old.</param>
public sealed record UpgradeNeeded(string Reason) : StoreEvent
{
    /// <summary>
    /// The version of the application that an owner requires (<c>MinimumVersionRaised</c>); <see langword="null"/> if the upgrade is needed
    /// for another reason.
    /// </summary>
    public int? MinimumVersion { get; init; }

    /// <inheritdoc/>
    public override string Message => $"This peer needs an upgrade of the application. {Reason}";
}

/// <summary>
/// The log now begins with a snapshot that may have lost or changed data. An older version of the application has made it, or a peer that
/// had given up the right to compact. This peer uses the snapshot, as all peers do. Until a compaction forgets the covered updates,
/// <c>ReadCoveredHistoryAsync</c> returns them, so that the application can dispatch again what is missing.
/// </summary>
/// <param name="Number">The number of the cut.</param>
/// <param name="Reason">A sentence that says what is wrong with the snapshot.</param>
public sealed record SnapshotSuspect(long Number, string Reason) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"The snapshot of cut {Number} may have lost or changed data. {Reason}";
}

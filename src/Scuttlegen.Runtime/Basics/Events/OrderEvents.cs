namespace Scuttlegen.Sync;

/// <summary>
/// Updates that this peer showed as confirmed are pending again. The authority has contradicted itself, because its storage was restored
/// from a backup or copied, and its other chain of confirmations has won. It decides these updates again, possibly with other results.
/// </summary>
/// <param name="Updates">How many updates have lost their verdicts. If a snapshot brings the other chain, more may have.</param>
public sealed record ConfirmationsLost(long Updates) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"The authority has taken back its verdicts on {Updates} updates, because its storage was restored or copied.";
}

/// <summary>
/// This peer is the authority, but confirms nothing, because it might contradict earlier confirmations. Updates stay pending meanwhile.
/// </summary>
/// <param name="Reason">Sentences that say why, and what to do.</param>
public sealed record AuthorityPaused(string Reason) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"The authority confirms nothing. {Reason}";
}

/// <summary>
/// This peer is the authority, and has rejected an update that ran out of memory or stack, or that killed the process twice. The store goes
/// on. Bound the work of the reducer, or add a guard.
/// </summary>
/// <param name="Stamp">The stamp of the update. Its source names the author.</param>
/// <param name="Kind">The kind of the update.</param>
/// <param name="Detail">The failure that the update has caused.</param>
public sealed record PoisonUpdateRejected(Stamp Stamp, string? Kind, string Detail) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"Update {Stamp:S} ({Kind}) of peer {Stamp.Source.Peer} was rejected: {Detail}";
}

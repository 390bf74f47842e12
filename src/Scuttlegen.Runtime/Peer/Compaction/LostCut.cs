using System.Collections.Immutable;

namespace Scuttlegen;

/// <summary>
/// Waits until other peers have made up for a cut that was lost to damage (<see cref="StoredCut.IsLost"/>). They may send that cut, a later
/// one, or the covered updates themselves. Meanwhile the storage keeps the mark of the loss, so that the next opening knows of it, too.
/// </summary>
/// <param name="covered">How far the feeds are known to have reached; empty if nothing is known.</param>
/// <param name="feeds">The feeds.</param>
/// <param name="intake">Knows the blocked authors, and the batches that follow gaps.</param>
internal sealed class LostCut(ImmutableArray<CoveredPart> covered, FeedSet feeds, FeedIntake intake)
{
    // The last cut that this peer has adopted, but not stored, because it covers too little and would replace the mark.
    private (StoredCut Cut, KeyValuePair<Source, ulong>[] Forgotten)? _heldBack;

    /// <summary>The event that tells the application. Read it first when all stored batches are loaded.</summary>
    public CutMissing Event => field ??= new CutMissing(intake.UpdatesAfterGaps);

    /// <summary>Whether nothing is missing any more. Until then, takes new cuts out of the output. Then puts the last one back.</summary>
    /// <param name="current">The cut with which the log begins now.</param>
    /// <param name="output">The output of this turn.</param>
    public bool TryEnd(CutChain? current, TurnOutput output)
    {
        if (output.Cut is { } cut) _heldBack = (cut, [.. output.Forgotten]);
        if (!(covered.IsEmpty ? current?.Record.Updates > 0 : covered.All(IsReached)))
        {
            if (output.Cut is not null) output.Forgotten.Clear();
            output.Cut = null;
            return false;
        }

        output.Cut = _heldBack?.Cut;
        foreach (var (source, sequence) in _heldBack?.Forgotten ?? []) output.Forgotten[source] = sequence;
        return true;
    }

    // The feeds of blocked authors and frozen feeds do not grow, so waiting for them would never end.
    private bool IsReached(CoveredPart part) =>
        (feeds.TryGet(part.Source, out var feed) && (feed.LastSequence >= part.Sequence || feed.IsFrozen))
        || intake.Blocked.Contains(part.Source.Peer);
}

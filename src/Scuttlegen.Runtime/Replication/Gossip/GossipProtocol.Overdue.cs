namespace Scuttlegen.Gossip;

/// <content>
/// Overdue answers. On a slow link an answer outlasts its timeout, and the heartbeats behind it are late too, so its sender seems gone.
/// This peer then stops waiting, but goes on with the pull if the answer arrives before another pull is sent.
/// </content>
internal sealed partial class GossipProtocol
{
    // The pull or comparison for which this peer has stopped waiting. While it is set, only greetings are sent in place of pulls.
    private PullUnderWay? _overdue;

    private void StopWaiting(PullUnderWay pull, TimeSpan now)
    {
        if (!pull.WaitsForToken) _overdue = pull;
        (_pull, Missing) = (null, 0);
        PlanPull(null, now);
    }

    /// <summary>If an answer is the overdue one, makes its request the awaited one again.</summary>
    private bool TryResume(Source from, uint request, TimeSpan now)
    {
        if (_overdue is not { } overdue || overdue.From != from || overdue.Request != request) return false;

        // The offer of a better cut may have gone unnoticed meanwhile. So only a further pull shows that this peer has caught up.
        _pullMayBeIncomplete = true;
        PlanPull(_pull?.From ?? from, now);
        (_pull, _overdue) = (overdue, null);
        return true;
    }
}

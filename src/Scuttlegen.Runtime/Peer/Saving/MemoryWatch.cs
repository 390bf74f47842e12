using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;

namespace Scuttlegen;

/// <summary>Logs once if a store keeps very many updates in memory, with the reason and the way out.</summary>
internal sealed class MemoryWatch<TState>(Replica<TState> replica, ILogger logger) : Module
{
    // A store that frees its updates keeps about a quarter as many at most.
    private const int KeptPerLimit = 4;

    private readonly Timeline<TState> _timeline = replica.Parts.Timeline;
    private (int Updates, long Bytes) _checked;
    private bool _hasLogged;

    private UnloadLimits Limits => _timeline.Memory.Limits;

    public override void TurnStored(TimeSpan now)
    {
        var present = (Updates: _timeline.Count, Bytes: replica.Parts.Feeds.AppendedBytes);
        if (_hasLogged || !Limits.AreReachedBy(16L * (present.Updates - _checked.Updates), 16 * (present.Bytes - _checked.Bytes))) return;
        _checked = present;

        var parts = CountParts();
        var kept = parts.Sum(static part => part.Count);
        if (kept < (long)KeptPerLimit * Limits.Updates) return;
        _hasLogged = true;
        logger.ManyUpdatesKept(kept, parts.MaxBy(static part => part.Count).Reason);
    }

    private (long Count, string Reason)[] CountParts()
    {
        var (evidence, order) = (replica.Parts.Feeds.Evidence, replica.Order);
        var (local, pending) = (_timeline.GetHistory().FindLocalActions(), _timeline.PendingCount);
        var firstLoaded = _timeline.Count - _timeline.LoadedCount;
        var loadedLocal = local.Count(position => position >= firstLoaded && position < _timeline.Count - pending);
        return
        [
            (_timeline.LoadedCount - pending - loadedLocal, ExplainLoaded()),
            (local.Count, "They are local actions, which no storage has. Dispatch fewer, or open the store again."),
            (pending, "They wait for their verdicts. Check the authority's health and its connections."),
            (order?.Shown.Rejections.Count ?? 0, "The authority has rejected them. Compact the log."),
            (evidence.Sources.SelectMany(evidence.Of).Sum(static cutOff => (long)cutOff.Batch.Header.Count),
                "A fork or a block has cut them off. Compact the log."),
        ];
    }

    private string ExplainLoaded()
    {
        if (!_timeline.Memory.IsUnloading) return "Its storage cannot find single updates. Use UseSqlite with a file for each store.";
        if (_timeline.Halt is not null) return "Its history is halted. Remove the cause, and open the store again.";
        if (_timeline.Decoder.Verifier.ReadsFeeds) return "A verifier reads earlier updates. Use a guard instead.";
        if (_timeline.Decoder.Locked.Count > 0) return "A room key is missing. Add it.";
        if (replica.Order?.Unreadable is not null) return "It cannot read an accepted update. Upgrade the application.";
        return replica.Order is null
            ? "A compaction or a fork has made it read them. It frees them soon."
            : "A feed or the authority's storage was restored or copied, or a confirmation is missing. Compact the log.";
    }
}

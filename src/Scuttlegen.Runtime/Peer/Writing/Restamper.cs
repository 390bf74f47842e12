using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Takes back the stamps that this peer has given while its clock was far ahead. Times in a feed never go back, so it forks the feed before
/// them: a fork is the one way to end a feed that all versions know. The <see cref="Reissuer{TState}"/> writes the updates again.
/// </summary>
internal sealed class Restamper<TState>(
    ModuleContext context, ReplayTable<TState> table, FeedSet feeds, FeedIntake intake, OwnFeed own, Timeline<TState> timeline)
{
    private RestampRequest? _request;

    // Whether a restamp, of any peer, has removed updates that this peer's logical time still follows.
    private bool _mayTurnBack;

    /// <summary>Whether a request waits for the next turn.</summary>
    public bool IsDue => _request is not null && timeline.Rewriting is null;

    public required Func<long> WallClock { get; init; }

    public required Action<string> ChangeSource { get; init; }

    public required Action PassOnFeedChanges { get; init; }

    public required Action HandOutBatches { get; init; }

    /// <summary>The feeds of this peer's key that end after a logical time.</summary>
    public IEnumerable<Feed> OwnFeedsAfter(ulong time) => feeds.EndingAfter(time).Where(feed => feed.Source.Peer == own.Source.Peer);

    /// <summary>The latest logical time that a peer with this clock accepts.</summary>
    public ulong LatestAcceptedAt(long wallClock) => ulong.CreateSaturating((UInt128)own.TimeAt(wallClock) + context.Options.MaxClockLead);

    /// <summary>Asks a store without an authority to restamp in one of its next turns.</summary>
    public RestampRequest Request() => _request ??= new RestampRequest();

    public void Follow(List<FeedChange> changes)
    {
        foreach (var change in changes) _mayTurnBack |= change.Removed.Count > 0 && feeds.IsRestamped(change.Feed.Source);
    }

    /// <summary>Takes back the stamps that both the authority and this peer's clock find too far ahead.</summary>
    public void FollowAuthority(ConfirmedOrder<TState> order, ulong limit)
    {
        if (own.LastTime <= limit) return;
        var now = own.TimeAt(WallClock());
        var latest = Math.Max(limit, feeds.LatestAcceptedTime);
        if (now > limit || own.LastTime <= latest) return;

        // No new update may come between the fork and the updates that are written again.
        if (timeline.Rewriting is not null || !own.Outbox.IsEmpty) return;
        ForkAfter(latest, "its clock was far ahead, so the authority does not accept its stamps");
        feeds.ForgetTimesAfter(latest);
        order.LatestLocalTime = own.TurnBackTo(now);
        order.Rebuild();
    }

    /// <summary>Without an authority: serves the request, and lets the logical time go back to that of the remaining updates.</summary>
    /// <returns>Whether this turn must re-issue and merge, because a new update would not come last in the present history.</returns>
    public bool EndTurn()
    {
        if (timeline.Rewriting is not null) return false;
        if (_request is { } request && TryServe(request)) (request.IsServed, _request) = (true, null);
        if (!_mayTurnBack || !own.Outbox.IsEmpty) return false;
        _mayTurnBack = false;
        feeds.ForgetTimesAfter(ulong.MaxValue);
        own.NoteLocal(timeline.MoveLocalActionsTo(own.TurnBackTo(own.TimeAt(WallClock()))));
        return true;
    }

    private bool TryServe(RestampRequest request)
    {
        var latest = feeds.LatestAcceptedTime;

        // The feed must be durable up to the fork. Later updates need not be, or a peer that writes without pause would wait for ever.
        if (!own.Outbox.IsEmpty && own.LastTime > latest && own.Feed.LastTime <= latest) return false;
        HandOutBatches();
        if ((request.Obstacle = FindObstacle(latest)) is not null || own.LastTime <= latest) return true;
        var count = BatchesAfter(latest).Sum(static item => item.Batch.Header.Count);
        if (own.Feed.LastTime > latest) own.Outbox.LeaveStoringBehind();
        ForkAfter(latest, "its clock was far ahead, so other peers do not accept its stamps");
        if (OwnFeedsAfter(latest).Any()) request.Obstacle = "The store has no room for another fork proof.";
        (request.Count, _mayTurnBack) = (count, true);
        return true;
    }

    private string? FindObstacle(ulong latest)
    {
        if (feeds.IsCutTooFarAhead)
            return "The log was compacted up to a time that is far ahead of this clock. If the clock is right, raise MaxClockLead.";
        if (!OwnFeedsAfter(latest).Any()) return null;
        if (feeds.EndingAfter(latest).FirstOrDefault(feed => feed.Source.Peer != own.Source.Peer) is { } other)
        {
            return $"Updates of peer {other.Source.Peer} are far ahead too, so this clock may be slow. "
                + "If it is right, block that peer during the call. This peer's updates then come before those of that peer.";
        }

        var (date, entries) = (WallClock(), new List<LogEntry>());
        foreach (var (feed, batch) in BatchesAfter(latest))
        {
            if (!context.Encryption.Open(feed.Source, batch).IsOpen) return "The room key of some updates is missing. Add it first.";
            timeline.Decoder.DecodeBatch(batch, feed.Source, feed.Index, entries);
        }

        entries.RemoveAll(static entry => entry.Cause is not null);
        if (entries.Exists(entry => entry.Action is ActionGroup all ? all.Parts.Any(part => ReadsFeed(part.Kind)) : ReadsFeed(entry.Kind)))
            return "One of them has a verifier that reads earlier updates of the feed, which the new feed would lack.";
        var newSource = own.Source with { Incarnation = ~own.Source.Incarnation };
        return entries
            .Select((entry, i) => new LogEntry(
                entry.Action, entry.Kind, own.TimeAt(date) + (uint)i, (uint)i + 1, Math.Clamp(date, 0, entry.WallClock), entry.Source))
            .Select(entry => timeline.Decoder.Verifier.FindRefusal(in entry, newSource))
            .FirstOrDefault(static refusal => refusal is not null) is { } refused
            ? $"With a new source and date, the action '{refused.Kind}' would be lost: {refused.Reason}."
            : null;

        bool ReadsFeed(int kind) => !table.Hooks.IsEmpty && table.Hooks[kind].HasFlag(KindHooks.FeedPrefix);
    }

    private IEnumerable<(Feed Feed, Batch Batch)> BatchesAfter(ulong time) => OwnFeedsAfter(time).SelectMany(
        feed => Enumerable.Range(0, feed.BatchCount).Skip(feed.CountBatchesUntil(time)).Select(index => (feed, feed[index])));

    private void ForkAfter(ulong time, string reason)
    {
        var wrong = OwnFeedsAfter(time).ToList();
        if (wrong.Contains(own.Feed)) ChangeSource(reason);
        foreach (var feed in wrong) intake.AdoptFound(Fork(feed, feed.CountBatchesUntil(time)), reason);
        PassOnFeedChanges();
    }

    /// <summary>Signs a rival of a batch. Only its header and hash leave this method. Its date makes the real branch the oldest.</summary>
    private ForkProof Fork(Feed feed, int index)
    {
        var header = feed[index].Header;
        var builder = new BatchBuilder();
        builder.TryAdd(ForkProof.RivalKind, header.BaseTime, BatchHeader.MaxWallClock, payload: []);
        var rival = ChainedBatch.Create(builder.Seal(header.FirstSequence), feed.HashBefore(index));
        var signed = feeds.Signatures.Sign(feed.Source, rival.Batch, rival.After);
        if (feed.FirstSignedFrom(index) < 0) feeds.SignEnd(feed);
        return ForkProof.Create(
            context.Store, feed.Source, rival.Before, ForkBranch.Of([.. feeds.RunFrom(feed, index)]), ForkBranch.Of([signed]));
    }
}

/// <summary>The outcome of a call of <c>RestampAsync</c>. All members need the store's lock.</summary>
internal sealed class RestampRequest
{
    public bool IsServed { get; set; }

    public int Count { get; set; }

    /// <summary>Why the updates were left as they are, if they were.</summary>
    public string? Obstacle { get; set; }
}

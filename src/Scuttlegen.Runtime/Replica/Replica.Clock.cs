using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>Takes back the stamps that a device has given while its clock was far ahead.</content>
internal sealed partial class Replica<TState>
{
    private const string WrongClock = "its clock was far ahead, so the authority does not accept its stamps";

    /// <summary>The feeds of this peer's key that end after a logical time.</summary>
    public IEnumerable<Feed> OwnFeedsAfter(ulong time) =>
        _feeds.SourcesOf(Self.Peer).Select(_feeds.GetOrAdd).Where(feed => feed.BatchCount > 0 && feed.LastTime > time);

    /// <summary>
    /// Forks this key's feeds before the stamps that both the authority and this peer's clock find too far ahead. Times in a feed never go
    /// back, and a fork is the one way to end a feed that all versions know. The <see cref="Reissuer{TState}"/> does the rest.
    /// </summary>
    private void TakeBackWrongStamps()
    {
        if (Conditions.TimeLimit is not { } limit || Order is null || !Table.OrdersByClock || _own.LastTime <= limit) return;
        var now = _own.TimeAt(ReadWallClock());
        var latest = Math.Max(limit, _feeds.LatestAcceptedTime);
        if (now > limit || _own.LastTime <= latest) return;

        // No new update may come between the fork and the updates that are written again.
        if (_gossip.IsPulling || Rewriting is not null || !_own.Outbox.IsEmpty) return;
        var wrong = OwnFeedsAfter(latest).ToList();
        if (wrong.Contains(_own.Feed)) ChangeSource(WrongClock);
        foreach (var feed in wrong) _intake.AdoptFound(Fork(feed, feed.CountBatchesUntil(latest)), WrongClock);
        PassOnFeedChanges();
        _feeds.ForgetTimesAfter(latest);
        Order.LatestLocalTime = _own.TurnBackTo(now);
        Order.Rebuild();
    }

    /// <summary>Signs a rival of a batch. Only its header and hash leave this method. Its date makes the real branch the oldest.</summary>
    private ForkProof Fork(Feed feed, int index)
    {
        var header = feed[index].Header;
        var builder = new BatchBuilder();
        builder.TryAdd("$void", header.BaseTime, BatchHeader.MaxWallClock, payload: []);
        var rival = ChainedBatch.Create(builder.Seal(header.FirstSequence), feed.HashBefore(index));
        var signed = _feeds.Signatures.Sign(feed.Source, rival.Batch, rival.After);
        return ForkProof.Create(
            StoreId, feed.Source, rival.Before, ForkBranch.Of([.. _feeds.RunFrom(feed, index)]), ForkBranch.Of([signed]));
    }
}

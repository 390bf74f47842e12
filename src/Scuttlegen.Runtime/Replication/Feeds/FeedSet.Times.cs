namespace Scuttlegen;

/// <content>Which logical times the feeds accept.</content>
internal sealed partial class FeedSet
{
    // Devices count on from the authority's last time, whatever their clocks say. This lead is ten seconds, or a million updates.
    private const ulong LeadAfterTimeKeeper = 1 << 20;

    /// <summary>The peer whose times are always accepted: the authority.</summary>
    public PeerId? TimeKeeper { get; set; }

    /// <summary>Whether the store orders by the clock, because its attribute says so, or because its log was written so.</summary>
    public bool OrdersByClock => LastTime >= _timeLimit.ClockOrderFrom;

    /// <summary>Whether the store orders by the clock, or may come to do so.</summary>
    public bool MayOrderByClock => _timeLimit.ClockOrderFrom < ulong.MaxValue;

    /// <summary>Whether the store orders by the clock, and this peer goes on from the authority's times whatever its clock says.</summary>
    public bool FollowsTimeKeeper => OrdersByClock && TimeKeeper is not null;

    /// <summary>The latest time that a batch of any other peer may have now.</summary>
    public ulong LatestAcceptedTime => Math.Max(_timeLimit.Latest(LastTime, _cutTime), LatestAfterTimeKeeper);

    /// <summary>Whether peers with this clock refuse the cut with which the log begins. A signed cut may have any time.</summary>
    public bool IsCutTooFarAhead => !Signatures.AreRequired && _cutTime > _timeLimit.Latest(LastTime, cutTime: 0);

    private ulong LatestAfterTimeKeeper => FollowsTimeKeeper
        ? _feeds.Max(feed => feed.Source.Peer == TimeKeeper ? feed.LastTime : 0) + LeadAfterTimeKeeper
        : 0;

    /// <summary>The feeds with batches after a logical time.</summary>
    public IEnumerable<Feed> EndingAfter(ulong time) => _feeds.Where(feed => feed.BatchCount > 0 && feed.LastTime > time);

    /// <inheritdoc cref="ForkProof.IsRestamp"/>
    public bool IsRestamped(Source source) => Proofs.Of(source)?.IsRestamp == true;

    /// <summary>Lowers <see cref="LastTime"/>, so that new updates do not follow batches that are gone or too far ahead.</summary>
    public void ForgetTimesAfter(ulong time) => LastTime = Math.Max(_cutTime, _feeds.Max(feed => LastTimeUntil(feed, time)));

    // The last batch of a feed may be only in the storage.
    private static ulong LastTimeUntil(Feed feed, ulong time)
    {
        if (feed.BatchCount > 0 && feed.LastTime <= time) return feed.LastTime;
        return feed.CountBatchesUntil(time) is > 0 and var count ? feed[count - 1].Header.LastTime : 0;
    }

    private string? FindFaultInTime(ulong time, ulong lastTime) =>
        _timeLimit.FindFault(time, lastTime, _cutTime) is { } fault && time > LatestAfterTimeKeeper ? fault : null;
}

using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// Says how much history a checkpoint keeps, and when one is due only for that. A cut prunes what an old enough cut has covered, so a room
/// that is hardly used needs two: one that covers its updates, and one that prunes them. All members need the store's lock.
/// </summary>
/// <param name="encryption">Opens batches, to read their dates.</param>
/// <param name="order">The host's confirmed order.</param>
/// <param name="feedSet">The host's feeds.</param>
/// <param name="length">How long the history is kept, in milliseconds.</param>
internal sealed class Horizon<TState>(RoomEncryption encryption, ConfirmedOrder<TState> order, FeedSet feedSet, double length)
{
    // To prune, a peer has to rewrite its file. So the limit of pruning moves in steps.
    private readonly double _step = Math.Clamp(length / 8, 1, TimeSpan.FromDays(7).TotalMilliseconds);
    private (SignedCut? Cut, bool HasTail)? _planned;

    /// <summary>The wall-clock time from which a checkpoint would prune something; <see langword="null"/> if none would.</summary>
    public long? PruneAt { get; private set; }

    /// <summary>The wall-clock time by which a checkpoint has to cover the tail; <see langword="null"/> if there is no tail.</summary>
    public long? CoverAt { get; private set; } = 0;

    /// <summary>The <see cref="CutOptions.Remember"/> of a checkpoint.</summary>
    public TimeSpan RememberAt(long now) => TimeSpan.FromMilliseconds(Math.Min(length + (now % _step), now + 1));

    public void Plan()
    {
        var present = (order.Start.Cut, HasTail: order.Chain.End.Position > order.Start.Covered.End.Position);
        if (present == _planned) return;
        _planned = present;
        var feeds = Enumerable.Range(0, feedSet.Count).Select(index => feedSet[index]).ToList();
        var covered = feeds.SelectMany(static feed => feed.Covered?.Ends ?? []).Min(static end => (long?)end.WallClock);
        PruneAt = covered is { } time ? (long)Math.Ceiling((Math.Floor((time + length) / _step) + 1) * _step) : null;
        var written = feeds.Where(feed => present.HasTail && feed.BatchCount > 0 && order.IsAuthority(feed.Source.Peer)).Min(FindFirstDate);
        CoverAt = written + (long)_step;
    }

    private long? FindFirstDate(Feed feed)
    {
        var opened = encryption.Open(feed.Source, feed[0]);
        return opened.IsOpen ? opened.Updates.WallClock : null;
    }
}

using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// Tells when the updates after the last cut were written, in milliseconds since the Unix epoch. It decodes only the ends of the feeds,
/// because the log may be long. It needs no lock.
/// </summary>
internal sealed class FeedAges<TState>(CutDraft<TState> log)
{
    private readonly UpdateDecoder<TState> _decoder = UpdateDecoder<TState>.Quiet(log.Table, log.Encryption);

    /// <summary>
    /// The date of the first update in the history's order, leaving out future dates. A cut covers only a beginning of the history, so an
    /// older date further on, from a wrong clock, does not count.
    /// </summary>
    public long? FindBeginning(long now)
    {
        var firstBatches = Enumerable.Range(0, log.Feeds.Length).SelectMany(index => Decode(index, after: 0));
        var dated = firstBatches.Where(update => update.WallClock <= now).ToList();
        return dated.Count == 0 ? null : dated.MinBy(static update => update.Time).WallClock;
    }

    /// <summary>Lists the peers whose feeds end between two dates.</summary>
    public HashSet<PeerId> ListAuthors(long from, long until)
    {
        var authors = new HashSet<PeerId>();
        for (var i = 0; i < log.Feeds.Length; i++)
        {
            var feed = log.Feeds[i];
            if (feed.LastSequence == 0) continue;
            var last = Decode(i, after: feed.LastSequence - 1);
            if (last.Exists(update => update.WallClock >= from && update.WallClock <= until)) authors.Add(feed.Source.Peer);
        }

        return authors;
    }

    /// <summary>Decodes the first batch of a feed that ends after a sequence, if there is one.</summary>
    private List<LogEntry> Decode(int index, ulong after)
    {
        var feed = log.Feeds[index];
        var updates = new List<LogEntry>();
        using var batches = feed.Batches.After(after).GetEnumerator();
        if (batches.MoveNext()) _decoder.DecodeBatch(batches.Current, feed.Source, index, updates);
        return updates;
    }
}

using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// Tells when the updates after the last cut were written, in milliseconds since the Unix epoch. It decodes only the ends of the feeds,
/// because the log may be long. It needs no lock.
/// </summary>
internal sealed class FeedAges<TState>(CutDraft<TState> log)
{
    private readonly UpdateDecoder<TState> _decoder = UpdateDecoder<TState>.Quiet(log.Table, log.Encryption);

    public bool HasUpdatesBefore(long date)
    {
        for (var i = 0; i < log.Feeds.Length; i++)
        {
            if (Decode(i, after: 0).Exists(update => update.WallClock < date)) return true;
        }

        return false;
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

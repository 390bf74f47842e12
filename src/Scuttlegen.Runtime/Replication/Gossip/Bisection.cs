using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// Finds the last batch that two branches of a feed have in common. Two peers send each other probes. A probe lists up to 32 places where
/// the sender's batches end, all in the interval in which the branches must part. The receiver compares them with its own feed, and answers
/// with a probe for the smaller interval that remains. That takes O(log n) messages. The peers remember nothing between two messages. If a
/// message is lost, the next pull begins the search again. In the end one peer sends the first batch after the common ones. The other peer
/// holds a different batch there, so it can prove the fork.
/// </summary>
/// <remarks>
/// A binary search can find the place where the branches part, because a chain hash depends on all earlier batches: if two feeds have the
/// same hash at one place, all their batches before that place are equal.
/// </remarks>
internal static class Bisection
{
    /// <summary>Creates the first probe for a feed. Another peer holds another branch of it.</summary>
    public static ProbeMessage Begin(Feed feed) => Probe(feed, common: 0, end: 0);

    /// <summary>
    /// Answers a probe. A boundary is a place where a batch ends. This method finds the probe's last boundary that our feed has too, and
    /// looks at our next batch. If we hold no such batch, there is no answer: the feed has not forked, the sender only holds more of it. If
    /// that batch ends before the first boundary that is known to differ, or if none is known yet, the answer is another probe. Otherwise
    /// the branches part at that batch, and we answer with the batch.
    /// </summary>
    /// <returns>The next probe, or the index of the batch to send; both <see langword="null"/> if there is no answer.</returns>
    public static (ProbeMessage? Probe, int? Batch) Answer(Feed feed, ProbeMessage probe)
    {
        var (common, end) = (0UL, probe.End);
        foreach (var boundary in probe.Boundaries)
        {
            if (feed.TryGetHashAt(boundary.Sequence, out var hash) && hash.Prefix == boundary.Hash)
            {
                common = boundary.Sequence;
            }
            else
            {
                end = end == 0 ? boundary.Sequence : Math.Min(end, boundary.Sequence);
                break;
            }
        }

        var first = feed.FirstBatchAfter(common);
        if (first == feed.BatchCount) return (null, null);
        var mustSearchOn = end == 0 || feed.BoundaryAt(first).Sequence < end;
        return mustSearchOn ? (Probe(feed, common, end), null) : (null, first);
    }

    /// <summary>
    /// Creates a probe with boundaries of our batches from the sequence <paramref name="common"/> on, and before the sequence
    /// <paramref name="end"/>. If no differing batch is known yet, <paramref name="end"/> is 0.
    /// </summary>
    private static ProbeMessage Probe(Feed feed, ulong common, ulong end)
    {
        var first = feed.FirstBatchAfter(common);
        var last = end == 0 ? feed.BatchCount : feed.FirstBatchAfter(end - 1);
        var boundaries = new List<Boundary>(ProbeMessage.MaxBoundaries);
        if (common > 0) boundaries.Add(feed.BoundaryAt(first - 1));
        var room = ProbeMessage.MaxBoundaries - boundaries.Count;
        var (candidates, taken) = (last - first, -1);
        for (var i = 1; i <= room; i++)
        {
            // Choose evenly spaced ends, including the last one.
            var candidate = (int)((long)candidates * i / room) - 1;
            if (candidate == taken || candidate < 0) continue;
            taken = candidate;
            boundaries.Add(feed.BoundaryAt(first + candidate));
        }

        return new ProbeMessage(feed.Source, end, [.. boundaries]);
    }
}

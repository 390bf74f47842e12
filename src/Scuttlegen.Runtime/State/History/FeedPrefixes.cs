using System.Runtime.InteropServices;

namespace Scuttlegen;

/// <summary>The updates of each feed, for verifiers. They are kept only if the store has a verifier that reads them.</summary>
internal sealed class FeedPrefixes
{
    // The updates of each feed, by source index and ascending sequence. An update with several actions has an item for each action.
    private readonly Dictionary<int, List<FeedUpdate>> _feeds = [];

    /// <summary>The updates of a feed before <paramref name="sequence"/>.</summary>
    public FeedPrefix Before(int source, ulong sequence) =>
        _feeds.TryGetValue(source, out var updates) ? new FeedPrefix(updates, CountUpTo(updates, sequence - 1)) : default;

    /// <summary>Adds the next update of a feed. Ignores an update with any other sequence, such as one that was added before.</summary>
    public void Add(int source, in FeedUpdate update)
    {
        var updates = CollectionsMarshal.GetValueRefOrAddDefault(_feeds, source, out _) ??= [];
        if (LastIn(updates) != update.Update.Sequence - 1) return;
        foreach (var part in update.Update.GetParts()) updates.Add(update with { Update = part });
    }

    /// <summary>Removes the updates after sequence <paramref name="last"/>.</summary>
    public void Truncate(int source, ulong last)
    {
        if (!_feeds.TryGetValue(source, out var updates)) return;
        var kept = CountUpTo(updates, last);
        updates.RemoveRange(kept, updates.Count - kept);
    }

    private static ulong LastIn(List<FeedUpdate> updates) => updates.Count == 0 ? 0 : updates[^1].Update.Sequence;

    /// <summary>How many items have a sequence of at most <paramref name="last"/>.</summary>
    private static int CountUpTo(List<FeedUpdate> updates, ulong last)
    {
        // Most callers ask for a sequence after all updates.
        if (LastIn(updates) <= last) return updates.Count;
        var (low, high) = (0, updates.Count);
        while (low < high)
        {
            var middle = (low + high) >> 1;
            if (updates[middle].Update.Sequence <= last) low = middle + 1;
            else high = middle;
        }

        return low;
    }
}

using System.Numerics;
using Scuttlegen.Gossip;
using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// Keeps the storage of a device within a few times its state. A host of rooms has its own feeds, and the snapshot has their
/// result. So a device keeps only the latest of their covered batches, which a restored host may lack. It is then like one that has joined
/// later. The updates of devices stay until a cut prunes them.
/// </summary>
internal static class CoveredConfirmations
{
    private const long LeastBytes = 256 * 1024;
    private const int TimesSnapshot = 3;

    /// <summary>Finds the batches to delete when the log begins with another cut. Call this before the feeds begin after it.</summary>
    /// <returns>For each feed, the last sequence to delete.</returns>
    public static List<(Source Source, ulong Sequence)> FindSurplus<TState>(
        ModuleContext context,
        ConfirmedOrder<TState> order,
        FeedSet feedSet,
        CutRecord? former,
        CutRecord next,
        IEnumerable<CoveredFeed> covered)
    {
        if (context.Options is { IsAuthority: true } or { KeepsHistory: true }) return [];
        if (!context.Modules.OfType<ConfirmationsOnly<TState>>().Any(static module => module.HearsHost)) return [];
        var feeds = covered.Where(part => order.IsAuthority(part.Source.Peer))
            .Select(part => (Part: part, Feed: feedSet.GetOrAdd(part.Source)))
            .ToList();

        // Pruning rewrites the storage, so it happens only when the covered bytes pass a multiple of a round number.
        var step = 1UL << BitOperations.Log2((ulong)Math.Max(LeastBytes, (long)next.Length * TimesSnapshot));
        var isTailTooLong = (ulong)feeds.Sum(static each => each.Feed.Bytes) > step;
        if (!isTailTooLong && !(former?.Bytes / step < next.Bytes / step)) return [];
        return feeds.ConvertAll(each =>
            (each.Part.Source, isTailTooLong ? each.Part.Sequence : Math.Min(each.Part.Sequence, each.Feed.CoveredSequence)));
    }
}

using System.Collections.Immutable;
using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Holds the batches of a saved state in memory as they were stored, for a storage that cannot look them up later. Nothing parses or
/// hashes them until they are needed, except for the end of a feed without signatures.
/// </summary>
/// <param name="outlines">The feeds of the saved state.</param>
internal sealed class PackedLog(ImmutableArray<FeedOutline> outlines)
{
    private readonly Dictionary<Source, PackedFeed> _feeds =
        outlines.ToDictionary(static outline => outline.Source, static outline => new PackedFeed(outline, [], []));

    private bool _isIrregular;

    /// <summary>Whether the added batches are those of the saved state, as far as their numbers and chain hashes show.</summary>
    public bool IsComplete => !_isIrregular && _feeds.Values.All(static feed => feed.IsComplete() && feed.EndsAtHead());

    /// <summary>Keeps a batch, if the saved state contains it.</summary>
    public bool TryAdd(in StoredBatch batch)
    {
        if (!_feeds.TryGetValue(batch.Source, out var feed)) return false;

        var first = BatchHeader.ReadFirstSequence(batch.Header.Span);
        if (first < feed.Outline.Segments[0].FirstSequence || first > feed.Outline.LastSequence) return false;

        if (feed.Firsts.Count == 0 || first > feed.Firsts[^1])
        {
            feed.Firsts.Add(first);
            feed.Batches.Add(batch);
        }
        else
        {
            // Two tabs may have stored the same batch. Any other one may belong to a fork.
            var held = feed.Firsts.BinarySearch(first) is >= 0 and var index ? feed.Batches[index] : default;
            _isIrregular |= !held.Header.Span.SequenceEqual(batch.Header.Span) || !held.Body.Span.SequenceEqual(batch.Body.Span);
        }
        return true;
    }

    /// <inheritdoc cref="IBatchLookup.Read"/>
    public IReadOnlyList<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence)
    {
        var feed = _feeds[source];
        return feed.Batches[feed.CountBefore(firstSequence)..feed.CountBefore(lastSequence + 1)];
    }

    private sealed record PackedFeed(FeedOutline Outline, List<ulong> Firsts, List<StoredBatch> Batches)
    {
        public int CountBefore(ulong sequence) => Firsts.BinarySearch(sequence) is var index && index >= 0 ? index : ~index;

        public bool IsComplete() => Outline.Segments.All(segment =>
            CountBefore(segment.FirstSequence) is var first
            && CountBefore(segment.LastSequence + 1) - first == segment.Count
            && Batches[first].ChainBefore == segment.Before.Prefix);

        /// <summary>
        /// Whether the last segment is on the branch of the saved state. After a restore, the log may hold as many batches of another one.
        /// An equal signature shows the same as the chain hash, and saves a browser the hashing.
        /// </summary>
        public bool EndsAtHead()
        {
            var isSigned = Outline.Signatures is [.., var (_, signature)] && signature.Span.SequenceEqual(Batches[^1].Signature.Span);
            var last = Outline.Segments[^1];
            return isSigned
                || Batches[^last.Count..].Aggregate(last.Before, static (hash, batch) => hash.Next(batch.Header.Span, batch.Body.Span))
                    == Outline.Head;
        }
    }
}

using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Reads the updates that a snapshot covers, as far as this peer still holds them. Loads them into a separate replica, which is not
/// connected to other peers.
/// </summary>
internal static class CoveredHistory
{
    /// <summary>Reads the covered updates. May run on any thread.</summary>
    /// <param name="table">The store's reducers.</param>
    /// <param name="store">The store and room.</param>
    /// <param name="options">The store's options.</param>
    /// <param name="cipher">Decrypts the updates; <see langword="null"/> if the room has no key.</param>
    /// <param name="cut">The cut with which the log begins, if any.</param>
    /// <param name="covered">The parts of the feeds that the snapshot covers.</param>
    /// <param name="stored">All stored batches, in the order in which they were stored.</param>
    /// <exception cref="HistoryCutException">
    /// The store begins with the state of another store, and <see cref="StoreOptions.Beginning"/> is not set.
    /// </exception>
    public static History<TState> Read<TState>(
        ReplayTable<TState> table,
        StoreId store,
        StoreOptions options,
        IRoomCipher? cipher,
        CutChain? cut,
        IEnumerable<CoveredFeed> covered,
        List<StoredBatch> stored)
    {
        var self = Source.NewIncarnation(PeerId.NewRandom());
        options = options with { IsAuthority = false };
        var replica = new Replica<TState>(table, store, self, options, new Random(0), cipher: cipher) { HasNoTransport = true };
        if (options is { SignerFactory: not null, Genesis: { } genesis })
            replica.Order?.Authorities = (cut?.Successors ?? []).Append(genesis.Owner).ToHashSet();
        replica.AllowGaps();
        if (CutChain.Beginning(store, options.Genesis) is { } beginning)
        {
            if (options.Beginning is not { } state)
            {
                throw new HistoryCutException(
                    "The covered updates go on from the state of another store. Set StoreOptions.Beginning to read them.");
            }

            replica.LoadCut(new StoredCut(beginning.ToBytes(), state.Bytes, Covered: []));
        }

        var batches = stored.ToLookup(static batch => batch.Source);
        foreach (var feed in covered)
        {
            foreach (var batch in CoveredBatches(feed, batches[feed.Source], ChainHash.StartOf(store, feed.Source))) replica.Load(batch);
        }

        replica.Loaded();
        return replica.GetHistory();
    }

    /// <summary>
    /// The stored batches of a feed that the snapshot covers, from the first one on, in feed order. If one is missing, the later ones are
    /// left out.
    /// </summary>
    private static IEnumerable<StoredBatch> CoveredBatches(CoveredFeed feed, IEnumerable<StoredBatch> stored, ChainHash start)
    {
        var batches = ChainedBatch.Chain(stored, start).ToDictionary(static batch => batch.After);

        // The storage may hold several branches of the feed. Return only the covered one: find the last covered batch, and follow the chain
        // back from there. A batch counts as covered if the snapshot lists it, or if it ends at or before the last forgotten sequence,
        // because the snapshot does not list forgotten batches.
        var next = batches.Values
            .Where(batch => feed.HasBatch(batch.After.Prefix) || batch.Batch.Header.LastSequence <= feed.Forgotten)
            .MaxBy(static batch => batch.Batch.Header.LastSequence);
        var branch = new Stack<ChainedBatch>();
        while (next is not null)
        {
            branch.Push(next);
            next = batches.GetValueOrDefault(next.Before);
        }

        // Leave out the signatures. They were checked when the batches arrived.
        return branch.Select(batch => batch.Batch.WithSignature(default).ToStored(feed.Source, batch.Before.Prefix));
    }
}

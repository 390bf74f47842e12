using System.Collections.Immutable;

namespace Scuttlegen;

/// <content>Lets a store open without loading the earlier batches of its feeds. These stay in the storage until they are needed.</content>
internal sealed partial class FeedSet
{
    /// <summary>The size of all batches that were loaded or added since the opening. It never falls.</summary>
    public long AppendedBytes { get; private set; }

    /// <inheritdoc cref="BatchList.Unload"/>
    public void Unload(StoredBatches storage)
    {
        foreach (var feed in _feeds) feed.Unload(storage);
    }

    /// <summary>Describes each feed that holds batches, so that a later opening can leave the batches in the storage.</summary>
    public ImmutableArray<FeedOutline> Describe() =>
        [.. _feeds.Where(static feed => feed.BatchCount > 0).Select(static feed => feed.Describe())];

    /// <summary>
    /// Restores the feeds from the result of <see cref="Describe"/>, without loading their batches from the storage. The feeds must not
    /// hold any batch yet.
    /// </summary>
    public void Resume(ImmutableArray<FeedOutline> outlines, StoredBatches storage)
    {
        foreach (var outline in outlines)
        {
            var feed = GetOrAdd(outline.Source);
            RemoveFromDigest(feed);
            feed.Resume(outline, storage);
            AddToDigest(feed);
            LastTime = Math.Max(LastTime, feed.LastTime);
        }
    }
}

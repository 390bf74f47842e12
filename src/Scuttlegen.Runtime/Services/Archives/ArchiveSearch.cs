namespace Scuttlegen;

/// <summary>Finds the entries of an archive at which the store has to begin reading. Only the archiver's loop uses it.</summary>
internal sealed class ArchiveSearch(IArchive archive, IArchivedStore store)
{
    /// <summary>Whether an entry holds the update after a sequence.</summary>
    public static bool Continues(ArchiveEntryInfo entry, ulong reached) => entry.FirstSequence <= reached + 1 && entry.Sequence > reached;

    /// <summary>Finds the position of the first entry that the store lacks, given the last entry of a feed.</summary>
    public async ValueTask<ulong?> FindNextAsync(ArchiveEntryInfo last, CancellationToken cancellationToken) =>
        (await archive.FindAsync(last, HeldOf(last.Source), cancellationToken).ConfigureAwait(false))?.Position;

    /// <summary>Does the same as <see cref="FindNextAsync"/> for many feeds, several at once.</summary>
    public async ValueTask<List<(ArchiveEntryInfo Feed, ulong Position)>> FindStartsAsync(
        List<ArchiveEntryInfo> feeds, CancellationToken cancellationToken)
    {
        var starts = new List<(ArchiveEntryInfo Feed, ulong Position)>();
        foreach (var some in feeds.Chunk(Math.Max(1, archive.MaxConcurrentSearches)))
        {
            var positions = await Task.WhenAll(Array.ConvertAll(some, FindAsync)).ConfigureAwait(false);
            for (var i = 0; i < some.Length; i++)
            {
                if (positions[i] is { } position) starts.Add((some[i], position));
            }
        }

        return starts;

        // A short run has written a single entry, which needs no search.
        async Task<ulong?> FindAsync(ArchiveEntryInfo last) => Continues(last, HeldOf(last.Source))
            ? last.Position
            : await FindNextAsync(last, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Whether the author has added a feed's last entry itself. Another peer may lack the rest of the feed.</summary>
    public async ValueTask<bool> IsByAuthorAsync(ArchiveEntryInfo last, CancellationToken cancellationToken)
    {
        await foreach (var entry in archive.ReadFeedAsync(last, last.Position, cancellationToken).ConfigureAwait(false))
            return entry.Info == last && ArchivedSection.Read(entry)?.Sender == last.Source;
        return false;
    }

    // If the store lacks entries of its own feed, that feed may have forked anywhere. So it is searched from its beginning.
    private ulong HeldOf(Source source) => store.Read(peer => source == peer.Self ? 0 : peer.LastSequenceOf(source));
}

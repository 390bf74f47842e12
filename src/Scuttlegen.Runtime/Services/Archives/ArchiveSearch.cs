namespace Scuttlegen;

/// <summary>Finds the entries of an archive at which the store has to begin reading. Only the archiver's loop uses it.</summary>
/// <remarks>
/// An archive must get a feed's last entry exactly as its look has returned it. The archiver's own notes differ from that, for example
/// if a feed has a gap. So all looks, and all calls about a single feed, go through this class.
/// </remarks>
internal sealed class ArchiveSearch(IArchive archive, IArchivedStore store)
{
    private readonly Dictionary<Source, ArchiveEntryInfo> _lastEntries = [];

    /// <summary>Whether an entry holds the update after a sequence.</summary>
    public static bool Continues(ArchiveEntryInfo entry, ulong reached) => entry.FirstSequence <= reached + 1 && entry.Sequence > reached;

    /// <inheritdoc cref="IArchive.LookAsync"/>
    public async Task<ArchiveContent> LookAsync(ulong after, CancellationToken cancellationToken)
    {
        var content = await archive.LookAsync(after, cancellationToken).ConfigureAwait(false);
        if (content.IsComplete) _lastEntries.Clear();
        foreach (var last in content.Feeds) _lastEntries[last.Source] = last;
        return content;
    }

    /// <summary>Notes that this peer has deleted an entry. If it was the last of its feed, that feed waits for the next look.</summary>
    public void NoteRemoved(ArchiveEntryInfo entry)
    {
        if (_lastEntries.GetValueOrDefault(entry.Source).Position == entry.Position) _lastEntries.Remove(entry.Source);
    }

    /// <summary>Finds the first entry of a feed with updates after a sequence. Finds none in a feed that no look has shown.</summary>
    public ValueTask<ArchiveEntryInfo?> FindAsync(Source source, ulong sequence, CancellationToken cancellationToken) =>
        _lastEntries.TryGetValue(source, out var last) ? archive.FindAsync(last, sequence, cancellationToken) : default;

    /// <summary>Reads the entries of a feed from a position on. Reads none of a feed that no look has shown.</summary>
    public IAsyncEnumerable<ArchiveEntry> ReadFeedAsync(Source source, ulong first, CancellationToken cancellationToken) =>
        _lastEntries.TryGetValue(source, out var last)
            ? archive.ReadFeedAsync(last, first, cancellationToken)
            : AsyncEnumerable.Empty<ArchiveEntry>();

    /// <summary>Finds the position of the first entry of a feed that the store lacks.</summary>
    public async ValueTask<ulong?> FindNextAsync(Source source, CancellationToken cancellationToken) =>
        (await FindAsync(source, HeldOf(source), cancellationToken).ConfigureAwait(false))?.Position;

    /// <summary>Does the same as <see cref="FindNextAsync"/> for many feeds, several at once.</summary>
    public async ValueTask<List<(ArchiveEntryInfo Feed, ulong Position)>> FindStartsAsync(
        List<ArchiveEntryInfo> feeds, CancellationToken cancellationToken)
    {
        var starts = new List<(ArchiveEntryInfo Feed, ulong Position)>();
        foreach (var some in feeds.Chunk(Math.Max(1, archive.MaxConcurrentSearches)))
        {
            var positions = await Task.WhenAll(Array.ConvertAll(some, FindStartAsync)).ConfigureAwait(false);
            for (var i = 0; i < some.Length; i++)
            {
                if (positions[i] is { } position) starts.Add((some[i], position));
            }
        }

        return starts;

        // A short run has written a single entry, which needs no search.
        async Task<ulong?> FindStartAsync(ArchiveEntryInfo last) => Continues(last, HeldOf(last.Source))
            ? last.Position
            : await FindNextAsync(last.Source, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Whether the author has added a feed's last entry itself. Another peer may lack the rest of the feed.</summary>
    public async ValueTask<bool> IsByAuthorAsync(ArchiveEntryInfo last, CancellationToken cancellationToken)
    {
        await foreach (var entry in ReadFeedAsync(last.Source, last.Position, cancellationToken).ConfigureAwait(false))
            return entry.Info == last && ArchivedSection.Read(entry)?.Sender == last.Source;
        return false;
    }

    // If the store lacks entries of its own feed, that feed may have forked anywhere. So it is searched from its beginning.
    private ulong HeldOf(Source source) => store.Read(peer => source == peer.Self ? 0 : peer.LastSequenceOf(source));
}

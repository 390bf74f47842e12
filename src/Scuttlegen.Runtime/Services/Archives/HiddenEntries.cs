namespace Scuttlegen;

/// <summary>
/// Reads the entries that a copy hides. If a feed ends with a copy of an old entry, the archive seems to lack all that followed the
/// original. Only the archiver's loop uses this class.
/// </summary>
internal sealed class HiddenEntries(IArchivedStore store, ArchiveSearch search)
{
    // Nearly all of these searches find nothing, so they must cost little.
    private const int UnsuspectedPerLook = 16;

    // For each feed, the position of the last entry before which nothing is hidden.
    private readonly Dictionary<Source, ulong> _searchedBefore = [];

    // The last entries that the store already held when it connected. Nothing shows whether they are copies.
    private readonly Dictionary<Source, ArchiveEntryInfo> _unsuspected = [];

    private bool _hasJustConnected;

    /// <summary>Notes where the feeds end after a new connection. The store may have missed updates before it.</summary>
    public void NoteConnection(IEnumerable<ArchiveEntryInfo> ends)
    {
        _hasJustConnected = true;
        foreach (var last in store.Read(peer => ends.Where(end => peer.LeadOver(end) == 0).ToList())) _unsuspected[last.Source] = last;
    }

    /// <summary>Searches all feeds that end earlier than in the store, and a few that end at the same update.</summary>
    /// <param name="ends">The last entry of each feed.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    public async ValueTask ReadAsync(IEnumerable<ArchiveEntryInfo> ends, CancellationToken cancellationToken)
    {
        var due = store.Read(peer => ends.Where(end => peer.LeadOver(end) > 0).ToList());

        // The first sync does not wait for the unsuspected feeds.
        if (!_hasJustConnected) due.AddRange(_unsuspected.Values.Take(UnsuspectedPerLook));
        _hasJustConnected = false;
        foreach (var last in due)
        {
            var isSearched = _searchedBefore.GetValueOrDefault(last.Source) == last.Position;
            if (!isSearched) await ReadBeforeAsync(last, cancellationToken).ConfigureAwait(false);
            _searchedBefore[last.Source] = last.Position;
            _unsuspected.Remove(last.Source);
        }
    }

    private async ValueTask ReadBeforeAsync(ArchiveEntryInfo last, CancellationToken cancellationToken)
    {
        if (await search.FindNextAsync(last.Source, cancellationToken).ConfigureAwait(false) is not { } first) return;
        if (first >= last.Position) return;

        var offer = EntryOffer.Begin(store, [last], cancellationToken);
        try
        {
            await foreach (var entry in search.ReadFeedAsync(last.Source, first, cancellationToken).ConfigureAwait(false))
                await offer.TryAddAsync(entry).ConfigureAwait(false);
        }
        finally
        {
            await offer.FlushAsync().ConfigureAwait(false);
        }
    }
}

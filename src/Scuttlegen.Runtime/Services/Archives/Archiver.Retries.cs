namespace Scuttlegen;

/// <content>Reads single feeds that the store has not taken. The <see cref="ArchiveBacklog"/> decides when.</content>
internal sealed partial class Archiver
{
    // The reading of a feed that has failed, and the position at which it continues.
    private InterruptedFeed? _interruptedFeed;

    private async ValueTask ReadFeedAsync(ArchiveEntryInfo end, CancellationToken cancellationToken)
    {
        var reading = _store.Read(_ => Backlog.Plan(end, Now));
        if (reading == FeedReading.None) return;
        var earlier = _interruptedFeed?.Source == end.Source && _interruptedFeed.Reading == reading ? _interruptedFeed : null;
        var next = earlier?.Next ?? await FindStartAsync(end, reading, cancellationToken).ConfigureAwait(false);
        var offer = EntryOffer.Begin(_store, [end], cancellationToken, earlier?.Offer);
        try
        {
            await foreach (var entry in _search.ReadFeedAsync(end.Source, next, cancellationToken).ConfigureAwait(false))
            {
                next = entry.Info.Position + 1;
                if (!await offer.TryAddAsync(entry).ConfigureAwait(false)) continue;

                // Ask for the verdicts after 1, 2, 4 … entries. So at most half of the entries are read in vain.
                if (!int.IsPow2(offer.Count)) continue;
                await offer.FlushAsync().ConfigureAwait(false);
                if (_store.Read(_ => Backlog.Verdicts.HasDropped(end.Source))) break;
                if (reading == FeedReading.Retry && offer.FindUntaken(end.Source) is not null) break;
            }
        }
        catch (ArchiveException)
        {
            await offer.FlushAsync().ConfigureAwait(false);
            _interruptedFeed = new InterruptedFeed(end.Source, reading, offer, next);
            throw;
        }

        if (earlier is not null) _interruptedFeed = null;
        await offer.FlushAsync().ConfigureAwait(false);
        NoteIfUntaken(end, offer, reading);
    }

    private async ValueTask<ulong> FindStartAsync(ArchiveEntryInfo end, FeedReading reading, CancellationToken cancellationToken)
    {
        var known = _store.Read(_ => Backlog.Find(end.Source));
        if (reading == FeedReading.Added) return known!.End.Position + 1;
        if (reading == FeedReading.Retry) return known!.Entry.Position;
        var start = reading == FeedReading.Whole
            ? (await _search.FindAsync(end.Source, 0, cancellationToken).ConfigureAwait(false))?.Position
            : await _search.FindNextAsync(end.Source, cancellationToken).ConfigureAwait(false);
        return start ?? end.Position;
    }

    /// <summary>Passes a single entry to the store, and returns whether the store has taken it.</summary>
    private async ValueTask<bool> ProbeAsync(ArchiveEntryInfo end, ulong position, CancellationToken cancellationToken)
    {
        var offer = EntryOffer.Begin(_store, [end], cancellationToken);
        await foreach (var entry in _search.ReadFeedAsync(end.Source, position, cancellationToken).ConfigureAwait(false))
        {
            if (await offer.TryAddAsync(entry).ConfigureAwait(false)) break;
        }

        await offer.FlushAsync().ConfigureAwait(false);
        return offer.FindUntaken(end.Source) is null;
    }

    private void NoteIfUntaken(ArchiveEntryInfo end, EntryOffer offer, FeedReading reading)
    {
        // The signal that follows each round of reading lets the status and the waits see this.
        using var held = _store.Access.Gate.Enter();
        if (!_store.Read(peer => peer.Lacks(end) && end.Source != peer.Self)) return;
        var entry = offer.FindUntaken(end.Source) ?? new OfferedEntry(end, Bytes: 0);
        var untaken = Backlog.Note(end, entry, reading, CoveredInArchive(end.Source), Now);
        _reports.NoteUntaken(untaken);
        SuspectGap(untaken);
    }

    private sealed class InterruptedFeed(Source source, FeedReading reading, EntryOffer offer, ulong next)
    {
        public Source Source => source;

        public FeedReading Reading => reading;

        public EntryOffer Offer => offer;

        public ulong Next => next;
    }
}

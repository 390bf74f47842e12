namespace Scuttlegen;

/// <content>
/// Reads what the store lacks from the archive. A <i>look</i> is a call of <see cref="LookAsync"/>, which finds out where the feeds end in
/// the archive.
/// </content>
internal sealed partial class Archiver
{
    // If the store lacks batches of at most this many feeds, search each feed for its first missing entry. With more feeds, read all
    // entries after _readUpTo instead, unless that would be the whole archive.
    private const int MaxSearches = 64;

    // Up to this position in the archive, the store has taken all entries, except those of the Backlog and of the sources in _skipped.
    private ulong _readUpTo;

    // Whether the last pass over the archive has failed after _readUpTo. The next one continues there: a search costs whole entries.
    private bool _isInterrupted;

    // The sources that the application had shut out when FindLacking last asked. They never count as lacking.
    private HashSet<Source> _skipped = [];

    // The entries that ReadProofsAsync has read.
    private readonly HashSet<ArchiveEntryInfo> _triedAsProofs = [];

    /// <summary>Reads what the store lacks. Then checks where this peer's own feed ends in the archive.</summary>
    private async ValueTask ReadAsync(CancellationToken cancellationToken)
    {
        await ReadLackingAsync(cancellationToken).ConfigureAwait(false);
        await _hidden.ReadAsync(_archived.Values, cancellationToken).ConfigureAwait(false);
        await ReadProofsAsync(cancellationToken).ConfigureAwait(false);

        // The last entry of this peer's own feed is damaged if, even after reading, the store neither holds its batches nor knows of a
        // fork. Then add the whole feed to the archive again, because the earlier entries may be damaged too.
        var own = LastEntryOf(_store.Read(static peer => peer.Self));
        if (_store.Read(peer => peer.Differs(own))) RewriteFeedFromStart(own);

        // Fail if the archive's cut covers batches of this peer's own feed that this peer does not hold. This peer's storage may be an old
        // backup. To find out, this peer has to read the snapshot of that cut.
        if (_store.Read(peer => EndWithSnapshot(peer, peer.Self) is { Sequence: > 0 } end && peer.Differs(end)))
        {
            throw new ArchiveException(
                ArchiveProblem.Refused,
                "The cut in the archive covers updates of this peer that its storage lacks. This peer archives its updates again when it "
                + "has read the snapshot. If it cannot, look for the event CutNotReadable.");
        }
    }

    private async ValueTask ReadLackingAsync(CancellationToken cancellationToken)
    {
        var lacking = FindLacking();
        var unread = _store.Read(_ => lacking.FindAll(feed => Backlog.Find(feed.Source) is null));
        if (unread.Count > 0) await ReadTogetherAsync(unread, cancellationToken).ConfigureAwait(false);
        foreach (var feed in FindLacking()) await ReadFeedAsync(feed, cancellationToken).ConfigureAwait(false);
        _readUpTo = Content.Position;
        _isInterrupted = false;
        _singleFeeds.ForgetInterruption();
    }

    /// <summary>Reads feeds in one pass over the archive.</summary>
    private async ValueTask ReadTogetherAsync(List<ArchiveEntryInfo> feeds, CancellationToken cancellationToken)
    {
        // Only the updates of writers make this peer fall behind.
        if (_store.Read(_ => feeds.Exists(feed => Backlog.Needs(feed.Source))))
        {
            _isRead = false;
            Signal();
        }

        _store.SetReading(true);
        if (await FindFirstAsync(feeds, cancellationToken).ConfigureAwait(false) is not { } first) return;
        var wanted = feeds.Select(static feed => feed.Source).ToHashSet();
        var offer = EntryOffer.Begin(_store, feeds, cancellationToken);
        var reached = first - 1;
        try
        {
            await foreach (var entry in _archive.ReadAsync(first, cancellationToken).ConfigureAwait(false))
            {
                // Skip an entry of a feed that is not wanted, but only if the entry existed at the last look. The wanted feeds were chosen
                // from that look, so the store may lack a newer entry of any feed.
                var isWanted = entry.Info.Position > Content.Position || wanted.Contains(entry.Info.Source);
                if (isWanted) await offer.TryAddAsync(entry).ConfigureAwait(false);
                reached = entry.Info.Position;
            }
        }
        catch (ArchiveException)
        {
            await KeepArrivedAsync(offer, feeds, reached).ConfigureAwait(false);
            throw;
        }

        await offer.FlushAsync().ConfigureAwait(false);
        foreach (var feed in feeds) NoteIfUntaken(feed, offer, FeedReading.Lacking);
    }

    /// <summary>Gives the store the entries that have arrived before a failure, and notes where to continue.</summary>
    private async ValueTask KeepArrivedAsync(EntryOffer offer, List<ArchiveEntryInfo> feeds, ulong reached)
    {
        await offer.FlushAsync().ConfigureAwait(false);
        foreach (var feed in feeds)
        {
            if (offer.FindUntaken(feed.Source) is not null) NoteIfUntaken(feed, offer, FeedReading.Lacking);
        }

        _readUpTo = Math.Min(reached, Content.Position);
        _isInterrupted = true;
    }

    /// <summary>Reads the fork proofs that re-issues need. A proof is its feed's last entry, and may look like a held batch.</summary>
    private async ValueTask ReadProofsAsync(CancellationToken cancellationToken)
    {
        var ends = _store.Read(static peer => peer.SourcesThatLackProofs).Select(LastEntryOf)
            .Where(end => end.Position > 0 && end.FirstSequence == end.Sequence && !_triedAsProofs.Contains(end))
            .ToHashSet();
        if (ends.Count == 0) return;
        await foreach (var entry in _archive.ReadAsync(ends.Min(static end => end.Position), cancellationToken).ConfigureAwait(false))
        {
            if (ends.Contains(entry.Info)) await _store.TakeAsync([entry.Frame], cancellationToken).ConfigureAwait(false);
        }

        _triedAsProofs.UnionWith(ends);
    }

    /// <summary>Lists the last entries of the feeds that the store lacks, and drops all other feeds from the backlog.</summary>
    private List<ArchiveEntryInfo> FindLacking()
    {
        using var held = _store.Access.Gate.Enter();
        var skipped = _archived.Keys.Where(Backlog.IsUnwanted).ToHashSet();

        // If a source is no longer skipped, reset _readUpTo, because the store may lack entries of that source before this position.
        if (!_skipped.IsSubsetOf(skipped)) _readUpTo = 0;
        _skipped = skipped;
        var lacking = _store.Read(peer => _archived.Values.Where(feed => !skipped.Contains(feed.Source) && peer.Lacks(feed)).ToList());
        Backlog.KeepOnly(lacking);
        return lacking;
    }

    /// <summary>
    /// Finds the position at which to begin reading some feeds; <see langword="null"/> if there is none. Removes feeds from the list if the
    /// store refuses them. Otherwise one old entry would make each start of this peer read all later ones.
    /// </summary>
    private async ValueTask<ulong?> FindFirstAsync(List<ArchiveEntryInfo> feeds, CancellationToken cancellationToken)
    {
        var skipsSearch = _readUpTo > 0 && (_isInterrupted || feeds.Count > MaxSearches);
        if (skipsSearch || _store.Read(static peer => peer.IsEmpty)) return _readUpTo + 1;
        var starts = await _search.FindStartsAsync(feeds, cancellationToken).ConfigureAwait(false);
        foreach (var (feed, position) in starts.OrderBy(static start => start.Position))
        {
            var isRecent = _readUpTo > 0 && position > _readUpTo;
            if (isRecent || await _singleFeeds.ProbeAsync(feed, position, cancellationToken).ConfigureAwait(false)) return position;
            feeds.Remove(feed);
        }

        return null;
    }

    private async ValueTask ReadFeedAsync(ArchiveEntryInfo end, CancellationToken cancellationToken)
    {
        var reading = _store.Read(_ => Backlog.Plan(end, Now));
        if (reading == FeedReading.None) return;
        NoteIfUntaken(end, await _singleFeeds.ReadAsync(end, reading, cancellationToken).ConfigureAwait(false), reading);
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
}

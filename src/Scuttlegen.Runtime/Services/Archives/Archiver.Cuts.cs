using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>
/// Handles cuts of the log. Writes the snapshot of a cut to the archive, and deletes the batches there that the snapshot covers. A store
/// that opens reads the archive's snapshot before any batches. The archive consists of entries, each with batches of one feed. From time to
/// time the archiver takes a look: it asks the archive for its cut, and for the last entry of each feed.
/// </content>
internal sealed partial class Archiver
{
    // After a snapshot was read from the archive: how long to wait at most until the store's log begins with it.
    private static readonly TimeSpan LongestAdoption = TimeSpan.FromMinutes(1);

    // After each look, FindCoveredAsync examines the first entries of at most this many feeds, because each takes a few requests.
    private const int FirstEntriesPerLook = 16;

    // A new batch of this peer waits for at most this many deletions of entries. A server may rewrite a file for each.
    private const int DeletionsPerStep = 16;

    // For each feed that FindCoveredAsync has examined: the first sequence of its first entry. Cleared when a look finds another cut, and
    // when this peer has deleted the covered entries.
    private readonly Dictionary<Source, ulong> _firstSequences = [];

    // The cut with which the archived log begins; null if there is none, or if it is not valid.
    private volatile ArchivedCut? _archivedCut;

    // The cut that this peer has made, or with which it was opened. This peer writes it to the archive at once, and deletes the entries
    // that the cut covers.
    private volatile CutChain? _cutToFinish;

    // Whether this peer has cut the log since the store was opened.
    private volatile bool _hasMadeCut;

    // The cut for which a caller of FlushAsync waits. This peer writes it at once if the archive lacks it.
    private CutChain? _cutAwaited;

    // The work that IsCutDue found undone after the last look: the cut, and whether its snapshot was written, so that only the deletion was
    // left. If the same work is undone after the next look, the peer that made the cut has made no progress.
    private (ChainHash Cut, bool IsWritten)? _leftToCutter;

    /// <summary>Call this when this peer has cut the log.</summary>
    public void CutMade()
    {
        (_cutToFinish, _hasMadeCut) = (_store.Read(static peer => peer.Cut?.Chain), true);
        LookNow();
    }

    /// <summary>Reads the archive's snapshot, if its cut is better than the store's (<see cref="CutChain.IsBetterThan"/>).</summary>
    private async ValueTask ReadCutAsync(CancellationToken cancellationToken)
    {
        if (_archivedCut?.Chain is not { } chain || !_store.Read(peer => peer.Wants(chain))) return;
        var snapshot = await _archive.ReadSnapshotAsync(cancellationToken).ConfigureAwait(false);
        if (snapshot.Length != chain.Record.Length || SnapshotChunks.HashesOf(snapshot)[0] != chain.Record.Root)
            throw DamagedSnapshot(chain);
        _store.TakeSnapshot(chain, snapshot);

        // The store accepts the later batches only once its log begins with the snapshot.
        await WaitAtMostAsync(LongestAdoption, "the archive's snapshot to be adopted", () => !_store.Read(peer => peer.Wants(chain)))
            .ConfigureAwait(false);
        cancellationToken.ThrowIfCancellationRequested();
    }

    /// <summary>Whether the archive's snapshot covers updates that the store does not hold.</summary>
    private bool LacksCovered() =>
        _archivedCut is { } cut && _store.Read(peer => cut.Covered.Values.Any(end => peer.LastSequenceOf(end.Source) < end.Sequence));

    /// <summary>Whether the archive has the snapshot of a cut, or that of a better one.</summary>
    private bool IsWritten(CutChain chain) => _archivedCut is { HasSnapshot: true } archived && !chain.IsBetterThan(archived.Chain);

    /// <summary>
    /// The cut of this store, if a caller of <see cref="FlushAsync"/> has to wait for it; otherwise <see langword="null"/>. The caller
    /// waits until the archive has the snapshot. If the cut is <see cref="_cutToFinish"/>, the caller also waits until the covered entries
    /// are deleted.
    /// </summary>
    private CutChain? FindUnconfirmedCut(ArchiveComparison peer)
    {
        if (peer.Cut?.Chain is not { } chain) return null;
        if (!HasLookedSinceConnecting || !IsWritten(chain)) return chain;
        return chain == _cutToFinish && _archivedCut is { HoldsCovered: true } archived && archived.Chain.Hash == chain.Hash ? chain : null;
    }

    /// <summary>Whether this peer should write its cut now, or delete what the cut covers.</summary>
    private bool IsCutDue()
    {
        if (_store.Read(static peer => peer.Cut?.Chain) is not { } chain) return false;
        var isWritten = IsWritten(chain);
        if (isWritten && !HoldsCovered(chain))
        {
            _leftToCutter = null;
            return false;
        }

        // Usually the peer that made the cut does this work. So do it only if the same work was already undone after the previous look.
        // There are two exceptions, in which it is done at once: the cut is _cutToFinish, or a caller of FlushAsync waits for the snapshot
        // to be written.
        var wasLeft = _leftToCutter == (chain.Hash, isWritten);
        _leftToCutter = (chain.Hash, isWritten);
        return wasLeft || chain == _cutToFinish || (!isWritten && chain == Volatile.Read(ref _cutAwaited));
    }

    /// <summary>Whether the archived log begins with this cut, but may still have entries that the cut covers.</summary>
    private bool HoldsCovered(CutChain chain)
    {
        if (Content.KeepsHistory || _archivedCut is not { } archived || archived.Chain.Hash != chain.Hash) return false;

        // Even if the archive says that the deletion is finished, answer yes if a feed has a known entry that begins with a covered
        // sequence. A peer that had not seen the cut yet may have added that entry after the deletion.
        var covered = _store.Read(static peer => peer.GetCovered());
        return archived.HoldsCovered || _archived.Values.Any(end => covered.TryGetValue(end.Source, out var part)
            && Math.Min(end.FirstSequence, _firstSequences.GetValueOrDefault(end.Source, ulong.MaxValue)) <= part.Sequence);
    }

    /// <summary>
    /// Searches for covered entries that a peer added after the deletion. A look shows only the last entry of each feed, so it misses a
    /// covered entry that others follow. This method therefore examines the first entries of some feeds. If one of them holds covered
    /// batches, it asks for another look, after which the entry is deleted.
    /// </summary>
    private async ValueTask FindCoveredAsync(CancellationToken cancellationToken)
    {
        var (chain, covered) = _store.Read(static peer => (peer.Cut?.Chain, peer.GetCovered()));
        if (_mustLook || Content.KeepsHistory || chain is null || _archivedCut?.Chain.Hash != chain.Hash) return;

        // Choose the feeds at random, so that all get examined in the end, even if the store is never open for long.
        var feeds = _archived.Values.Where(end => covered.ContainsKey(end.Source) && !_firstSequences.ContainsKey(end.Source)).ToArray();
        _random.Shuffle(feeds);
        foreach (var feed in feeds.Take(FirstEntriesPerLook))
        {
            if (await _search.FindAsync(feed.Source, 0, cancellationToken).ConfigureAwait(false) is not { } first) continue;
            _firstSequences[feed.Source] = first.FirstSequence;
            if (first.FirstSequence <= covered[feed.Source].Sequence) LookAgain();
        }
    }

    /// <summary>
    /// Writes the cut of this store to the archive, unless the archive has the snapshot of this cut or a better one. Then deletes the
    /// entries that the cut covers.
    /// </summary>
    private async ValueTask WriteCutAsync(CancellationToken cancellationToken)
    {
        var ((chain, snapshot), ends) = _store.Read(static peer => (peer.Cut!.Value, peer.GetCovered()));
        var covered = ends.ToDictionary(static end => end.Key, static end => end.Value.Sequence);
        if (!IsWritten(chain))
        {
            // If the archive's cut is better but lacks its snapshot, do not replace it. This store's snapshot may hold data that the better
            // cut has erased.
            if (_archivedCut?.Chain is { } better && better.IsBetterThan(chain)) throw DamagedSnapshot(better);
            var cut = ArchivedCut.Create(chain, ends);
            if (!await _archive.WriteCutAsync(cut.Bytes, snapshot, covered, cancellationToken).ConfigureAwait(false))
            {
                LookAgain();
                return;
            }

            _archivedCut = cut with { HasSnapshot = true, HoldsCovered = !Content.KeepsHistory };
            Signal();
        }

        if (!HoldsCovered(chain)) return;
        if (!await RemoveCoveredAsync(chain, covered, cancellationToken).ConfigureAwait(false))
        {
            LookAgain();
            return;
        }

        await _archive.EndRemovalAsync(cancellationToken).ConfigureAwait(false);
        _archivedCut = _archivedCut! with { HoldsCovered = false };
        _firstSequences.Clear();
    }

    /// <summary>Deletes the batches that the snapshot in the archive covers.</summary>
    /// <param name="chain">The cut that the snapshot belongs to.</param>
    /// <param name="covered">The last sequence of each feed that the snapshot covers.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>Whether all are deleted. If not, the archive or the store has changed meanwhile.</returns>
    private async ValueTask<bool> RemoveCoveredAsync(CutChain chain, Dictionary<Source, ulong> covered, CancellationToken cancellationToken)
    {
        // Examine every entry, not only the first ones of each feed. A covered entry may come after uncovered ones, because a feed is added
        // again from its beginning if one of its entries is damaged.
        var entries = await _archive.ListAsync(cancellationToken).ConfigureAwait(false);
        await RemoveAsync([.. entries.Where(IsCovered)], cancellationToken).ConfigureAwait(false);
        if (!await RemoveOriginalsAsync([.. entries.Where(entry => !IsCovered(entry))], cancellationToken).ConfigureAwait(false))
            return false;
        if (chain.PrunesAll) Left.ReportUntaken(entries);
        if (!entries.Any(IsCoveredInPart)) return true;

        // This peer's feed grows during deletions. So list the entries again, and handle that feed before any further deletion.
        var self = _store.Read(static peer => peer.Self);
        var feeds = (await _archive.ListAsync(cancellationToken).ConfigureAwait(false)).ToLookup(static entry => entry.Source);
        foreach (var feed in feeds.Where(feed => feed.Any(IsCoveredInPart)).OrderBy(feed => feed.Key != self))
        {
            // An entry of this feed holds both covered and uncovered batches. Add the uncovered part of the feed again, so that the entry
            // can be deleted. That is possible only if this store has all of the feed.
            var rest = feed.Where(entry => !IsCovered(entry)).ToList();
            var end = rest[^1];
            if (_store.Read(peer => peer.Lacks(end)))
            {
                // This store lacks batches of the feed's last entry. If that entry was added after the last look, try again after the next
                // one, when the store has read it. Otherwise fail.
                if (end.Position > Content.Position) return false;
                throw new ArchiveException(
                    ArchiveProblem.Refused,
                    $"The archive still holds updates of {end.Source} that cut {chain.Record.Number} covers. To delete them, this peer "
                    + $"needs the entry at position {end.Position}, but has not accepted it. If this lasts, delete that entry.");
            }

            RewriteFeedFromStart(end);
            if (!await WriteAsync(end.Source, cancellationToken).ConfigureAwait(false)) return false;

            // If the log was cut again meanwhile, keep the old entries: the new entries begin only after the newer cut, and the archive
            // does not have the snapshot of that cut yet.
            if (_store.Read(peer => peer.Cut?.Chain != chain)) return false;

            // Delete an old entry if it is covered in part, or if this store has all its batches. Keep the other old entries.
            var replaced = _store.Read(peer => rest.FindAll(entry => IsCoveredInPart(entry) || !peer.Lacks(entry)));
            await RemoveAsync(replaced, cancellationToken).ConfigureAwait(false);
        }

        return true;

        bool IsCovered(ArchiveEntryInfo entry) => covered.TryGetValue(entry.Source, out var last) && entry.Sequence <= last;

        bool IsCoveredInPart(ArchiveEntryInfo entry) =>
            covered.TryGetValue(entry.Source, out var last) && entry.FirstSequence <= last && !IsCovered(entry);
    }

    /// <summary>
    /// Deletes entries from the archive, a few at a time, and adds this peer's new batches in between. If the last entry of a feed is among
    /// them, forgets where that feed ends.
    /// </summary>
    private async ValueTask RemoveAsync(List<ArchiveEntryInfo> entries, CancellationToken cancellationToken)
    {
        var prunes = _store.Read(peer => entries.Exists(peer.IsPruned));
        foreach (var step in entries.Chunk(DeletionsPerStep))
        {
            var positions = Array.ConvertAll(step, static entry => entry.Position);
            if (prunes) await _archive.RemoveAsync(positions, cancellationToken).ConfigureAwait(false);
            else await _archive.RemoveUnprunedAsync(positions, cancellationToken).ConfigureAwait(false);
            foreach (var entry in step) _search.NoteRemoved(entry);
            lock (_archived)
            {
                foreach (var entry in step.Where(entry => LastEntryOf(entry.Source).Position == entry.Position))
                    _archived.Remove(entry.Source);
            }

            // Go on deleting after a failure, because the archive may be full. The next round reports the failure if it lasts.
            if (!_mustLook && await TryAsync(WriteDurableAsync, cancellationToken).ConfigureAwait(false) is not null) LookAgain();
        }
    }

    /// <summary>Notes the cut that a look has found.</summary>
    private void NoteCut(ArchiveContent content)
    {
        // Decode and check the cut only if its bytes have changed, because checking its signatures takes time.
        var cut = _archivedCut;
        if (cut is null || !content.Cut.Span.SequenceEqual(cut.Bytes.Span))
        {
            cut = ReadValidCut(content.Cut);
            _firstSequences.Clear();
        }

        _archivedCut = cut is null
            ? null
            : cut with { HasSnapshot = !content.LacksSnapshot, HoldsCovered = content.HoldsCovered && !content.KeepsHistory };
    }

    /// <summary>
    /// Decodes and checks the archive's cut, because anybody who may write to the archive can put any bytes there. An invalid cut counts as
    /// no cut, so a store replaces it by its own.
    /// </summary>
    /// <returns><see langword="null"/> if the bytes are not a valid cut of this store.</returns>
    private ArchivedCut? ReadValidCut(ReadOnlyMemory<byte> bytes)
    {
        if (bytes.IsEmpty) return null;
        try
        {
            var cut = ArchivedCut.Read(bytes);
            return _store.Read(peer => peer.IsValid(cut.Chain)) ? cut : null;
        }
        catch (WireFormatException)
        {
            return null;
        }
    }

    private static ArchiveException DamagedSnapshot(CutChain chain) => new(
        ArchiveProblem.Refused,
        $"The snapshot of cut {chain.Record.Number} in the archive is missing or damaged, or another peer is replacing it. If this lasts, "
        + "delete the snapshot, and connect a peer that has the cut. That peer writes the snapshot again.");
}

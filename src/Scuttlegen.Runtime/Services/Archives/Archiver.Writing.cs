namespace Scuttlegen;

/// <content>
/// Adds the batches that the archive lacks. A <i>look</i> is a call of <see cref="LookAsync"/>, which finds out where the feeds end in the
/// archive.
/// </content>
internal sealed partial class Archiver
{
    // The feeds of other peers that were incomplete in the archive at the last look, with their last entries there.
    private Dictionary<Source, ArchiveEntryInfo> _missedBefore = [];

    // The last entry that the archive refused: its feed, and the position that it was to follow. An archive should refuse an entry only if
    // another peer has continued the feed, and then the next look finds a new position. So WriteAsync throws if the archive refuses the
    // same feed at the same position again.
    private (Source Source, ulong Position)? _refused;

    /// <summary>
    /// Adds this peer's batches to the archive, and also its cut if <paramref name="withCut"/> is set. Returns the failure;
    /// <see langword="null"/> if there was none.
    /// </summary>
    private async ValueTask<ArchiveException?> TryWriteAsync(bool withCut, CancellationToken cancellationToken)
    {
        // Add the batches first, because writing a cut may take long.
        var failure = await TryWriteOwnAsync(cancellationToken).ConfigureAwait(false);
        if (!withCut) return failure;
        if (await TryAsync(WriteCutAsync, cancellationToken).ConfigureAwait(false) is { } cutting) return cutting;
        if (failure is null) return null;

        // Adding the batches has failed. Try again, because the cut may have freed space in the archive. Also schedule an early look: after
        // a failure, the loop adds no further batches until it has looked again.
        LookAgain();
        return await TryWriteOwnAsync(cancellationToken).ConfigureAwait(false);
    }

    private async ValueTask<ArchiveException?> TryWriteOwnAsync(CancellationToken cancellationToken)
    {
        var failure = await TryAsync(WriteOwnAsync, cancellationToken).ConfigureAwait(false);
        if (failure is not null) _mustLook = true;
        return failure;
    }

    private async ValueTask WriteOwnAsync(CancellationToken cancellationToken)
    {
        foreach (var source in _store.Read(static peer => peer.OwnSources))
        {
            if (!await WriteAsync(source, cancellationToken).ConfigureAwait(false)) return;
        }
    }

    /// <summary>Adds this peer's batches that are durable now. It returns even if the application never stops writing.</summary>
    private async ValueTask WriteDurableAsync(CancellationToken cancellationToken)
    {
        var (self, last) = _store.Read(static peer => (peer.Self, peer.LastDurable));
        await WriteAsync(self, last, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Adds the batches of other peers that the archive lacks. Does so only for feeds that were incomplete at the previous look too, and
    /// have not grown in the archive since. So the author and other peers have had time to add the batches.
    /// </summary>
    private async ValueTask WriteOthersAsync(CancellationToken cancellationToken)
    {
        // Add nothing while a new look is needed, or while the archive has a cut that peers prefer to this peer's cut. In the second case,
        // this peer would add batches again that were deleted from the archive because of that cut.
        if (_mustLook || _archivedCut?.Chain.IsBetterThan(_store.Read(static peer => peer.Cut?.Chain)) == true) return;
        var missing = _store.Read(peer => peer.FindMissing(_archived).Where(source => source != peer.Self).ToList());
        foreach (var source in missing)
        {
            if (_missedBefore.TryGetValue(source, out var before) && before == LastEntryOf(source))
                await WriteAsync(source, cancellationToken).ConfigureAwait(false);
        }

        _missedBefore = missing.ToDictionary(static source => source, LastEntryOf);
    }

    /// <summary>Adds what the archive lacks of a feed.</summary>
    /// <returns><see langword="false"/> if another peer has changed the feed in the archive since the last look.</returns>
    private ValueTask<bool> WriteAsync(Source source, CancellationToken cancellationToken) =>
        WriteAsync(source, last: null, cancellationToken);

    /// <summary>Adds what the archive lacks of a feed, but stops after the entry with the sequence <paramref name="last"/>.</summary>
    private async ValueTask<bool> WriteAsync(Source source, ulong? last, CancellationToken cancellationToken)
    {
        while (_store.Read(peer => peer.NextEntry(source, EndWithSnapshot(peer, source), Content.MaxFrameBytes)) is { } entry)
        {
            var position = await _archive.AppendAsync(entry, cancellationToken).ConfigureAwait(false);
            if (position == 0)
            {
                LookAgain();
                if (_refused == (source, entry.Info.Position))
                {
                    throw new ArchiveException(
                        ArchiveProblem.Refused,
                        $"The archive says that the feed of {source} ends at position {entry.Info.Position}, but refuses to continue it "
                        + "there. If this lasts, delete the archive. The peers write it again.");
                }

                _refused = (source, entry.Info.Position);
                return false;
            }

            if (_refused?.Source == source) _refused = null;
            lock (_archived) _archived[source] = entry.Info with { Position = position };
            Signal();
            if (entry.Info.Sequence >= last) break;
        }

        return true;
    }

    /// <summary>
    /// Makes this peer add a feed again from its first batch: notes that the archive holds no sequence of the feed. Keeps the position of
    /// the feed's last entry, because the archive accepts a new entry only if it names that position.
    /// </summary>
    private void RewriteFeedFromStart(ArchiveEntryInfo end)
    {
        lock (_archived) _archived[end.Source] = new ArchiveEntryInfo(end.Source, 0, 0, 0, end.Position);
    }

    /// <summary>Whether the archive lacks durable batches of this peer's own feed, and this peer can add an entry to that feed.</summary>
    private bool HasOwnEntry(ArchiveComparison peer) =>
        EndWithSnapshot(peer, peer.Self) is var end
        && !peer.Reaches(end, peer.Self, peer.LastDurable)
        && peer.NextEntry(peer.Self, end, Content.MaxFrameBytes) is not null;
}

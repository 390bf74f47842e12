namespace Scuttlegen;

/// <content>
/// Reads what the store lacks from the archive. A <i>look</i> is a call of <see cref="LookAsync"/>, which finds out where the feeds end in
/// the archive.
/// </content>
internal sealed partial class Archiver
{
    // How many bytes to pass to the store together. While the store processes them, the next ones are read.
    private const int BytesPerPart = 1024 * 1024;

    // If the store lacks batches of at most this many feeds, search each feed for its first missing entry. With more feeds, read all
    // entries after _readUpTo instead.
    private const int MaxSearches = 64;

    // Up to this position in the archive, the store has taken all entries that it lacked, except those of the sources in _skipped.
    private ulong _readUpTo;

    // The sources whose batches the store did not accept when FindLacking last asked it. They never count as lacking.
    private HashSet<Source> _skipped = [];

    // The feeds of which the store still lacked batches after the archive was last read, each given by its last entry in the archive.
    private HashSet<ArchiveEntryInfo> _notTaken = [];

    // The entries that ReadProofsAsync has read.
    private readonly HashSet<ArchiveEntryInfo> _triedAsProofs = [];

    /// <summary>Reads what the store lacks. Then checks where this peer's own feed ends in the archive.</summary>
    private async ValueTask ReadAsync(CancellationToken cancellationToken)
    {
        await ReadLackingAsync(cancellationToken).ConfigureAwait(false);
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
        if (lacking.Count == 0)
        {
            _readUpTo = _content.Position;
            return;
        }

        _store.SetReading(true);
        var first = await FindFirstAsync(lacking, cancellationToken).ConfigureAwait(false);
        var wanted = lacking.Select(static feed => feed.Source).ToHashSet();
        var (part, bytes) = (new List<ReadOnlyMemory<byte>>(), 0);
        var taking = ValueTask.CompletedTask;
        await foreach (var entry in _archive.ReadAsync(first, cancellationToken).ConfigureAwait(false))
        {
            // Skip an entry of a feed that is not wanted, but only if the entry existed at the last look. The wanted feeds were chosen from
            // that look, so the store may lack a newer entry of any feed.
            if (entry.Info.Position <= _content.Position && !wanted.Contains(entry.Info.Source)) continue;
            if (!_store.Read(peer => peer.Lacks(entry.Info))) continue;
            part.Add(_store.Read(peer => peer.UncoveredPartOf(entry)));
            bytes += entry.Frame.Length;
            if (bytes < BytesPerPart) continue;
            await taking.ConfigureAwait(false);
            taking = _store.TakeAsync(part, cancellationToken);
            (part, bytes) = ([], 0);
        }

        await taking.ConfigureAwait(false);
        if (part.Count > 0) await _store.TakeAsync(part, cancellationToken).ConfigureAwait(false);

        // The store may refuse some of the batches, or take them only later. The next look shows whether it still lacks them.
        _notTaken = [.. FindLacking()];
        if (_notTaken.Count == 0) _readUpTo = _content.Position;
        await SuspectGapsAsync(cancellationToken).ConfigureAwait(false);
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

    private List<ArchiveEntryInfo> FindLacking()
    {
        var skipped = _store.GetSourcesToSkip();

        // If a source is no longer skipped, reset _readUpTo, because the store may lack entries of that source before this position.
        if (!_skipped.IsSubsetOf(skipped)) _readUpTo = 0;
        _skipped = skipped;
        return _store.Read(peer => _archived.Values.Where(feed => !skipped.Contains(feed.Source) && peer.Lacks(feed)).ToList());
    }

    /// <summary>Finds the position in the archive at which to begin reading the entries that the store lacks.</summary>
    private async ValueTask<ulong> FindFirstAsync(List<ArchiveEntryInfo> lacking, CancellationToken cancellationToken)
    {
        var first = _readUpTo + 1;
        if (lacking.Count > MaxSearches || _store.Read(static peer => peer.IsEmpty)) return first;
        var found = _content.Position + 1;
        foreach (var feed in lacking)
        {
            // Usually search after the last sequence that the store holds. But search a feed from its beginning if it may have forked,
            // because the branches would part before that sequence. A feed may have forked if the store did not take its batches the last
            // time. This peer's own feed may have forked too: the archive has batches of it that this peer lacks, and nobody else should
            // write to it.
            var held = _store.Read(peer => _notTaken.Contains(feed) || feed.Source == peer.Self ? 0 : peer.LastSequenceOf(feed.Source));
            if (await _archive.FindAsync(feed, held, cancellationToken).ConfigureAwait(false) is { } entry)
                found = Math.Min(found, entry.Position);
        }

        return found;
    }
}

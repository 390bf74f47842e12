namespace Scuttlegen;

/// <content>Deletes the originals of re-issued updates, when a cut has pruned their feed. Reports entries that stay.</content>
internal sealed partial class Archiver
{
    // The cut with which the store was opened, until the entries that it has left are reported.
    private CutChain? _cutToReview;

    private LeftEntries Left => new(_archive, _store);

    /// <summary>Reports the entries that a pruning before the opening has left, if this peer is the one that can erase again.</summary>
    private async ValueTask ReviewOpenedAsync(CancellationToken cancellationToken)
    {
        if (_cutToReview is not { } chain || !_isRead) return;

        if (_store.Read(peer => MayHaveLeftEntries(peer, chain))) await Left.ReportAsync(chain, cancellationToken).ConfigureAwait(false);
        _cutToReview = null;
    }

    private bool MayHaveLeftEntries(ArchiveComparison peer, CutChain chain)
    {
        var isOwnPruning = chain.Record.Forgotten > 0 && chain.Record.NextCutter == peer.Self.Peer;
        var isCurrent = peer.Cut?.Chain == chain;
        if (!isOwnPruning || !isCurrent || Content.KeepsHistory) return false;

        return _archived.Keys.Any(source => peer.Originals.MayHaveCutOff(source) || Backlog.IsStuck(source));
    }

    /// <param name="entries">The entries that the cut does not cover.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>Whether that is done. If not, the archive has changed meanwhile.</returns>
    private async ValueTask<bool> RemoveOriginalsAsync(List<ArchiveEntryInfo> entries, CancellationToken cancellationToken)
    {
        var cutOff = _store.Read(peer => entries.FindAll(peer.Originals.IsCutOff));
        if (cutOff is []) return true;
        var needed = await Left.FindNeededAsync(cutOff, cancellationToken).ConfigureAwait(false);
        foreach (var feed in cutOff.GroupBy(static entry => entry.Source).Where(feed => !needed.Contains(feed.Key)))
        {
            var last = entries.FindLast(entry => entry.Source == feed.Key);
            if (!await EndWithProofAsync(last, cancellationToken).ConfigureAwait(false)) return false;
            await RemoveAsync([.. feed], cancellationToken).ConfigureAwait(false);
        }

        return true;
    }

    /// <summary>Without the proof, a peer that still has the originals in its feed would add them again.</summary>
    private async ValueTask<bool> EndWithProofAsync(ArchiveEntryInfo last, CancellationToken cancellationToken)
    {
        var proof = _store.Read(peer => peer.LastingProof(last));
        if (proof.Info.Hash == last.Hash) return true;
        var position = await _archive.AppendAsync(proof, cancellationToken).ConfigureAwait(false);
        if (position == 0) return false;
        lock (_archived) _archived[last.Source] = proof.Info with { Position = position };
        return true;
    }
}

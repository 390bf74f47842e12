namespace Scuttlegen;

/// <summary>Finds and reports the entries of an archive that pruning has to leave.</summary>
internal sealed class LeftEntries(IArchive archive, IArchivedStore store)
{
    /// <summary>Lists the archive, and reports the entries that an earlier cut has left.</summary>
    public async ValueTask ReportAsync(CutChain chain, CancellationToken cancellationToken)
    {
        var entries = await archive.ListAsync(cancellationToken).ConfigureAwait(false);
        var cutOff = store.Read(peer => entries.Where(peer.Originals.IsCutOff).ToList());
        if (cutOff.Count > 0) await FindNeededAsync(cutOff, cancellationToken).ConfigureAwait(false);
        if (chain.PrunesAll) ReportUntaken(entries);
    }

    /// <summary>Reports the first entry that an erasure leaves because the store has not taken it.</summary>
    public void ReportUntaken(IReadOnlyList<ArchiveEntryInfo> entries)
    {
        using var held = store.Access.Gate.Enter();
        var untaken = store.Read(peer => entries.FirstOrDefault(entry => peer.Lacks(entry) && store.Backlog.IsStuck(entry.Source)));
        if (untaken.Position > 0) store.Read(static peer => peer.Originals).ReportUntaken(untaken);
    }

    /// <summary>Finds and reports the sources whose cut-off entries have to stay. An unread entry counts as needed.</summary>
    public async ValueTask<HashSet<Source>> FindNeededAsync(List<ArchiveEntryInfo> cutOff, CancellationToken cancellationToken)
    {
        var needed = cutOff.ToDictionary(static entry => entry.Position, static entry => entry.Source);
        await foreach (var entry in archive.ReadAsync(cutOff[0].Position, cancellationToken).ConfigureAwait(false))
        {
            var position = entry.Info.Position;
            if (needed.ContainsKey(position) && !store.Read(peer => peer.Originals.MustKeep(entry))) needed.Remove(position);
            if (position >= cutOff[^1].Position) break;
        }

        return [.. needed.Values];
    }
}

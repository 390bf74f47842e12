using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Recognizes <see cref="PrunedOriginals"/> among the entries of an archive. Needs the lock.</summary>
internal sealed class ArchivedOriginals(FeedSet feeds, ErasureReport report)
{
    /// <summary>Whether an entry lies beyond the end of a frozen feed that is pruned, and is not the proof of its fork.</summary>
    public bool IsCutOff(ArchiveEntryInfo entry) =>
        feeds.TryGet(entry.Source, out var feed)
        && feed.LastSequence >= feed.FrozenAt
        && entry.Sequence > feed.LastSequence
        && feeds.Originals.IsPruned(feed)
        && feeds.Proofs.Of(entry.Source)?.Hash != entry.Hash;

    /// <summary>Whether a feed is frozen and pruned, so that it may have cut-off entries.</summary>
    public bool MayHaveCutOff(Source source) => feeds.TryGet(source, out var feed) && feed.IsFrozen && feeds.Originals.IsPruned(feed);

    /// <summary>Whether a cut-off entry may be the last copy of an update. If so, the store's health reports it.</summary>
    public bool MustKeep(ArchiveEntry entry)
    {
        // The proof of an earlier fork has replaced this one.
        if (ArchivedSection.IsProof(entry)) return false;

        if (ArchivedSection.Read(entry) is not { Section.Batches: [.. var earlier, var last] })
        {
            ReportUntaken(entry.Info);
            return true;
        }

        var source = entry.Info.Source;
        report.NoteKept(source, last.Header, entry.Info.Hash);

        // An entry names only the hash of its last batch. An author re-issues the earlier ones of a branch first.
        return !feeds.Originals.IsCovered(source, last.Header, entry.Info.Hash)
            || !Array.TrueForAll(earlier, batch => HasCoveredSequences(source, batch.Header));
    }

    /// <summary>Lets the store's health name an entry that an erasure could not cover.</summary>
    public void ReportUntaken(ArchiveEntryInfo entry) => report.Add(
        $"This peer has not accepted entry {entry.Position} of the archive, so erased data may be left in it. Remove the cause, or delete "
        + $"the entries of the feed {entry.Source} from that one on. Then dispatch any action, and erase once more.");

    private bool HasCoveredSequences(Source source, BatchHeader header)
    {
        var covered = feeds.GetOrAdd(source).Covered;
        if (header.LastSequence <= covered?.Forgotten) return true;
        if (header.Origin is not null) return feeds.Originals.IsCovered(source, header, chainAfter: 0);
        return covered is not null && covered.Reissued.Any(range => range.LastSequence == header.LastSequence);
    }
}

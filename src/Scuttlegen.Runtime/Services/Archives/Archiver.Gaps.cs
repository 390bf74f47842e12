namespace Scuttlegen;

/// <content>
/// Finds feeds that lack entries before their last one. A look shows only the last entries, so this takes a list of all. Such a feed then
/// counts as ending before its gap. So its author adds the rest again at once, and other peers do so if the author does not.
/// </content>
internal sealed partial class Archiver
{
    // The feeds that had a gap when all entries were last listed, with their last entries.
    private readonly Dictionary<Source, ArchiveEntryInfo> _gaps = [];
    private Dictionary<Source, ArchiveEntryInfo> _endsBeforeGaps = [];

    // The feeds in which this peer has met a gap while reading. Each of them makes it list all entries only once.
    private readonly HashSet<Source> _suspected = [];

    private bool _mustFindGaps;

    /// <summary>Whether to list all entries: if there may be new gaps, or if a feed with a gap has changed.</summary>
    private bool MustFindGaps(ArchiveContent content) => _mustFindGaps |= content.MayHaveGaps
        || content.Feeds.Any(IsNewlyHidden)
        || (content.IsComplete ? HaveGapsChanged(content) : content.Feeds.Any(feed => _gaps.ContainsKey(feed.Source)));

    private bool HaveGapsChanged(ArchiveContent all) =>
        _gaps.Count > 0 && !(all.Cut.Span.SequenceEqual(Content.Cut.Span) && _gaps.Values.All(all.Feeds.Contains));

    /// <summary>Lets the feeds whose gaps have not changed end where they did before.</summary>
    private ArchiveContent KeepGaps(ArchiveContent content) =>
        content with { Feeds = [.. content.Feeds.Select(feed => _gaps.ContainsKey(feed.Source) ? _endsBeforeGaps[feed.Source] : feed)] };

    /// <summary>Looks at the whole archive. In the answer, each feed with a gap ends before that, but has its real last position.</summary>
    private async ValueTask<ArchiveContent> LookForGapsAsync(CancellationToken cancellationToken)
    {
        // Look after listing. Otherwise the entries that a new cut has deleted meanwhile would count as a gap, and be added again.
        var entries = await _archive.ListAsync(cancellationToken).ConfigureAwait(false);
        var content = await _search.LookAsync(0, cancellationToken).ConfigureAwait(false);
        NoteCut(content);

        var ends = content.Feeds.ToDictionary(static feed => feed.Source);
        var covered = _store.Read(static peer => peer.GetCovered());
        var stranded = new List<ArchiveEntryInfo>();
        var doubtful = new List<ArchiveEntryInfo>();
        _mustFindGaps = false;
        _gaps.Clear();
        foreach (var feed in entries.GroupBy(static entry => entry.Source).Where(feed => ends.ContainsKey(feed.Key)))
        {
            var (last, end) = (feed.Last(), feed.First() with { Sequence = 0, Hash = 0 });
            var reached = Math.Max(covered.GetValueOrDefault(feed.Key).Sequence, CoveredInArchive(feed.Key));
            foreach (var entry in feed)
            {
                if (ArchiveSearch.Continues(entry, reached)) (end, reached) = (entry, entry.Sequence);
            }

            // Ignore stray entries that continue no other, if the feed goes on after them. Their author may never have written them.
            var isLastReached = last.Sequence > 0 && last.FirstSequence <= reached + 1;
            var beyond = feed.Where(entry => entry.Sequence > reached).ToList();
            var linked = beyond.Where((entry, index) => ArchiveSearch.Continues(entry, index == 0 ? reached : beyond[index - 1].Sequence));
            if (isLastReached && !linked.Any())
            {
                // Only the author knows that. Another peer may have filled just a part of a gap.
                if (beyond.Count == 0 || await _search.IsByAuthorAsync(last, cancellationToken).ConfigureAwait(false)) continue;
                doubtful.Add(beyond[^1]);
                _gaps[feed.Key] = last;
                _mustFindGaps |= ends[feed.Key].Position != last.Position;
                continue;
            }

            // Also ignore those that the author itself has passed by, with a new update that they do not follow.
            var isPassedBy = end == last && !beyond.Exists(entry => ArchiveSearch.Continues(entry, reached));
            if (isPassedBy && await _search.IsByAuthorAsync(last, cancellationToken).ConfigureAwait(false)) continue;
            if (beyond is [.., var furthest]) stranded.Add(furthest);

            // If the feed has grown since the list, another peer may have filled the gap.
            _mustFindGaps |= ends[feed.Key].Position != last.Position;
            _gaps[feed.Key] = last;

            // A last entry within reach stays the end. It may be a fork's proof, which peers would otherwise add again and again.
            if (!isLastReached) ends[feed.Key] = end with { Position = last.Position };
        }

        _endsBeforeGaps = ends;
        _store.Access.Announce(() => Backlog.NoteGaps(stranded, doubtful));
        return content with { Feeds = [.. ends.Values] };
    }

    /// <summary>Asks for a list of all entries if the store has not taken a feed because its next entry is missing.</summary>
    private void SuspectGap(UntakenFeed feed)
    {
        if (feed.Hindrance != Hindrance.Gap || !_suspected.Add(feed.End.Source)) return;
        _mustFindGaps = true;
        LookAgain();
    }

    /// <summary>Whether a feed's last entry has a damaged description, for the first time. It hides the earlier entries.</summary>
    private bool IsNewlyHidden(ArchiveEntryInfo last) => last.Sequence == 0 && _suspected.Add(last.Source);

    /// <summary>The failure to report if the store lacks a writer's updates because of a gap; otherwise <see langword="null"/>.</summary>
    private ArchiveException? FindOpenGap() =>
        _store.Read(_ => Backlog.FindGap()) is { } gap ? new ArchiveException(ArchiveProblem.Refused, gap) : null;

    private ulong CoveredInArchive(Source source) => _archivedCut?.Covered.GetValueOrDefault(source).Sequence ?? 0;
}

using Scuttlegen.Gossip;

namespace Scuttlegen;

/// <summary>Which entries of a feed to read from the archive.</summary>
internal enum FeedReading
{
    None,

    /// <summary>All that the store lacks.</summary>
    Lacking,

    /// <summary>All, because the feed may have forked before its end in the store.</summary>
    Whole,

    /// <summary>The entry that was not taken. The later ones follow only if the store takes it now.</summary>
    Retry,

    /// <summary>Those added since the last reading. They may repair the feed, or prove a restamp.</summary>
    Added,
}

/// <summary>Knows the archived updates that the store has not taken, and decides when to read them again. Needs the lock.</summary>
/// <param name="feeds">The store's feeds.</param>
/// <param name="intake">Knows the blocked authors.</param>
/// <param name="gossip">Reports verdicts.</param>
/// <param name="context">The peer.</param>
/// <param name="needs">Whether new updates of a source could change the state.</param>
internal sealed class ArchiveBacklog(
    FeedSet feeds, FeedIntake intake, GossipProtocol gossip, ModuleContext context, Func<Source, bool> needs)
{
    // An admission may never agree, so it counts as a mere delay only for this long.
    private static readonly TimeSpan LongestAdmission = TimeSpan.FromSeconds(3);

    private readonly EntryRetries _retries = new();
    private readonly Dictionary<Source, UntakenFeed> _untaken = [];
    private ArchiveEntryInfo[] _gaps = [], _doubtfulGaps = [];

    public ArchiveVerdicts Verdicts { get; } = new(intake, gossip, context);

    /// <summary>Whether a writer's delayed updates are still missing.</summary>
    public bool IsDelayed() => _untaken.Values
        .Where(static feed => feed.IsDelayed)
        .Any(feed => Misses(feed.End.Source, feed.End.Sequence));

    /// <summary>Says why the store cannot take a writer's archived updates; <see langword="null"/> if it can.</summary>
    public string? FindProblem() => FindGap() ?? _untaken.Values
        .Where(feed => Misses(feed.End.Source, feed.End.Sequence))
        .Select(static feed => feed.Problem)
        .FirstOrDefault(static problem => problem is not null);

    /// <summary>Describes a known gap that keeps a writer's updates from the store; <see langword="null"/> if there is none.</summary>
    public string? FindGap() => _gaps
        .Where(last => Misses(last.Source, last.Sequence))
        .Where(last => Find(last.Source)?.Hindrance != Hindrance.Damaged) // A damaged entry has to be deleted first.
        .Select(UntakenFeed.DescribeGap)
        .FirstOrDefault();

    /// <summary>Describes a gap before a single entry, after which another peer than the author has continued the feed.</summary>
    public string? FindDoubtfulGap() =>
        _doubtfulGaps.Where(last => Misses(last.Source, last.Sequence)).Select(UntakenFeed.DescribeGap).FirstOrDefault();

    public UntakenFeed? Find(Source source) => _untaken.GetValueOrDefault(source);

    /// <summary>Whether new updates of a source could change the state.</summary>
    public bool Needs(Source source) => needs(source);

    /// <summary>Whether the application has shut out the author of a feed.</summary>
    public bool IsUnwanted(Source source) => intake.IsShutOut(source.Peer);

    /// <summary>Whether the store leaves entries of a feed untaken, for another reason than a passing delay.</summary>
    public bool IsStuck(Source source)
    {
        var isHindered = Find(source) is { Hindrance: not (Hindrance.Rate or Hindrance.Admission) };
        var hasGap = _gaps.Any(last => last.Source == source);
        return isHindered || hasGap || IsUnwanted(source);
    }

    /// <summary>Sets the last entry after the gap, for each feed that has one.</summary>
    public void NoteGaps(IEnumerable<ArchiveEntryInfo> ends, IEnumerable<ArchiveEntryInfo> doubtful)
    {
        _gaps = [.. ends];
        _doubtfulGaps = [.. doubtful];
    }

    /// <summary>Forgets the feeds that the store has taken meanwhile, or that the archive no longer has.</summary>
    public void KeepOnly(List<ArchiveEntryInfo> lacking)
    {
        var over = _untaken.Keys.Except(lacking.Select(static feed => feed.Source)).ToList();
        foreach (var source in over) _untaken.Remove(source);
    }

    /// <summary>Chooses how to read a lacking feed now, given its last entry.</summary>
    public FeedReading Plan(ArchiveEntryInfo end, TimeSpan now)
    {
        if (Find(end.Source) is not { } known) return FeedReading.Lacking;

        var held = HeldOf(end.Source);
        var mayHaveForked = known.Hindrance == Hindrance.Unclear || held.FrozenAt != known.Held.FrozenAt;
        if (mayHaveForked) return FeedReading.Whole;

        var waitsForQuota = known.Hindrance == Hindrance.Rate && Verdicts.IsPaused(end.Source);
        if (waitsForQuota) return FeedReading.None;

        var hasStoreMoved = held != known.Held;
        var hasDateCome = known.EarlyTime <= feeds.LatestAcceptedTime;
        if (hasStoreMoved || hasDateCome) return FeedReading.Lacking;

        return known.IsDelayed ? FeedReading.Retry : PlanRefused(known, end, now);
    }

    /// <summary>Notes that the store still lacks a feed after a reading.</summary>
    /// <param name="end">The feed's last entry.</param>
    /// <param name="untaken">The first entry that was read and not taken.</param>
    /// <param name="reading">Which entries were read.</param>
    /// <param name="covered">The last sequence of the feed that the archive's snapshot covers.</param>
    /// <param name="now">The archiver's time.</param>
    public UntakenFeed Note(ArchiveEntryInfo end, OfferedEntry untaken, FeedReading reading, ulong covered, TimeSpan now)
    {
        var held = HeldOf(end.Source);
        var earlier = FindUnmoved(end.Source);
        if (earlier is not null && reading == FeedReading.Added) return Keep(earlier with { End = end });

        var found = Verdicts.Explain(end, untaken.Info, held.Last) with
        {
            End = end,
            Held = held,
            Since = now,
        };
        if (earlier is not null) found = Continue(earlier, found, reading);

        var isExamined = reading == FeedReading.Whole || earlier is { IsDelayed: false };
        found = found.Hindrance switch
        {
            Hindrance.Unclear => Clarify(found, isExamined, covered),
            Hindrance.Admission when now - found.Since >= LongestAdmission => found with { Hindrance = Hindrance.NotAdmitted },
            _ => found,
        };
        return Keep(_retries.Schedule(found, untaken.Bytes, now));
    }

    /// <summary>Carries the times of an earlier failure at the same place over to a new one.</summary>
    private static UntakenFeed Continue(UntakenFeed earlier, UntakenFeed found, FeedReading reading) => found with
    {
        // A failed retry has not read the entries that were added since the last reading.
        End = reading == FeedReading.Retry ? earlier.End : found.End,
        Since = earlier.Since,
        Pause = earlier.Pause,
    };

    /// <summary>Finds the hindrance if the store has given no reason.</summary>
    private static UntakenFeed Clarify(UntakenFeed feed, bool isExamined, ulong covered)
    {
        var lacksSnapshot = feed.Held.Last < covered;
        if (lacksSnapshot) return feed with { Hindrance = Hindrance.Snapshot, Why = "it follows a snapshot that this peer lacks" };
        if (!isExamined) return feed;

        var followsGap = feed.Entry.FirstSequence > feed.Held.Last + 1;
        if (followsGap) return feed with { Hindrance = Hindrance.Gap, Why = "an earlier one is missing" };

        return feed with { Hindrance = Hindrance.Damaged };
    }

    private FeedReading PlanRefused(UntakenFeed known, ArchiveEntryInfo end, TimeSpan now)
    {
        var hasGrown = end.Position > known.End.Position;
        var isReplaced = !hasGrown && end != known.End;
        if (isReplaced) return FeedReading.Lacking;
        if (_retries.IsDue(known, now)) return FeedReading.Retry;

        return hasGrown ? FeedReading.Added : FeedReading.None;
    }

    private UntakenFeed Keep(UntakenFeed feed) => _untaken[feed.End.Source] = feed;

    /// <summary>The last failure of a feed, unless the feed has changed in the store since then.</summary>
    private UntakenFeed? FindUnmoved(Source source)
    {
        var known = Find(source);
        return known?.Held == HeldOf(source) ? known : null;
    }

    /// <summary>Whether the state lacks updates of a feed up to a sequence. Those that a fork has cut off are written again.</summary>
    private bool Misses(Source source, ulong sequence)
    {
        var held = HeldOf(source);
        var isBehind = held.Last < Math.Min(sequence, held.FrozenAt);
        return isBehind && needs(source) && !IsUnwanted(source);
    }

    private (ulong Last, ulong FrozenAt) HeldOf(Source source) =>
        feeds.TryGet(source, out var feed) ? (feed.LastSequence, feed.FrozenAt) : (0, ulong.MaxValue);
}

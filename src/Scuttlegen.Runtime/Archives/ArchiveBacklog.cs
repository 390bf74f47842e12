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
    // The retries of an entry download at most this much on average. An idle peer's looks take about 50 bytes a second.
    private const int RetriedBytesPerSecond = 20;

    // An admission may never agree, so it counts as a mere delay only for this long.
    private static readonly TimeSpan LongestAdmission = TimeSpan.FromSeconds(3);

    private static readonly Backoff AfterAdmission = new(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(5));
    private static readonly Backoff AfterRefusal = new(TimeSpan.FromMinutes(1), TimeSpan.FromHours(6));

    private readonly Dictionary<Source, UntakenFeed> _untaken = [];
    private ArchiveEntryInfo[] _gaps = [];

    // All feeds share one budget for retries, so that many refused feeds cost no more than one.
    private TimeSpan _nextRetry;

    public ArchiveVerdicts Verdicts { get; } = new(intake, gossip, context);

    /// <summary>Whether a writer's delayed updates are still missing.</summary>
    /// <param name="withLater">Whether those count that were archived during the delay. A fast writer may add them for ever.</param>
    public bool IsDelayed(bool withLater) =>
        _untaken.Values.Any(feed => feed.IsDelayed && Misses(feed.End.Source, withLater ? feed.End.Sequence : feed.FirstTarget));

    /// <summary>Says why the store cannot take a writer's archived updates; <see langword="null"/> if it can.</summary>
    public string? FindProblem() => FindGap() ?? _untaken.Values
        .Where(feed => Misses(feed.End.Source, feed.End.Sequence))
        .Select(static feed => feed.Problem)
        .FirstOrDefault(static problem => problem is not null);

    /// <summary>Describes a known gap that keeps a writer's updates from the store; <see langword="null"/> if there is none.</summary>
    public string? FindGap() => _gaps
        .Where(last => Misses(last.Source, last.Sequence))
        .Where(last => Find(last.Source)?.Hindrance != Hindrance.Damaged) // A damaged entry has to be deleted first.
        .Select(static last => UntakenFeed.DescribeGap(last.Source))
        .FirstOrDefault();

    public UntakenFeed? Find(Source source) => _untaken.GetValueOrDefault(source);

    /// <summary>Whether new updates of a source could change the state.</summary>
    public bool Needs(Source source) => needs(source);

    /// <summary>Whether the application has shut out the author of a feed.</summary>
    public bool IsUnwanted(Source source) => intake.IsShutOut(source.Peer);

    /// <summary>Whether the store leaves entries of a feed untaken, for another reason than a passing delay.</summary>
    public bool IsStuck(Source source) => IsUnwanted(source)
        || Find(source) is { Hindrance: not (Hindrance.Rate or Hindrance.Admission) }
        || _gaps.Any(last => last.Source == source);

    /// <summary>Sets the last entry after the gap, for each feed that has one.</summary>
    public void NoteGaps(IEnumerable<ArchiveEntryInfo> ends) => _gaps = [.. ends];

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
        if (known.Hindrance == Hindrance.Unclear || held.FrozenAt != known.Held.FrozenAt) return FeedReading.Whole;
        if (known.Hindrance == Hindrance.Rate && Verdicts.IsPaused(end.Source)) return FeedReading.None;
        if (held != known.Held || known.EarlyTime <= feeds.LatestAcceptedTime) return FeedReading.Lacking;
        if (known.IsDelayed) return FeedReading.Retry;
        var hasGrown = end.Position > known.End.Position;
        if (!hasGrown && end != known.End) return FeedReading.Lacking;
        if (now >= RetryTimeOf(known)) return FeedReading.Retry;
        return hasGrown ? FeedReading.Added : FeedReading.None;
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
        var known = Find(end.Source);
        var same = known?.Held == held ? known : null;
        if (same is not null && reading == FeedReading.Added) return _untaken[end.Source] = same with { End = end };

        var found = Verdicts.Explain(end, untaken.Info, held.Last) with
        {
            // A failed retry has not read the entries that were added since the last reading.
            End = reading == FeedReading.Retry && same is not null ? same.End : end,
            Held = held,
            Since = same?.Since ?? now,
            FirstTarget = known is { IsDelayed: true } ? known.FirstTarget : end.Sequence,
        };
        var isExamined = reading == FeedReading.Whole || same is { IsDelayed: false };
        found = Conclude(found, isExamined, covered, now);

        var cost = TimeSpan.FromSeconds(untaken.Bytes / RetriedBytesPerSecond);
        var isAdmission = found.Hindrance is Hindrance.Admission or Hindrance.NotAdmitted;
        var pause = (isAdmission ? AfterAdmission : AfterRefusal).After(same?.Pause ?? TimeSpan.Zero);
        var hasFailedForGood = !isAdmission && !found.IsDelayed;
        if (hasFailedForGood) _nextRetry = now + AfterRefusal.First + cost;
        return _untaken[end.Source] = found with { Pause = pause, RetryAt = now + pause };
    }

    private static UntakenFeed Conclude(UntakenFeed feed, bool isExamined, ulong covered, TimeSpan now) => feed.Hindrance switch
    {
        Hindrance.Admission when now - feed.Since >= LongestAdmission => feed with { Hindrance = Hindrance.NotAdmitted },
        not Hindrance.Unclear => feed,
        _ when feed.Held.Last < covered => feed with { Hindrance = Hindrance.Snapshot, Why = "it follows a snapshot that this peer lacks" },
        _ when !isExamined => feed,
        _ when feed.Entry.FirstSequence > feed.Held.Last + 1 => feed with { Hindrance = Hindrance.Gap, Why = "an earlier one is missing" },
        _ => feed with { Hindrance = Hindrance.Damaged },
    };

    private TimeSpan RetryTimeOf(UntakenFeed feed) =>
        feed.Hindrance == Hindrance.NotAdmitted || feed.RetryAt > _nextRetry ? feed.RetryAt : _nextRetry;

    /// <summary>Whether the state lacks updates of a feed up to a sequence. Those that a fork has cut off are written again.</summary>
    private bool Misses(Source source, ulong sequence)
    {
        var held = HeldOf(source);
        return held.Last < Math.Min(sequence, held.FrozenAt) && needs(source) && !IsUnwanted(source);
    }

    private (ulong Last, ulong FrozenAt) HeldOf(Source source) =>
        feeds.TryGet(source, out var feed) ? (feed.LastSequence, feed.FrozenAt) : (0, ulong.MaxValue);
}

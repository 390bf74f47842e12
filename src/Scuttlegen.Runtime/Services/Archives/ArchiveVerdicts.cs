using Scuttlegen.Gossip;

namespace Scuttlegen;

/// <summary>Collects the store's verdicts on the feeds that are being read from the archive. Needs the lock.</summary>
internal sealed class ArchiveVerdicts
{
    private readonly FeedIntake _intake;
    private readonly ModuleContext _context;
    private readonly Dictionary<Source, (Verdict? Verdict, LastingRefusal? Refusal)> _watched = [];

    public ArchiveVerdicts(FeedIntake intake, GossipProtocol gossip, ModuleContext context)
    {
        _intake = intake;
        _context = context;
        intake.Refused += NoteRefusal;
        gossip.NotTaken += NoteVerdict;
    }

    /// <summary>Forgets all verdicts, and collects those on the given feeds from now on.</summary>
    public void Watch(IEnumerable<ArchiveEntryInfo> feeds)
    {
        _watched.Clear();
        foreach (var feed in feeds) _watched[feed.Source] = default;
    }

    /// <summary>Forgets the verdicts on some feeds, because their entries are offered again.</summary>
    public void Forget(HashSet<Source> sources)
    {
        foreach (var source in sources.Where(_watched.ContainsKey)) _watched[source] = default;
    }

    /// <summary>Whether a quota or an admission keeps a feed from growing at this moment.</summary>
    public bool IsPaused(Source source) => _intake.SourcesToSkip(_context.Now).Contains(source);

    /// <summary>Whether a quota or an admission has dropped a batch, so that the store would drop the later ones too.</summary>
    public bool HasDropped(Source source) => _watched[source].Verdict?.Outcome is BatchOutcome.OverQuota or BatchOutcome.Waiting;

    /// <summary>Says why the store has not taken an entry.</summary>
    /// <param name="end">The last entry of a watched feed.</param>
    /// <param name="entry">The first entry that was not taken.</param>
    /// <param name="held">The last sequence of the feed in the store.</param>
    public UntakenFeed Explain(ArchiveEntryInfo end, ArchiveEntryInfo entry, ulong held)
    {
        var (verdict, refusal) = _watched[end.Source];
        if (refusal?.Sequence > held)
        {
            var isEarly = refusal.Kind == RefusalKind.TooFarAhead;
            return new(end, entry, Hindrance.Refused, refusal.Why) { EarlyTime = isEarly ? refusal.Time : null };
        }

        var hindrance = verdict?.Outcome switch
        {
            BatchOutcome.OverQuota => Hindrance.Rate,
            BatchOutcome.Waiting or BatchOutcome.NotYet => Hindrance.Admission,
            _ when IsPaused(end.Source) => Hindrance.Admission,
            BatchOutcome.Unsigned or BatchOutcome.Signed when held == 0 => Hindrance.Foreign,
            _ => Hindrance.Unclear,
        };
        var why = hindrance == Hindrance.Admission ? "an [Admission] method has not let it enter" : verdict?.Why;
        return new(end, entry, hindrance, why ?? "its content is damaged");
    }

    private void NoteRefusal(LastingRefusal refusal)
    {
        if (_watched.TryGetValue(refusal.Source, out var known)) _watched[refusal.Source] = known with { Refusal = refusal };
    }

    private void NoteVerdict(Source source, Verdict verdict)
    {
        if (!_watched.TryGetValue(source, out var known)) return;
        if (verdict.Outcome is BatchOutcome.Gap or BatchOutcome.Covered or BatchOutcome.Beyond) return;

        // Later verdicts follow from the first one. But a quota applies only to the batch that would enter next.
        if (known.Verdict is null || verdict.Outcome == BatchOutcome.OverQuota) _watched[source] = known with { Verdict = verdict };
    }
}

using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Scuttlegen.Upgrades;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Decides which batches of other peers enter the feeds. It checks their place in the feed, logical times, chain and signature, the quotas,
/// and whether the author is blocked. If this peer's own <c>[Admission]</c> methods (its admissions) have to decide about a batch, the
/// batch waits for their answer. The intake reports each change of a feed as a <see cref="FeedChange"/>, in order.
/// </summary>
internal sealed partial class FeedIntake
{
    // Anybody can make up sources.
    private const int MostTooNew = 256;

    private readonly StoreId _store;
    private readonly FeedSet _feeds;
    private readonly SourceQuotas _quotas;
    private readonly TurnOutput _output;
    private readonly Refusals _refusals;
    private readonly ForkReports _forks;
    private readonly TimeSpan _retryAfter;
    private readonly PausedFeeds _paused = new();
    private readonly Dictionary<PeerId, string> _blocked = [];
    private readonly List<Source> _tooNew = [];

    // For each feed, the batches at its end that no signature covers yet. They are stored once a signature covers them.
    private readonly Dictionary<Source, List<StoredBatch>> _unsigned = [];

    // The result of the last call of Take. The list is used again, because a sync may take 100,000 runs of one batch.
    private readonly List<Verdict> _verdicts = [];
    private TimeSpan _now;

    /// <param name="store">The store and room.</param>
    /// <param name="self">The source under which this peer writes.</param>
    /// <param name="feeds">The feeds.</param>
    /// <param name="quotas">How much each source may write here.</param>
    /// <param name="retryAfter">
    /// How long this peer waits until it asks for a feed again, after an admission or a quota has held back a batch of that feed.
    /// </param>
    /// <param name="blocked">The authors that are blocked from the start.</param>
    /// <param name="mustAsk">
    /// Whether this peer's own admissions have to be asked about a batch; <see langword="null"/> if the store has none.
    /// </param>
    /// <param name="output">Receives the batches to store and the events to raise.</param>
    /// <param name="refusals">Counts refused frames and batches.</param>
    /// <param name="forks">Reports forks.</param>
    public FeedIntake(
        StoreId store,
        Source self,
        FeedSet feeds,
        SourceQuotas quotas,
        TimeSpan retryAfter,
        IEnumerable<PeerId> blocked,
        Func<Source, Batch, bool>? mustAsk,
        TurnOutput output,
        Refusals refusals,
        ForkReports forks)
    {
        (_store, Self, _feeds, _quotas, _output, _refusals, _forks) = (store, self, feeds, quotas, output, refusals, forks);
        _retryAfter = retryAfter;
        _mustAsk = mustAsk;
        if (mustAsk is not null) _waiting = new WaitingBatches();
        foreach (var author in blocked) _blocked.Add(author, "the store's options block it");
    }

    /// <summary>Raised each time that such a batch is offered.</summary>
    public event Action<LastingRefusal>? Refused;

    /// <summary>The source under which this peer writes.</summary>
    public Source Self { get; set; }

    /// <summary>
    /// The peer that confirms updates, if the store has one. No block, quota or admission of this peer holds back its batches, or this peer
    /// could not learn the verdicts.
    /// </summary>
    public PeerId? Authority
    {
        get;
        set
        {
            if ((field = value) is not { } authority) return;
            _blocked.Remove(authority);
            _feeds.TimeKeeper = authority;
        }
    }

    /// <summary>The blocked authors, in ascending order.</summary>
    public ImmutableArray<PeerId> Blocked => [.. _blocked.Keys.Order()];

    public bool IsBlocked(PeerId author) => _blocked.ContainsKey(author);

    /// <summary>Whether the application wants no updates of an author: it is blocked, or not among the listed authors.</summary>
    public bool IsShutOut(PeerId author) =>
        IsBlocked(author) || !(author == Self.Peer || author == Authority || _quotas.AcceptsAuthor(author));

    /// <summary>The changes of feeds, in order, since the last call of <see cref="ClearChanges"/>.</summary>
    public List<FeedChange> Changes { get; } = [];

    /// <summary>Empties the list of changes. If the list has grown unusually large, also frees its memory.</summary>
    public void ClearChanges()
    {
        Changes.Clear();
        if (Changes.Capacity > 2 * Feed.MaxRunBatches) Changes.TrimExcess();
    }

    /// <summary>The sources whose batches cannot enter at the moment, so this peer does not ask for them.</summary>
    public IEnumerable<Source> SourcesToSkip(TimeSpan now) =>
        (_waiting?.Sources ?? []).Concat(_paused.At(now)).Concat(_blocked.Keys.SelectMany(_feeds.SourcesOf));

    /// <summary>Finds an author, among the given ones, whose batch only a later version of Scuttlegen can read.</summary>
    public UpgradeNeeded? FindLaterVersion(Predicate<Source> counts) =>
        _tooNew.FindIndex(counts) is >= 0 and var index ? DescribeTooNew(_tooNew[index]) : null;

    /// <summary>Whether no admission, quota, date or missing proof can hold back some batches. Changes nothing.</summary>
    public bool HoldsNoneBack(Source source, Batch[] batches) => _mustAsk is null
        && Array.TrueForAll(batches, static batch => batch.Header.Origin is null)
        && batches[^1].Header.LastTime <= _feeds.LatestAcceptedTime
        && _quotas.AlwaysAdmits(source, batches);

    /// <summary>Judges a run of batches that another peer offers. Changes no feed: pass the result to <see cref="Take"/>.</summary>
    /// <param name="source">The author.</param>
    /// <param name="chainBefore">The first 8 bytes of the chain hash before the run, as the sender has it.</param>
    /// <param name="run">The batches that one signature covers; a single batch in a store without signatures.</param>
    /// <param name="now">The current time.</param>
    public JudgedRun Judge(Source source, ulong chainBefore, ReadOnlySpan<Batch> run, TimeSpan now)
    {
        _now = now;
        if (RefuseIfBlocked(source) is { } refused) return refused;
        var waiting = _waiting?.Of(source) ?? [];
        var judged = _feeds.JudgeRun(source, chainBefore, run, waiting);
        if (judged.Verdict is { Outcome: BatchOutcome.NotYet } notYet)
            NoteRefused(source, notYet == Verdict.TooNew ? RefusalKind.TooNew : RefusalKind.TooFarAhead, run, notYet.Why);
        if (judged.Verdict == Verdict.TooNew) NoteTooNew(source);

        if (source.Peer == Self.Peer)
        {
            // Quotas and pauses do not apply to this peer's own batches. If a batch of its current source does not continue its feed,
            // another process has written the batch, and this peer needs a new source. Conclude that here only in a store without
            // signatures. With signatures, the batch may be forged, and this peer cannot check that yet: the signature also covers earlier
            // batches that it lacks.
            var isForeign = source == Self && judged.Verdict.Outcome is BatchOutcome.Gap or BatchOutcome.Fork;
            return isForeign && !_feeds.Signatures.AreRequired ? new JudgedRun(OtherWriter(run[0]), Batches: []) : judged;
        }

        if (source.Peer == Authority) return judged;

        // If a quota or an admission has held back a batch, this peer accepts no more batches of that feed for a while.
        var isPaused = _paused.Contains(source, _now);

        // If earlier batches are missing while the feed is paused or waits for an admission, do not return Gap. That would start a pull for
        // batches that could not enter now either.
        if (judged.Verdict.Outcome == BatchOutcome.Gap && (isPaused || waiting.Count > 0))
            return new JudgedRun(WaitsForAdmission, Batches: []);
        if (judged.Verdict.Outcome != BatchOutcome.Accepted) return judged;
        var newBatches = NewBatchesIn(source, run);
        if (_quotas.FindExceeded(source, newBatches, _now, out var wait) is { } over)
        {
            _paused.Add(source, wait < _retryAfter ? _now + wait : _now + _retryAfter);
            if (wait == TimeSpan.MaxValue && _quotas.AcceptsAuthor(source.Peer))
                NoteRefused(source, RefusalKind.OverQuota, newBatches, over);
            return JudgedRun.Refuse(BatchOutcome.OverQuota, over);
        }

        return newBatches.IsEmpty || !isPaused
            ? judged
            : JudgedRun.Refuse(BatchOutcome.NotYet, "an earlier batch of its feed was held back a moment ago");
    }

    /// <summary>Takes the batches of a run one by one, if the run was accepted.</summary>
    /// <param name="source">The author.</param>
    /// <param name="run">The result of the last call of <see cref="Judge"/>.</param>
    /// <returns>
    /// The verdict on each batch, in order. The method stops after the first batch that it could not keep, so the list may be shorter than
    /// the run. If the whole run was refused, the list has a single verdict. The list is valid until the next call.
    /// </returns>
    public List<Verdict> Take(Source source, JudgedRun run)
    {
        // The application may have blocked the author since the run was judged.
        var (judged, batches) = RefuseIfBlocked(source) ?? run;
        _verdicts.Clear();
        if (judged.Outcome != BatchOutcome.Accepted)
        {
            _verdicts.Add(judged);
            return _verdicts;
        }

        for (var rest = batches.AsSpan(); rest.Length > 0 && (_verdicts.Count == 0 || _verdicts[^1].IsHeld); rest = rest[1..])
            _verdicts.Add(TakeFirst(source, rest));
        return _verdicts;
    }

    /// <summary>Blocks an author: removes its updates, and accepts no more of them.</summary>
    /// <exception cref="ArgumentException">The author is this peer itself, or the authority.</exception>
    public void Block(PeerId author, string reason)
    {
        if (author == Self.Peer) throw new ArgumentException("A store cannot block its own peer.", nameof(author));
        if (author == Authority) throw new ArgumentException("A store cannot block its authority.", nameof(author));
        if (!_blocked.TryAdd(author, reason)) return;

        // The author's batches leave the feeds, but stay in the storage. Note that, so that the next opening reads the whole storage.
        _hasIgnoredBatches = true;
        var removed = 0;
        foreach (var source in _feeds.SourcesOf(author))
        {
            var feed = _feeds.GetOrAdd(source);
            var dropped = _feeds.Drop(feed);
            NoteRemoved(feed, dropped);
            _quotas.RecountKinds(feed);
            _waiting?.Remove(source);
            _unsigned.Remove(source);
            removed += dropped.Sum(static batch => batch.Batch.Header.Count);
        }

        _output.Raise(new PeerBlocked(author, reason, removed));
    }

    /// <summary>Ends the block of an author.</summary>
    /// <returns>Whether the author was blocked.</returns>
    public bool Unblock(PeerId author) => _blocked.Remove(author);

    /// <summary>
    /// Called at the end of each turn (<see cref="TurnOutput"/>). Removes the batches that no signature covers from the ends of the feeds.
    /// Skips a feed while later batches of it wait for an admission, because a waiting batch may carry the missing signature.
    /// </summary>
    public void EndTurn()
    {
        foreach (var feed in _feeds.FeedsWithUnprovableBatches())
        {
            if (_waiting?.Of(feed.Source) is not { Count: > 0 }) WithdrawUnsigned(feed, _feeds.ProvableEnd(feed).Sequence);
        }
    }

    private static UpgradeNeeded DescribeTooNew(Source source) =>
        new($"Peer {source:S} has written updates that only a later version of Scuttlegen can read.");

    private void NoteTooNew(Source source)
    {
        if (_tooNew.Count == 0) _output.Raise(DescribeTooNew(source));
        if (_tooNew.Count < MostTooNew && !_tooNew.Contains(source)) _tooNew.Add(source);
    }

    private void NoteRefused(Source source, RefusalKind kind, ReadOnlySpan<Batch> run, string why) => Refused?.Invoke(
        new LastingRefusal(source, kind, run[^1].Header.LastSequence, run[0].Header.BaseTime, run[^1].Header.LastTime, why));

    private JudgedRun? RefuseIfBlocked(Source source) => _blocked.TryGetValue(source.Peer, out var reason)
        ? JudgedRun.Refuse(BatchOutcome.Blocked, $"its author is blocked here: {reason}")
        : null;

    /// <summary>Takes the first batch of a run that was judged. If the batch cannot be taken, the verdict says why.</summary>
    private Verdict TakeFirst(Source source, ReadOnlySpan<ChainedBatch> run)
    {
        // If the feed holds a different, unsigned batch in this place, remove it and all after it: the author has signed this one instead.
        if (_feeds.TryGet(source, out var feed) && _feeds.ReplacesUnsigned(feed, run[0]))
            WithdrawUnsigned(feed, run[0].Batch.Header.FirstSequence - 1);
        return WaitIfNeeded(source, run[0]) ?? EnterFirst(source, run, isStored: false);
    }

    /// <summary>
    /// The batches of a run that have to be checked against the quotas. Leaves out those that this peer has already: all up to the last
    /// batch that waits for an admission or, if none waits, up to the last provable batch of the feed. Also leaves out those beyond the end
    /// of a frozen feed: they are evidence, which has limits of its own.
    /// </summary>
    private ReadOnlySpan<Batch> NewBatchesIn(Source source, ReadOnlySpan<Batch> run)
    {
        var feed = _feeds.TryGet(source, out var known) ? known : null;
        var held = _waiting?.Of(source) is [.., var last] ? last.Batch.Header.LastSequence
            : feed is null ? 0
            : _feeds.ProvableEnd(feed).Sequence;
        while (run.Length > 0 && run[0].Header.FirstSequence <= held) run = run[1..];
        while (run.Length > 0 && run[^1].Header.LastSequence > feed?.FrozenAt) run = run[..^1];
        return run;
    }

    /// <summary>
    /// Appends the first batch of a run to its feed, or keeps it as evidence. The run must have been judged.
    /// <paramref name="isStored"/> tells whether it was read from the storage.
    /// </summary>
    private Verdict EnterFirst(Source source, ReadOnlySpan<ChainedBatch> run, bool isStored)
    {
        var batch = run[0];
        var (outcome, why, _) = _feeds.VerdictOn(source, batch);

        // A batch of this peer's own source has arrived, and this peer does not hold it. So another process has written it.
        if (source == Self && !isStored && outcome is BatchOutcome.Accepted or BatchOutcome.Gap or BatchOutcome.Fork)
            return OtherWriter(batch.Batch);
        if (outcome == BatchOutcome.Accepted && !isStored && !_feeds.HasRoomFor(source))
        {
            const string Full = $"this peer has reached its limit of sources ({nameof(Quotas)}.{nameof(Quotas.MaxSources)})";
            NoteRefused(source, RefusalKind.OverQuota, [batch.Batch], Full);
            return new Verdict(BatchOutcome.NotYet, Full);
        }

        // If the fork can be proved, adopting the proof ends the feed where the branches diverge. The batch comes after that end, so it is
        // evidence.
        var proof = outcome == BatchOutcome.Fork && source != Self ? _feeds.FindFork(source, run) : null;
        if (proof is not null && AdoptFound(proof, why)) outcome = BatchOutcome.Evidence;
        outcome = _feeds.Take(source, batch, outcome, isStored);

        // If the batch was not kept and there is a proof, return Beyond (evidence that was not kept) instead of Fork. Fork would start a
        // search for the place where the branches diverge, which the proof shows already.
        if (!_feeds.Holds(source, batch)) return new Verdict(proof is null ? outcome : BatchOutcome.Beyond, why);
        NoteHeld(source, batch, outcome, isStored);
        return new Verdict(outcome, why, batch.After.Prefix);
    }

    /// <summary>
    /// Called for a batch that this peer now holds. If the batch was appended, reports the change of the feed, and counts the batch for the
    /// quotas unless it is this peer's own. If the batch or its signature is new and not stored yet, has the batch stored.
    /// </summary>
    /// <param name="source">The author.</param>
    /// <param name="batch">The batch.</param>
    /// <param name="outcome">Whether the batch was appended, was kept as evidence, or was held before.</param>
    /// <param name="isStored">Whether it was read from the storage.</param>
    private void NoteHeld(Source source, ChainedBatch batch, BatchOutcome outcome, bool isStored)
    {
        if (outcome == BatchOutcome.Accepted)
        {
            var feed = _feeds.GetOrAdd(source);
            Changes.Add(new FeedChange(feed, batch.Batch.Header.LastSequence, batch.Batch, batch.After.Prefix, Removed: []));

            // This peer's own key has no quotas. But a later build may have used it for kinds that this one does not know.
            _quotas.NoteAdmitted(source, batch.Batch, isStored || source.Peer == Self.Peer ? null : _now);
        }

        if (outcome == BatchOutcome.Evidence) NoteCutOff(source);

        // If the last batch of a feed is held without a signature and arrives again with one, add the signature and have the batch stored.
        var isSigned = outcome == BatchOutcome.Duplicate && _feeds.TryGet(source, out var held) && _feeds.TrySignLast(held, batch.Batch);
        if (isStored) return;
        if (isSigned || outcome == BatchOutcome.Accepted) StoreOnceProvable(batch.Batch.ToStored(source, batch.Before.Prefix));
        if (outcome != BatchOutcome.Evidence) return;
        foreach (var kept in _feeds.Originals.ChooseToStore(source, batch))
            StoreOnceProvable(kept.Batch.ToStored(source, kept.Before.Prefix));
    }

    /// <summary>The verdict on a batch that another process has written under this peer's source.</summary>
    private static Verdict OtherWriter(Batch batch) =>
        new(BatchOutcome.OtherWriter, $"another process wrote a batch under this source, from sequence {batch.Header.FirstSequence} on");

    /// <summary>
    /// Puts a batch into the output, to be stored, after the unsigned batches before it. If no signature covers the end of its feed yet,
    /// keeps the batch in <see cref="_unsigned"/> instead.
    /// </summary>
    private void StoreOnceProvable(StoredBatch batch)
    {
        if (_feeds.TryGet(batch.Source, out var feed) && !_feeds.IsProvable(feed))
        {
            (CollectionsMarshal.GetValueRefOrAddDefault(_unsigned, batch.Source, out _) ??= []).Add(batch);
            return;
        }

        StoreNewlyProvable(batch.Source);
        _output.Batches.Add(batch);
    }

    /// <summary>
    /// Puts the unsigned batches of a source into the output, to be stored, because a later signature or a fork proof covers them now.
    /// </summary>
    private void StoreNewlyProvable(Source source)
    {
        if (!_unsigned.Remove(source, out var batches)) return;
        foreach (var batch in batches) _output.Batches.Add(batch);
    }

    /// <summary>Notes that batches were cut off a feed, or that more of them are known. Their author writes them again.</summary>
    private void NoteCutOff(Source source) => Changes.Add(FeedChange.CutOff(_feeds.GetOrAdd(source)));

    /// <summary>Notes that batches were removed from the end of a feed. The history then removes their updates.</summary>
    private void NoteRemoved(Feed feed, List<ChainedBatch> removed) =>
        Changes.Add(new FeedChange(feed, feed.LastSequence, Entered: null, ChainAfter: 0, removed));
}

using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Runtime;

namespace Scuttlegen.Sync;

/// <summary>
/// Without an authority, a snapshot does not say which updates were rejected. So before the log begins with another peer's cut, a job
/// judges this key's updates in it. The results are stored before the cut.
/// </summary>
internal sealed class CutReview<TState>(
    ModuleContext context,
    ReplicaParts<TState> parts,
    CutChoice<TState> cuts,
    Rejections<TState> rejections,
    RefusalSearch<TState> search,
    ILogger logger) : Module
{
    private readonly Dictionary<CutChain, List<CoveredVerdict>> _verdicts = [];

    /// <summary>Implements <see cref="CutChoice{TState}.Review"/>.</summary>
    public Job? CreateJob(CutWithState<TState> cut)
    {
        if (!search.MayFindAny && !(search.IsOn && MayReorder(cut))) return null;
        var former = cuts.Covered.ToDictionary(static feed => feed.Source);
        var changed = cut.Snapshot.Feeds.Where(feed => feed.Hash != former.GetValueOrDefault(feed.Source)?.Hash).ToList();
        if (!changed.Exists(feed => feed.Source.Peer == context.Self.Peer) || MatchesHistory(cut)) return null;

        var history = parts.Timeline.GetHistory();
        var isComparable = history.Cut?.Hash == cuts.Current?.Chain.Hash && !changed.Exists(IsOtherBranch);
        var replay = new CoveredReplay<TState>(history, parts.Feeds.Sources, context.Self.Peer, former, cut, isComparable)
        {
            IsHistoryAccepted = !search.MayFindAny,
        };
        return new Job<List<CoveredVerdict>>(replay.JudgeAsync, Succeed, Fail);

        void Succeed(List<CoveredVerdict> verdicts)
        {
            _verdicts[cut.Chain] = verdicts;
            cuts.Adopt(cut);
        }

        void Fail(Exception failure)
        {
            logger.CutNotReviewed(cut.Chain.Record.Number, failure.Message);
            cuts.Adopt(cut);
        }
    }

    public override void CutBegun()
    {
        if (cuts.Current is { Chain: var chain } && _verdicts.TryGetValue(chain, out var verdicts)) Apply(verdicts, chain.Record.Number);
        _verdicts.Clear();
        rejections.ErasePrunedDoubts();
    }

    private void Apply(List<CoveredVerdict> verdicts, uint number)
    {
        search.NoteReviewed();
        List<(Update Update, UnappliedCause? Refusal)> doubts = [];
        foreach (var (update, refusal, isCertain, isMoved) in verdicts)
        {
            if (rejections.Known.TryGetValue(update.Stamp, out var known) && known.Update is null or { IsInDoubt: true }) continue;
            if (!isCertain) doubts.Add((update, known.Update?.Cause ?? (search.IsOn ? refusal : null)));
            else if (refusal is null) rejections.RemoveBeforeCut(update.Stamp);
            else if (search.IsOn) rejections.Add(update, refusal);

            // An application that does not use the status would never dismiss a rejection, whose copy then outlasts an erasure.
            else if (isMoved) doubts.Add((update, null));
        }

        rejections.AddDoubts(doubts);
        if (doubts.Count > 0) context.Raise(new UpdatesInDoubt(number, [.. doubts.Select(static doubt => doubt.Update.Stamp)]));
    }

    /// <summary>Whether the history begins with exactly the covered updates, as it usually does on a connected peer.</summary>
    private bool MatchesHistory(CutWithState<TState> cut) =>
        parts.Timeline is { HasUnmerged: false, Rewriting: null, Halt: null, Decoder.Locked.Count: 0 }
        && !parts.Intake.UnknownKinds.Any()
        && cut.Snapshot.Feeds.All(Holds)
        && !MayReorder(cut);

    /// <summary>Whether the cutter may have folded the updates of the history in another order, in which one of them may throw.</summary>
    private bool MayReorder(CutWithState<TState> cut)
    {
        var (feeds, record) = (parts.Feeds, cut.Chain.Record);
        var ends = cut.Snapshot.Feeds.ToDictionary(static feed => feed.Source, static feed => feed.Sequence);
        return record.Previous != parts.Timeline.Cut?.Hash
            || Enumerable.Range(0, feeds.Count).Any(index => HasLateUpdate(feeds[index], ends.GetValueOrDefault(feeds[index].Source)));

        bool HasLateUpdate(Feed feed, ulong end) =>
            feed.LastSequence > Math.Max(end, feed.CoveredSequence) && feed[feed.FirstBatchAfter(end)].Header.BaseTime <= record.Time;
    }

    private bool Holds(CoveredFeed covered) =>
        parts.Feeds.TryGet(covered.Source, out var feed) && feed.TryGetHashAt(covered.Sequence, out var hash) && hash == covered.Hash;

    private bool IsOtherBranch(CoveredFeed covered) => parts.Feeds.TryGet(covered.Source, out var feed)
        && (feed.LastSequence >= covered.Sequence
            ? !Holds(covered)
            : feed.LastSequence > covered.Forgotten && !covered.HasBatch(feed.Head.Prefix));
}

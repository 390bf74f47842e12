using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// The rejections of a store without an authority: the updates of this peer's key that a guard refuses now, or that throw. After a change
/// of the history, a job judges the changed part again. So neither dispatching nor replaying pays for it.
/// </summary>
/// <remarks>
/// It begins when the application first uses the status, and from then on with each opening. In a store without guards, no job runs until
/// one of these updates has thrown.
/// </remarks>
internal sealed class RefusalSearch<TState>(Replica<TState> replica, Rejections<TState> rejections, ILogger logger) : Module
{
    private const int UpdatesPerStep = 256;

    // Searching takes a quarter of the time at most. A longer pause would delay the next refusal too much.
    private readonly JobLane _lane = replica.Context.Jobs.AddLane(pauseFactor: 3, backsOff: true);
    private readonly Lazy<ulong> _fingerprint = new(() => Fingerprint.Of(replica.Table).Prefix, isThreadSafe: false);
    private readonly SourceTable _sources = replica.Parts.Feeds.Sources;
    private readonly PeerId _self = replica.Self.Peer;

    // The cuts after which a reviewed cut has followed; null stands for the beginning of the log.
    private readonly HashSet<ChainHash?> _reviewed = [];

    // The history whose refusals are known; null if there is none.
    private Moment? _judged;

    // The last history before a cut, if it was not judged yet.
    private Moment? _beforeCut;
    private bool _isLastStarted;

    public bool IsOn { get; private set; }

    /// <summary>Whether an update of this peer's key has ever thrown. It is stored, because a saved state hides the exception.</summary>
    public bool HasThrown
    {
        get => field || replica.Parts.Timeline.HasOwnUpdateThrown;
        set;
    }

    /// <summary>Whether the history may have an update of this peer's key that is rejected.</summary>
    public bool MayFindAny => replica.Table.HasGuards || HasThrown;

    /// <summary>A hash of the updates and the code that were judged last.</summary>
    public ulong? Progress { get; private set; }

    // Folding a halted history might crash the process.
    private bool IsDue => IsOn
        && MayFindAny
        && replica.Parts.Timeline.Halt is null
        && (_judged?.Changes, _judged?.History.Count) != (replica.HistoryChanges, replica.UpdateCount);

    public void Begin()
    {
        IsOn = true;

        // A progress tells the next opening that the application uses the status.
        if (!MayFindAny) Progress ??= 0;
    }

    /// <summary>Goes on from the <see cref="Progress"/> of an earlier session.</summary>
    public void Resume(ulong progress)
    {
        Begin();
        Progress = progress;
        if (MayFindAny && Take() is var now && now.Hash == progress) _judged = now;
    }

    /// <summary>Notes that the verdicts of a <see cref="CutReview{TState}"/> overrule those of the present history.</summary>
    public void NoteReviewed() => _reviewed.Add(replica.Parts.Timeline.Cut?.Hash);

    public override void Tick(TimeSpan now)
    {
        if (replica.Cuts.HasNext && IsDue) _beforeCut ??= Take();
    }

    public override void TurnStored(TimeSpan now)
    {
        if (_beforeCut is null && !IsDue) return;
        if (!replica.Context.IsClosing)
        {
            if (_lane.MayStart()) _lane.Start(CreateJob(outlastsClosing: false));
        }
        else if (!_isLastStarted && (_judged ?? _beforeCut) is not null)
        {
            // Closing has cancelled the lane's job. Judge the last changes, so that the next opening need not judge the whole history.
            _isLastStarted = true;
            replica.Context.Jobs.Add(CreateJob(outlastsClosing: true));
        }
    }

    /// <summary>The number of updates with which two histories both begin.</summary>
    private static int CountCommon(History<TState> history, History<TState>? earlier)
    {
        if (earlier is null || earlier.Cut != history.Cut) return 0;
        var (common, most) = (history.SharedWith(earlier).First, Math.Min(history.Count, earlier.Count));
        while (common < most && AreSame(in history.EntryAt(common), in earlier.EntryAt(common))) common++;
        return common;

        static bool AreSame(in LogEntry x, in LogEntry y) => (x.Time, x.Source, x.Kind) == (y.Time, y.Source, y.Kind);
    }

    private Moment Take() => new(
        replica.GetHistory(),
        replica.HistoryChanges,
        replica.IsSettled ? replica.DigestHash ^ _fingerprint.Value ^ replica.Parts.Timeline.Decoder.Locked.KeysHash : null);

    private Job<Findings> CreateJob(bool outlastsClosing)
    {
        // The job gets a history of its own. A history keeps the updates of a saved state in memory once it has decoded them.
        var (moment, earlier, known) = (_beforeCut ?? Take(), _judged?.History, rejections.Known);
        var history = _beforeCut?.History ?? replica.GetHistory();
        return new Job<Findings>(
            job => JudgeAsync(history, earlier, known.ContainsKey, job),
            findings => Apply(findings, moment),
            failure => Fail(failure, moment))
        {
            WritesToStorage = outlastsClosing,
        };
    }

    private async ValueTask<Findings> JudgeAsync(
        History<TState> history, History<TState>? earlier, Predicate<Stamp> isKnown, IJobContext job)
    {
        var common = CountCommon(history, earlier);
        var (first, end) = (common, history.Count);
        var findings = new Findings(common == 0 ? null : common == earlier!.Count ? earlier.LastStamp : history[common - 1].Stamp, []);
        while (first < end && !IsOwn(first)) first++;
        while (first < end && !IsOwn(end - 1)) end--;
        if (first == end) return findings;

        var state = first > 0 && first == common && common == earlier!.Count ? earlier.State : history.StateAfter(first);
        var context = new ReplayContext(history.Store, _sources) { CutTime = history.Cut?.Record.Time ?? 0 };
        var judge = new UpdateJudge<TState>(history.Table, context);
        for (var i = first; i < end; i++)
        {
            var refusal = judge.Fold(in history.EntryAt(i), ref state) is { DependsOnState: true } cause ? cause : null;
            if (IsOwn(i) && history[i] is var update && (refusal is not null || isKnown(update.Stamp)))
                findings.Verdicts.Add(update.Stamp, (update, refusal));
            if (i % UpdatesPerStep == 0) await job.PauseAsync().ConfigureAwait(false);
        }

        return findings;

        // A local action has no sequence.
        bool IsOwn(int index) => history.EntryAt(index) is { Sequence: > 0 } entry && _sources[entry.Source].Peer == _self;
    }

    private void Apply(Findings findings, Moment moment)
    {
        foreach (var (stamp, (sequence, listed)) in rejections.Known)
        {
            // An update has left the history. If a cut covers it, its refusal is final. Otherwise it was written again with another stamp.
            var isGone = !(stamp <= findings.After) && !findings.Verdicts.ContainsKey(stamp);
            if (isGone && listed is not { IsInDoubt: true } && !rejections.IsCovered(stamp, sequence)) rejections.Remove(stamp);
        }

        foreach (var (update, refusal) in findings.Verdicts.Values)
        {
            if (rejections.Known.GetValueOrDefault(update.Stamp).Update is { IsInDoubt: true }) continue;
            if (_reviewed.Contains(moment.History.Cut?.Hash) && rejections.IsCovered(update.Stamp, update.Sequence)) continue;
            if (refusal is null) rejections.Remove(update.Stamp);
            else rejections.Add(update, refusal);
        }

        (_judged, Progress) = (moment, moment.Hash ?? 0);
        if (_beforeCut == moment) _beforeCut = null;
    }

    // Old updates may have to be read from the storage. If a cut has deleted them, it is no use trying the same history again.
    private void Fail(Exception failure, Moment moment)
    {
        if (_beforeCut == moment) _beforeCut = null;
        logger.RefusalsNotFound(failure.Message);
    }

    /// <param name="History">The history.</param>
    /// <param name="Changes">The value of <see cref="Replica{TState}.HistoryChanges"/>.</param>
    /// <param name="Hash">Identifies updates and code across sessions; <see langword="null"/> if the history is not settled.</param>
    private sealed record Moment(History<TState> History, long Changes, ulong? Hash);

    /// <param name="After">The last update before the part that was judged; <see langword="null"/> if all was judged.</param>
    /// <param name="Verdicts">This key's updates in that part that are refused now, or were known to be refused.</param>
    private sealed record Findings(Stamp? After, Dictionary<Stamp, (Update Update, UnappliedCause? Refusal)> Verdicts);
}

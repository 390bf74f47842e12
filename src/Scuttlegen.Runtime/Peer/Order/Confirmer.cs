using Scuttlegen.Gossip;

namespace Scuttlegen.Sync;

/// <summary>
/// The authority's part: decides the ready updates, and writes the confirmations. A few updates are decided within the turn in which they
/// arrive, so that they and their confirmation become durable together. A job decides many.
/// </summary>
/// <param name="context">The peer.</param>
/// <param name="order">The chain and the pending updates.</param>
/// <param name="pause">Says whether this peer may confirm.</param>
/// <param name="judge">Decides updates.</param>
/// <param name="feeds">The feeds.</param>
/// <param name="own">Takes the confirmations.</param>
/// <param name="timeline">The history.</param>
/// <param name="wallClock">Returns the time in milliseconds since the Unix epoch.</param>
internal sealed class Confirmer<TState>(
    ModuleContext context,
    ConfirmedOrder<TState> order,
    AuthorityPause<TState> pause,
    RoundJudge<TState> judge,
    FeedSet feeds,
    IConfirmingFeed own,
    Timeline<TState> timeline,
    Func<long> wallClock) : Module
{
    private const int MostUpdatesInTurn = 64, MostUpdatesInRound = 4096, MostBytesInRound = 1024 * 1024;

    // A clock that goes back further was wrong. Keeping its date would let all deadlines stay passed.
    private const long LongestWaitForClock = 10 * TimeSpan.MillisecondsPerMinute;

    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(5);

    private readonly JobLane _lane = context.Jobs.AddLane();

    // The result of the last round, and the cut with which the log began then. It saves waiting until the history shows that round.
    private (Tip<TState> Tip, SignedCut? Cut)? _last;
    private Round<TState>? _finished;
    private TimeSpan? _retryAt;
    private long _date;
    private bool _isLent, _wasLastLent;

    // The least term: the time of opening or resuming. The term itself is chosen when the first round begins.
    private ulong _since;
    private ulong? _term;

    /// <summary>Raised with the verdicts of a round, before its confirmations are stored or sent.</summary>
    public event Action<List<Decision>>? Writing;

    /// <summary>Set on a host with decisions, mirrors or schedules.</summary>
    public IRoundLender<TState>? Lender { get; set; }

    /// <summary>Set after an unclean exit.</summary>
    public IProbation? Probation { get; set; }

    public RoundJudge<TState> Judge => judge;

    /// <summary>Whether a confirmation was written that the order has not read yet.</summary>
    public bool HasUnread { get; private set; }

    /// <summary>How many updates were decided when this process last wrote a confirmation.</summary>
    public ulong WrittenPosition { get; private set; }

    /// <summary>Whether the confirmed state names another root owner. This peer then has to cut the whole log.</summary>
    public bool MustHandOver => order.Authority == own.Feed.Source.Peer && FindTip() is { } tip && judge.IsHandedOver(tip.State);

    public override TimeSpan Deadline =>
        HasUnread || _finished is not null || FindWork() is not null ? context.Now : _retryAt ?? TimeSpan.MaxValue;

    public override bool IsConverging => HasUnread || _finished is not null || IsDeciding || FindWork() is not null;

    private bool IsDeciding => _lane.IsRunning || _isLent;

    private bool HasUpdates => order.Pending.Ready.Count > 0 && (Lender is null || Arrange().Any());

    /// <summary>Ends a lent round, with or without verdicts.</summary>
    public void Return(Round<TState>? round)
    {
        context.AssertLocked();
        _isLent = false;
        _finished = round;
    }

    /// <summary>Lets the next confirmation begin a new term.</summary>
    public void BeginTerm() => (_since, _term) = ((ulong)Math.Max(wallClock(), 0), null);

    /// <summary>Writes the confirmations that are due. The order must have read all feeds, with all own updates.</summary>
    /// <returns>Whether any were written.</returns>
    public bool Confirm()
    {
        if (own.IsStoringConfirmation) return false;
        var round = _finished;
        (HasUnread, _finished) = (false, null);
        if (context.Now >= _retryAt) _retryAt = null;
        if (order.Pending.Ready.Count == 0) pause.Failure = null;
        pause.Report();

        // The chain may have changed while a job decided. Its updates are still pending then.
        var isValid = round?.From == order.Chain.End.Hash && round.Tip.End.Term == _term && !pause.HoldsBack;
        round?.Ended?.Invoke(isValid);
        if (!isValid) round = TryDecide();
        if (round is null) return false;
        Writing?.Invoke(round.Decisions);
        foreach (var payload in round.Payloads) own.WriteConfirmation(payload, round.Date);
        (_last, HasUnread) = (round.IsFolded ? (round.Tip, order.Start.Cut) : null, true);
        WrittenPosition = round.Tip.End.Position;
        foreach (var poison in round.Decisions.Where(static decision => decision.IsPoison))
            context.Raise(new PoisonUpdateRejected(poison.Stamp, poison.Cause!.Kind, poison.Cause.Detail!));
        pause.Confirmed();
        return true;
    }

    private Round<TState>? TryDecide()
    {
        if (FindWork() is not { } tip) return null;
        _term ??= Math.Min(Math.Max(_since, order.Chain.HighestRank.Term + 1), Confirmation.MaxNumber);
        var term = (_term = Math.Max(_term.Value, tip.End.Term)).Value;
        var date = ChooseDate();

        // Lent and ordinary rounds take turns.
        _isLent = _wasLastLent = !pause.IsResuming && !(_wasLastLent && HasUpdates) && Lender?.TryLend(tip, term, date) == true;
        if (_isLent || !(HasUpdates || pause.IsResuming)) return null;
        var bytes = 0;
        var updates = Arrange()
            .TakeWhile((update, index) => index < MostUpdatesInRound && (bytes += update.Payload?.Length ?? 0) < MostBytesInRound)
            .ToList();
        if (Probation is { IsOn: true } probation && updates is [var first, ..])
        {
            if (probation.CrashesOf(first.Key) < IProbation.CrashesToReject)
            {
                _lane.Start(DecideOnProbation(probation, tip, term, date, updates));
                return null;
            }

            updates = [first with { Rejection = UnappliedCause.Kills(first.Kind) }];
        }

        if (updates.Count > MostUpdatesInTurn)
        {
            _lane.Start(new Job<Round<TState>>(_ => new(judge.Decide(tip, term, date, updates)), round => _finished = round, Postpone));
            return null;
        }

        try
        {
            return judge.Decide(tip, term, date, updates);
        }
        catch (Exception exception) when (Exhaustion.IsCauseOf(exception))
        {
            Postpone(exception);
            return null;
        }
    }

    private IEnumerable<PendingUpdate> Arrange()
    {
        var ready = PendingOrder.Arrange(order.Pending, feeds, order.Decided);
        return Lender?.Filter(ready) ?? ready;
    }

    private long ChooseDate()
    {
        var now = Math.Max(wallClock(), 0);
        return _date = _date - now is > 0 and <= LongestWaitForClock ? _date : now;
    }

    /// <summary>
    /// An update during which the process has died gets a round of its own. A backlog is judged in runs, or it would take a write of the
    /// storage for each update.
    /// </summary>
    private Job<Round<TState>> DecideOnProbation(IProbation probation, Tip<TState> tip, ulong term, long date, List<PendingUpdate> updates)
    {
        var unsuspected = updates.Take(MostUpdatesInTurn).TakeWhile(update => probation.CrashesOf(update.Key) == 0).Count();
        var round = new Round<TState>(tip.End.Hash, Payloads: [], tip, Decisions: [], date);
        return new Job<Round<TState>>(DecideAsync, decided => _finished = decided, Postpone) { WritesToStorage = true };

        async ValueTask<Round<TState>> DecideAsync(IJobContext job)
        {
            var chosen = updates[..Math.Max(unsuspected, 1)];
            var isRun = unsuspected == MostUpdatesInTurn
                && await probation.TryJudgeRunAsync(chosen, () => round = judge.Decide(tip, term, date, chosen), job.CancellationToken)
                    .ConfigureAwait(false);
            if (!isRun) await probation.JudgeAsync(chosen, Decide, job.CancellationToken).ConfigureAwait(false);
            return round;
        }

        bool Decide(PendingUpdate update)
        {
            var next = judge.Decide(round.Tip, term, date, [update]);
            round = new(round.From, [.. round.Payloads, .. next.Payloads], next.Tip, [.. round.Decisions, .. next.Decisions], date);
            return !judge.IsHandedOver(next.Tip.State);
        }
    }

    /// <summary>The tip from which a round can begin now; <see langword="null"/> if none can.</summary>
    private Tip<TState>? FindWork() =>
        !IsDeciding && (HasUpdates || pause.IsResuming || Lender?.IsWanted == true) && !context.IsClosing && !pause.HoldsBack
        && _retryAt is null && FindTip() is { } tip && !judge.IsHandedOver(tip.State)
            ? tip
            : null;

    private Tip<TState>? FindTip() =>
        _last is var (tip, cut) && tip.End.Hash == order.Chain.End.Hash && cut == order.Start.Cut ? tip
        : order.IsShown ? new Tip<TState>(order.Chain.End, timeline.Confirmed!.State, timeline.Confirmed.Places)
        : null;

    /// <summary>A lack of memory or a failed note says nothing about an update, so it must not reject one.</summary>
    private void Postpone(Exception failure)
    {
        if (!Exhaustion.IsCauseOf(failure) && failure is not IOException)
            System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(failure);
        _retryAt = context.Now + RetryAfter;
        pause.Failure = $"{failure.Message} It keeps trying.";
        pause.Report();
    }
}

using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// Joins the parts that only the authority has. It also hands the right to confirm over: once a confirmed update has named another root
/// owner, this peer cuts the whole log, and the cut names the successor.
/// </summary>
internal sealed class Authority<TState> : Module
{
    // How long to wait after a handover has failed.
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMinutes(1);

    private readonly CutMaker<TState> _cutMaker;
    private readonly OwnFeed _own;
    private readonly Func<long> _wallClock;
    private readonly Timeline<TState> _timeline;
    private (TimeSpan At, TimeSpan Pause)? _refold;
    private CutAttempt? _handover;
    private (string Reason, TimeSpan RetryAt)? _failure;

    public Authority(
        ModuleContext context,
        ReplayTable<TState> table,
        SourceTable sources,
        ReplicaParts<TState> parts,
        ConfirmedOrder<TState> order,
        CutMaker<TState> cutMaker,
        Completeness<TState> completeness,
        Func<bool> isFetching,
        Func<long> wallClock)
    {
        (Context, Order, _cutMaker, _own, _wallClock) = (context, order, cutMaker, parts.Own, wallClock);
        (Table, Parts, _timeline) = (table, parts, parts.Timeline);
        var self = parts.Feeds.Signatures.AreRequired ? parts.Own.Source.Peer : (PeerId?)null;
        var judge = new RoundJudge<TState>(table, context.Store, sources, self, canHandOver: cutMaker.FindLastingObstacle() is null)
        {
            Limit = context.Options.Hosting?.Limits is { MaxStateBytes: not null } limits ? new(table, limits, context.Self.Peer) : null,
        };
        Pause = new AuthorityPause<TState>(context, order, parts.Own, FindMissingState, isFetching);
        Confirmer = new Confirmer<TState>(context, order, Pause, judge, parts.Feeds, parts.Own, parts.Timeline, wallClock);

        // The pause has advice of its own for locked confirmations.
        string? FindMissingState() => completeness.Describe(ignored: StateGaps.LockedConfirmations) ?? _failure?.Reason;
    }

    public ModuleContext Context { get; }

    public ReplayTable<TState> Table { get; }

    public ReplicaParts<TState> Parts { get; }

    public ConfirmedOrder<TState> Order { get; }

    /// <summary>The source under which this peer writes.</summary>
    public Source Self => _own.Source;

    public AuthorityPause<TState> Pause { get; }

    public Confirmer<TState> Confirmer { get; }

    public override TimeSpan Deadline => _failure?.RetryAt ?? TimeSpan.MaxValue;

    /// <summary>Call this method once the log is loaded.</summary>
    public void Opened()
    {
        Confirmer.BeginTerm();
        Pause.Opened();
    }

    /// <summary>Lets the authority go on in spite of its doubts.</summary>
    /// <returns>Whether it had any.</returns>
    /// <inheritdoc cref="AuthorityPause{TState}.Resume" path="/exception"/>
    public bool TryResume()
    {
        if (!Pause.Resume()) return false;
        Confirmer.BeginTerm();
        Confirmer.Lender?.Resumed();
        return true;
    }

    /// <summary>Whether no confirmation that ends a pause still has to be written or stored.</summary>
    /// <inheritdoc cref="AuthorityPause{TState}.Resume" path="/exception"/>
    public bool HasResumed() => Pause.IsResuming ? !Pause.Resume() : !_own.IsStoringConfirmation;

    /// <summary>
    /// Returns a function that says whether the history shows all verdicts that were given until now, and those on this peer's updates
    /// until now. Ask it once those updates are durable. It also says yes if this peer has nothing more to decide or show.
    /// </summary>
    public Func<bool> WatchVerdicts()
    {
        var (position, time) = (Confirmer.WrittenPosition, Math.Max(_own.Feed.LastTime, _own.Outbox.LastTime));
        return () => (!Confirmer.IsConverging && Order.IsShown)
            || (Order.Shown.End.Position >= position && Order.OwnVerdicts.Awaited.All(update => update.Stamp.Time > time));
    }

    /// <summary>Tries to end a halt. This peer has accepted all confirmed updates, so the machine was short of memory.</summary>
    public override void Tick(TimeSpan now)
    {
        if (!Exhaustion.IsCauseOf(_timeline.Halt))
        {
            _refold = null;
            return;
        }

        if (now < _refold?.At) return;
        if (_refold is not null) Order.RebuildAfterSaved();
        var pause = new Backoff(TimeSpan.FromSeconds(5), TimeSpan.FromMinutes(10)).After(_refold?.Pause ?? default);
        _refold = (now + pause, pause);
    }

    public override void TurnStored(TimeSpan now)
    {
        if (now >= _failure?.RetryAt || !Confirmer.MustHandOver) _failure = null;
        if (_handover is { HasEnded: false } || _failure is not null || Context.IsClosing) return;
        var ended = _handover;
        _handover = null;
        try
        {
            ended?.ThrowIfFailed();
            if (!Order.IsShown || !Confirmer.MustHandOver || Pause.HoldsBack || Order.AreEffectsBehind) return;
            var options = (Context.Options.Cuts ?? new CutOptions()) with { OlderThan = TimeSpan.Zero };
            _handover = _cutMaker.TryBegin(options, _wallClock(), written: 0);
        }
        catch (CutRefusedException refused)
        {
            _failure = ($"it has to hand over to the new owner with a cut. {refused.Message}", now + RetryAfter);
        }
    }
}

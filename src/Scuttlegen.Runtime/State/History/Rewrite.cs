using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>A change of the history that is made on a copy, while the store goes on using the history.</summary>
/// <param name="change">The updates to remove and to merge.</param>
/// <param name="log">The copy.</param>
/// <param name="refusals">This peer's own updates that a guard refuses in the copy.</param>
/// <param name="reports">Holds back the reports of the replay until the copy replaces the history.</param>
/// <param name="knownCount">
/// How many updates the history had when it was copied, without those in a saved state with which it begins
/// (<see cref="ReplayLog{TState}.LaterCount"/>).
/// </param>
internal sealed class Rewrite<TState>(
    LogChange<TState> change, ReplayLog<TState> log, OwnRefusals refusals, HeldReports reports, int knownCount)
{
    private bool _isBegun;

    // Updates that were dispatched since the history was copied. The next step merges them into the copy.
    private LogEntry[]? _dispatched;

    public LogChange<TState> Change => change;

    /// <inheritdoc cref="ReplayLog{TState}.IsFirstStepLong"/>
    public bool IsFirstStepLong => log.IsFirstStepLong(change);

    public ReplayLog<TState> Log => log;

    /// <summary>Why the history was halted when it was copied, if it was. The change may end that.</summary>
    public Exception? FormerHalt { get; } = log.Halt;

    public OwnRefusals Refusals => refusals;

    public HeldReports Reports => reports;

    /// <summary>
    /// How many updates of the history the copy has taken over (<see cref="ReplayLog{TState}.LaterCount"/>). If the history has more,
    /// <see cref="CatchUpWith"/> takes over the rest.
    /// </summary>
    public int KnownCount { get; private set; } = knownCount;

    /// <summary>
    /// Does the next step of the change. Any thread may call this while others use the history, but only one thread at a time.
    /// </summary>
    /// <inheritdoc cref="ReplayLog{TState}.Advance"/>
    public bool Advance(int updates)
    {
        if (!_isBegun)
        {
            _isBegun = true;
            log.Begin(change);
        }
        else if (_dispatched is not null)
        {
            log.Begin(new LogChange<TState>(Removed: null, [.. _dispatched]));
            _dispatched = null;
        }

        return log.Advance(updates);
    }

    /// <summary>
    /// Takes over the updates that were appended to the history since it was copied, or since the last call. All of them are this peer's
    /// own, and come after the merged ones in stamp order. Call <see cref="Advance"/> again afterwards.
    /// </summary>
    public void CatchUpWith(LogView history)
    {
        _dispatched = history.Copy(KnownCount);
        KnownCount = history.Count;
    }
}

/// <summary>Holds back what a replay on a copy reports, such as exceptions of reducers, until the copy has replaced the history.</summary>
internal sealed class HeldReports(Action<LogEntry, Exception> reducerThrew, Action<LogEntry> commutationBroken)
{
    private List<Action>? _held = [];

    public void ReducerThrew(LogEntry entry, Exception exception) => Report(() => reducerThrew(entry, exception));

    public void CommutationBroken(LogEntry entry) => Report(() => commutationBroken(entry));

    /// <summary>Passes on the reports that were held back. Later reports are passed on immediately.</summary>
    public void Release()
    {
        var held = _held ?? [];
        _held = null;
        foreach (var report in held) report();
    }

    private void Report(Action report)
    {
        if (_held is null) report();
        else _held.Add(report);
    }
}

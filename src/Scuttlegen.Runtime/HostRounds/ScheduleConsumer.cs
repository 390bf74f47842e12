namespace Scuttlegen.Hosting;

/// <summary>
/// Dispatches the due entries of a schedule. It reads the schedule within the round that confirms the action, and the action must remove
/// its entry. So the state alone makes sure that it happens once, whatever crashes or is restored.
/// </summary>
internal sealed class ScheduleConsumer<TState>(
    RoundLender<TState> lender,
    Decider<TState>? decider,
    string name,
    Func<TState, IEnumerable<(DateTimeOffset Time, IGossipAction Action)>> schedule) : Consumer
{
    // The clock may be set meanwhile.
    private static readonly TimeSpan LongestWait = TimeSpan.FromMinutes(1);

    private readonly FinalLog<TState> _log = lender.Log;
    private readonly DateTimeOffset _openedAt = lender.Log.Time.GetUtcNow();
    private volatile Plan? _plan;

    public override string Id => "schedule/" + name;

    public override string Title => $"The schedule '{name}'";

    public override TimeSpan LongestPause => LongestWait;

    /// <summary>The time of the next entry, apart from those that have failed.</summary>
    public DateTimeOffset? Next => _plan?.Next;

    public override DateTimeOffset? BehindSince => _plan switch
    {
        null => _openedAt,
        { Failed: { } failed } => failed,
        { Next: { } next } when next <= _log.Time.GetUtcNow() => next,
        var plan => plan.Position == _log.End ? null : _log.Time.GetUtcNow(),
    };

    public override async Task<Work> NextAsync(CancellationToken stop)
    {
        while (BehindSince is null && _plan is { } plan)
        {
            var left = Math.Min((plan.Next - _log.Time.GetUtcNow() ?? LongestWait).TotalMilliseconds, LongestWait.TotalMilliseconds);
            using var due = new CancellationTokenSource(TimeSpan.FromMilliseconds(Math.Max(1, Math.Ceiling(left))), _log.Time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, due.Token);
            Task changed = _log.ReadStateAsync(position => position != plan.Position, either.Token);
            await changed.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!due.IsCancellationRequested) await changed.ConfigureAwait(false);
        }

        await lender.WhenAvailableAsync(stop).ConfigureAwait(false);
        return new Work(Key: null, RunAsync);
    }

    public override string Report(Exception failure, TimeSpan pause)
    {
        _log.Logger.WorkFailed(failure, Title, pause.TotalSeconds);
        return $"{Title} fails with {failure.GetType().Name}, and is tried again.";
    }

    /// <summary>The server's time has whole milliseconds, and must not be before the entry's.</summary>
    private static DateTimeOffset RoundUp(DateTimeOffset time) => DateTimeOffset.FromUnixTimeMilliseconds(
        Math.Min(time.ToUnixTimeMilliseconds() + Math.Sign(time.UtcTicks % TimeSpan.TicksPerMillisecond), Wire.BatchHeader.MaxWallClock));

    /// <summary>An entry that fails does not hold up the others.</summary>
    private async Task RunAsync(CancellationToken stop)
    {
        var (state, position) = await _log.ReadStateAsync(static _ => true, stop).ConfigureAwait(false);
        var now = _log.Time.GetUtcNow();
        var isDue = schedule(state).OrderBy(static entry => entry.Time).ToLookup(entry => RoundUp(entry.Time) <= now);
        (DateTimeOffset Time, Exception Cause)? failed = null;
        foreach (var (time, action) in isDue[true])
        {
            try
            {
                await DispatchAsync(time, action, stop).ConfigureAwait(false);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                failed ??= (time, failure);
            }
        }

        _plan = new Plan(position, isDue[false].Min(static entry => (DateTimeOffset?)RoundUp(entry.Time)), failed?.Time);
        if (failed is { Cause: var cause }) System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(cause);
    }

    private async Task DispatchAsync(DateTimeOffset time, IGossipAction action, CancellationToken stop)
    {
        using var lent = await lender.BorrowAsync(() => !lender.IsInDoubt && !lender.IsMirrorReading, stop).ConfigureAwait(false);
        var encoded = lent.EncodeOwn(action);
        var before = CountIn(lent.Tip.State);
        if (before == 0) return;

        var update = lent.Stamp(encoded);
        var round = lent.Judge([update]);
        var refusal = round.Decisions[0].Cause;
        if (refusal is null && CountIn(round.Tip.State) >= before)
        {
            throw new InvalidOperationException(
                $"'{encoded.Kind}' was not dispatched, because it would stay due for ever. "
                + "Let its reducer change the state so that the schedule no longer lists it.");
        }

        if (refusal is null && lender.NeedsDecision(update)) refusal = await decider!.DecideAsync(lent, update, stop).ConfigureAwait(false);
        else if (refusal is null) await lent.WriteAsync(round, stop).ConfigureAwait(false);
        if (refusal is not null) throw new InvalidOperationException($"'{encoded.Kind}' is due, but has no effect. {refusal}");

        // A record compares its collections by reference.
        int CountIn(TState state)
        {
            var encoder = new ActionEncoder<TState>(_log.Driver.Table);
            var kind = _log.Driver.Table.Kinds.IndexOf(encoded.Kind);
            return schedule(state).Count(entry => entry.Time == time
                && entry.Action.GetType() == action.GetType()
                && encoder.Encode(kind, entry.Action).SequenceEqual(encoded.Payload));
        }
    }

    private sealed record Plan(FinalPosition Position, DateTimeOffset? Next, DateTimeOffset? Failed);
}

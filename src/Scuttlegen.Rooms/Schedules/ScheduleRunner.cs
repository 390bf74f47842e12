using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Dispatches the due entries of one schedule in one open room. Each entry fails, waits and is reported by itself.</summary>
internal sealed class ScheduleRunner<TState> : IRoomWork
{
    // The clock may be set meanwhile.
    private static readonly TimeSpan LongestWait = TimeSpan.FromMinutes(1);

    private readonly RoundLender<TState> _lender;
    private readonly FinalLog<TState> _log;
    private readonly ScheduleReader<TState> _reader;
    private readonly ScheduleBatch<TState> _batch;
    private readonly ScheduleReport<TState> _report;
    private readonly TimeSpan _stuckAfter;
    private readonly DateTimeOffset _openedAt;
    private volatile Plan? _plan;
    private volatile Running? _running;

    // Completes when an operator has retried or skipped something since the last pass began.
    private volatile TaskCompletionSource _asked = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public ScheduleRunner(
        RoundLender<TState> lender,
        Decider<TState>? decider,
        string name,
        ScheduleReader<TState> reader,
        TimeSpan stuckAfter,
        List<Backlog> earlier)
    {
        var codec = new EntryCodec<TState>(name, lender.Log.NewEncoder());
        _lender = lender;
        _log = lender.Log;
        _reader = reader;
        _batch = new ScheduleBatch<TState>(lender, decider, reader, codec);
        _report = new ScheduleReport<TState>(_log, name, codec, earlier);
        _stuckAfter = stuckAfter;
        _openedAt = _log.Time.GetUtcNow();
    }

    /// <summary>The time of the next entry, apart from those that have failed.</summary>
    public DateTimeOffset? Next => _plan?.Next;

    public WorkState State => _running is not { } running ? WorkState.Idle
        : _log.Time.GetElapsedTime(running.Began) >= _stuckAfter ? WorkState.Hanging : WorkState.Busy;

    public bool IsDone => BehindSince is null && !_report.HasRetries;

    /// <summary>Since when entries have waited for their first attempt; <see langword="null"/> if none does.</summary>
    private DateTimeOffset? BehindSince => _plan switch
    {
        null => _openedAt,
        { Next: { } next } when next <= _log.Time.GetUtcNow() => next,
        var plan => plan.Position == _log.End ? null : _running?.Since ?? _log.Time.GetUtcNow(),
    };

    public IEnumerable<Backlog> FindBacklogs() => _report.FindBacklogs(BehindSince);

    public void Retry()
    {
        _report.EndPauses();
        _asked.TrySetResult();
    }

    public async Task<bool> SkipAsync(string key, CancellationToken cancellationToken)
    {
        if (!await _report.SkipAsync(key).ConfigureAwait(false)) return false;
        _asked.TrySetResult();
        return true;
    }

    public async Task RunAsync(CancellationToken stop)
    {
        // Reading the schedule takes time, and the caller is opening a room.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        while (true)
        {
            _asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            await _lender.WhenAvailableAsync(stop).ConfigureAwait(false);
            var (state, position) = await _log.ReadStateAsync(static _ => true, stop).ConfigureAwait(false);
            try
            {
                await PassAsync(state, position, stop).ConfigureAwait(false);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                // The application's function may throw anything. It is not called for each change of the state until it works again.
                await WaitAsync(_report.NoteUnreadable(failure), unlessAfter: null, stop).ConfigureAwait(false);
                continue;
            }
            finally
            {
                _running = null;
            }

            TimeSpan?[] waits = [LongestWait, _plan!.Next - _log.Time.GetUtcNow(), _report.FindShortestWait()];
            await WaitAsync(waits.Min()!.Value, position, stop).ConfigureAwait(false);
        }
    }

    /// <summary>Waits for some time, for an operator, or until the state is no longer that of a position.</summary>
    private async Task WaitAsync(TimeSpan time, FinalPosition? unlessAfter, CancellationToken stop)
    {
        if (time <= TimeSpan.Zero) return;
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var due = Task.Delay(TimeSpan.FromMilliseconds(Math.Ceiling(time.TotalMilliseconds)), _log.Time, waiting.Token);
        var changed = unlessAfter is null ? due : _log.ReadStateAsync(position => position != unlessAfter, waiting.Token);
        var first = await Task.WhenAny(due, changed, _asked.Task).ConfigureAwait(false);
        await waiting.CancelAsync().ConfigureAwait(false);
        await first.ConfigureAwait(false);
    }

    /// <summary>Dispatches all new entries that are due. Failed ones get a short time after them, so that they delay nothing.</summary>
    private async Task PassAsync(TState state, FinalPosition position, CancellationToken stop)
    {
        _running = _report.IsUnreadable ? null : new Running(_log.Time.GetTimestamp(), _log.Time.GetUtcNow());
        var listing = _reader.Read(state, _log.Time.GetUtcNow());
        var (fresh, failed) = _report.Review(listing);
        await DispatchAsync(fresh, Timeout.InfiniteTimeSpan, stop).ConfigureAwait(false);
        _report.NoteRead();
        _plan = new Plan(position, listing.Next);
        _running = null;
        await DispatchAsync(failed, ScheduleBatch<TState>.LongestRound, stop).ConfigureAwait(false);
    }

    private async Task DispatchAsync(List<ScheduleEntry> entries, TimeSpan limit, CancellationToken stop)
    {
        var left = new LinkedList<ScheduleEntry>(entries);
        var nodes = new Dictionary<ScheduleEntry, LinkedListNode<ScheduleEntry>>();
        for (var node = left.First; node is not null; node = node.Next) nodes[node.Value] = node;
        var began = _log.Time.GetTimestamp();
        for (var most = left.Count; left.Count > 0 && (limit < TimeSpan.Zero || _log.Time.GetElapsedTime(began) < limit);)
        {
            Dictionary<ScheduleEntry, Exception?> outcomes;
            try
            {
                outcomes = await _batch.DispatchAsync(left.Take(most), stop).ConfigureAwait(false);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                // The function may throw for the state after any of the actions. Smaller rounds show which one that is.
                var isAlone = Math.Min(most, left.Count) == 1;
                outcomes = isAlone ? new() { [left.First!.Value] = failure } : [];
                most = isAlone ? left.Count : Math.Min(most, left.Count) / 2;
            }

            foreach (var (entry, failure) in outcomes)
            {
                left.Remove(nodes[entry]);
                _report.NoteOutcome(entry, failure);
            }
        }
    }

    private sealed record Plan(FinalPosition Position, DateTimeOffset? Next);

    private sealed record Running(long Began, DateTimeOffset Since);
}

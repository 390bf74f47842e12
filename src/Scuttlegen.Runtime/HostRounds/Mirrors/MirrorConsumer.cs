using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>Refreshes the mirrors of one room: when it opens, and when it is asked to. Requests that wait are served together.</summary>
internal sealed class MirrorConsumer<TState> : Consumer
{
    private readonly RoundLender<TState> _lender;
    private readonly IReadOnlyList<Mirror<TState>> _mirrors;
    private readonly PeerId _host;
    private readonly Lock _gate = new();

    // The next refresh, and the one that runs or has failed.
    private Refresh _next = new();
    private Refresh? _unfinished;

    /// <summary>Call this before the store's first turn.</summary>
    public MirrorConsumer(RoundLender<TState> lender, IReadOnlyList<Mirror<TState>> mirrors)
    {
        _lender = lender;
        _mirrors = mirrors;
        _host = lender.Log.Driver.Self.Peer;
        lender.Log.Driver.Use(replica => replica.Authority!.Confirmer.Judge.Refuse = CheckEdit);
        FirstAttempt = Ask();
    }

    /// <summary>Completes when the first refresh of this opening has ended, in whatever way.</summary>
    public Task FirstAttempt { get; }

    /// <summary>Runs a query. It must end when its token is cancelled.</summary>
    public required Func<Mirror<TState>, CancellationToken, Task<object>> ReadAsync { get; init; }

    public override string Id => "mirrors";

    public override string Title => "A mirror";

    public override TimeSpan LongestPause => TimeSpan.FromMinutes(1);

    public override DateTimeOffset? BehindSince
    {
        get
        {
            lock (_gate) return _unfinished?.Since ?? _next.Since;
        }
    }

    /// <summary>Completes when the confirmed state has the rows of queries that have begun after this call.</summary>
    /// <exception cref="IOException">That has failed, or the room is paused. The room keeps trying.</exception>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        var ended = Ask();
        if (_lender.Pause is { } pause) throw new IOException($"The mirrors are not refreshed while the room is paused. {pause}");
        if (await ended.WaitAsync(cancellationToken).ConfigureAwait(false) is { } failure)
            throw new IOException($"A mirror was not refreshed: {Backlog.Describe(failure)}", failure);
    }

    public override void Retry() => Ask();

    public override async Task<Work> NextAsync(CancellationToken stop)
    {
        if (_unfinished is null) await _next.Asked.Task.WaitAsync(stop).ConfigureAwait(false);
        await _lender.WhenAvailableAsync(stop).ConfigureAwait(false);
        return new Work(Key: null, RunAsync);
    }

    public override Task PauseAsync(Exception failure, Task pause, CancellationToken cancellationToken) =>
        Task.WhenAny(pause, _next.Asked.Task);

    public override string Report(Exception failure, TimeSpan pause)
    {
        _lender.Log.Logger.WorkFailed(failure, Title, pause.TotalSeconds);
        return $"{Title} fails with {failure.GetType().Name}, and is tried again.";
    }

    private Task<Exception?> Ask()
    {
        lock (_gate)
        {
            _next.Since ??= _lender.Log.Time.GetUtcNow();
            _next.Asked.TrySetResult();
            return _next.Ended.Task;
        }
    }

    /// <summary>Refuses a device's edit that the database never hears of, because the next refresh would silently undo it.</summary>
    private string? CheckEdit(PendingUpdate update, TState before, TState after)
    {
        var isOwn = update.Key.Source.Peer == _host;
        if (isOwn && FeedlessSource.Is(update.Key.Source)) return null;
        if (_mirrors.FirstOrDefault(mirror => !mirror.TableIn(before).Equals(mirror.TableIn(after))) is not { } changed) return null;
        if (!isOwn && !_lender.NeedsDecision(update))
            return $"it changes mirrored rows of '{changed.Row.Name}', and the host has no decision for it.";

        // The handler may save only a part of the edit. The refresh waits for this round.
        Ask();
        return null;
    }

    private async Task RunAsync(CancellationToken stop)
    {
        var refresh = _next;
        lock (_gate)
        {
            refresh.Since = _unfinished?.Since ?? refresh.Since;
            _unfinished = refresh;
            _next = new Refresh();
        }

        Exception? first = null;
        foreach (var mirror in _mirrors)
        {
            try
            {
                await RefreshAsync(mirror, stop).ConfigureAwait(false);
            }
            catch (Exception failure)
            {
                // A query may throw anything, and must not hold up the others.
                first ??= failure;
            }
        }

        lock (_gate) _unfinished = first is null ? null : refresh;
        refresh.Ended.SetResult(first);
        if (first is not null) System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(first);
    }

    private async Task RefreshAsync(Mirror<TState> mirror, CancellationToken stop)
    {
        // No decision runs during a round. Other updates need not wait for the query, so return this round at once.
        using (await _lender.BorrowAsync(stop).ConfigureAwait(false)) _lender.IsMirrorReading = true;
        try
        {
            var wanted = await ReadAsync(mirror, stop).ConfigureAwait(false);
            using var lent = await _lender.BorrowAsync(stop).ConfigureAwait(false);
            var updates = new List<PendingUpdate>();
            foreach (var part in mirror.PrepareRefresh(lent.Tip.State, wanted))
                updates.Add(lent.Stamp(lent.Encode(part), updates.LastOrDefault()));
            if (updates is []) return;

            // The database is the master, also of rows that break a rule for edits.
            var round = lent.Judge(updates, skipsGuards: true);
            if (!wanted.Equals(mirror.TableIn(round.Tip.State)))
            {
                var why = round.Decisions.Find(static decision => decision.Cause is not null)?.Cause!.Message
                    ?? "Mirror must name the table that is [Mirrored], and no other reducer may change it in a refresh.";
                throw new InvalidOperationException($"The rows of '{mirror.Row.Name}' would differ from the query. {why}");
            }

            await lent.WriteAsync(round, stop).ConfigureAwait(false);
        }
        finally
        {
            _lender.IsMirrorReading = false;
            _lender.Log.Wake();
        }

        await _lender.Log.PeekStateAsync(known: -1, stop).ConfigureAwait(false);
    }

    private sealed class Refresh
    {
        public DateTimeOffset? Since { get; set; }

        public TaskCompletionSource Asked { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<Exception?> Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}

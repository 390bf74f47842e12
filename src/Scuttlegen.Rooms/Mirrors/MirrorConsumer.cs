using System.Collections.Immutable;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Refreshes the mirrors of one room: when it opens, and when it is asked to. Requests that wait are served together.</summary>
internal sealed class MirrorConsumer<TState> : Consumer, IRoomMirrors<TState>
{
    private static readonly TimeSpan LongestFilling = TimeSpan.FromSeconds(10);

    private readonly RoundLender<TState> _lender;
    private readonly HostMirrors<TState> _mirrors;
    private readonly string _room;
    private readonly Task _firstAttempt;
    private readonly Lock _gate = new();
    private readonly MirrorGuard<TState> _guard;
    private readonly EditBacklog<TState> _backlog;
    private readonly Dictionary<Mirror<TState>, UndoneEdits> _undone;

    // The mirrors that this opening has not refreshed yet, and whose tables may be empty.
    private ImmutableHashSet<Mirror<TState>> _unfilled;
    private volatile bool _isFailing;

    // The next refresh, and the one that runs or has failed.
    private Refresh _next = new();
    private Refresh? _unfinished;

    /// <summary>Call this before the store's first turn.</summary>
    public MirrorConsumer(
        RoundLender<TState> lender, HostMirrors<TState> mirrors, EditBacklog<TState> backlog, string room, List<Backlog> earlier)
    {
        _lender = lender;
        _mirrors = mirrors;
        _room = room;
        _backlog = backlog;
        _unfilled = [.. mirrors.All];
        _undone = mirrors.All.ToDictionary(
            static mirror => mirror,
            mirror => new UndoneEdits(mirror.Row, room, lender.Log.Values, lender.Log.Time, lender.Log.Logger, earlier));
        _guard = new MirrorGuard<TState>(lender, mirrors.All, NoteEdit);
        lender.Log.Mirrors = this;
        _firstAttempt = Ask();
    }

    public override string Id => "mirrors";

    public IEnumerable<IRoomWork> Reports => _undone.Values;

    /// <inheritdoc cref="StoreHosting.IsFilled"/>
    public bool IsFilled => Volatile.Read(ref _unfilled).IsEmpty;

    public bool IsFailing => _isFailing;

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

    /// <summary>Waits a little for the first rows of a new room, so that a device's first sync does not show empty tables.</summary>
    public async Task WhenFilledAsync(TState state, CancellationToken cancellationToken)
    {
        ImmutableInterlocked.Update(ref _unfilled, all => all.Except(all.Where(mirror => !mirror.IsEmptyIn(state))));
        if (IsFilled || _firstAttempt.IsCompleted || _lender.IsInDoubt || _lender.Pause is not null) return;
        await _firstAttempt.WaitAsync(LongestFilling, _lender.Log.Time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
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

    /// <summary>
    /// The application may have saved a change just before it dispatches the same one. After a refresh, that does no harm.
    /// </summary>
    public Task CatchUpAsync(ActionGroup update, CancellationToken cancellationToken) =>
        _guard.WouldRefuse(update) && !_lender.IsInDoubt && _lender.Pause is null ? Ask().WaitAsync(cancellationToken) : Task.CompletedTask;

    private void NoteEdit(TState before, TState after)
    {
        foreach (var (mirror, undone) in _undone) undone.Note(mirror.HashReplaced(before, after));
        _lender.NoteRefreshDue();
        Ask(isUrgent: false);
    }

    public async Task CheckSavedAsync(TState before, TState after, Func<Task<bool>> isIgnored, CancellationToken cancellationToken)
    {
        if (!_mirrors.AreChanged(before, after) || !await isIgnored().ConfigureAwait(false)) return;
        foreach (var (mirror, undone) in _undone) undone.NoteUnsaved(mirror.HashReplaced(before, after));
        _ = Ask();
        await StoreEditsAsync(cancellationToken).ConfigureAwait(false);
    }

    public async Task StoreEditsAsync(CancellationToken cancellationToken)
    {
        foreach (var undone in _undone.Values) await undone.StoreAsync(cancellationToken).ConfigureAwait(false);
    }

    private Task<Exception?> Ask(bool isUrgent = true)
    {
        lock (_gate)
        {
            _next.Since ??= _lender.Log.Time.GetUtcNow();
            _next.IsUrgent |= isUrgent;
            _next.Asked.TrySetResult();
            return _next.Ended.Task;
        }
    }

    private bool IsUrgent()
    {
        lock (_gate) return _next.IsUrgent || _unfinished is not null;
    }

    private async Task RunAsync(CancellationToken stop)
    {
        var held = await _backlog.ShareAsync(IsUrgent, stop).ConfigureAwait(false);
        _backlog.NoteReading();
        var refresh = _next;
        lock (_gate)
        {
            refresh.Since = _unfinished?.Since ?? refresh.Since;
            _unfinished = refresh;
            _next = new Refresh();
        }

        Exception? first;
        IEnumerable<Mirror<TState>> filled = [];
        try
        {
            var reading = await _mirrors.ReadAsync(_room, _lender, held, read => WriteAsync(read, stop), stop).ConfigureAwait(false);
            await _lender.Log.PeekStateAsync(known: -1, stop).ConfigureAwait(false);
            filled = reading.Results.Keys;
            first = reading.Failure;
        }
        catch (Exception failure)
        {
            // The callers that wait for this refresh have to hear of any failure.
            first = failure;
        }

        lock (_gate) _unfinished = first is null ? null : refresh;

        // The next turn tells the devices of both.
        _lender.Log.ChangeWithoutLock(() =>
        {
            ImmutableInterlocked.Update(ref _unfilled, all => all.Except(filled));
            _isFailing = first is not null;
        });
        refresh.Ended.SetResult(first);
        if (first is not null) System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(first);
    }

    private async Task WriteAsync(MirrorReading<TState> reading, CancellationToken stop)
    {
        if (reading.Results.Count == 0) return;
        using var lent = await _lender.BorrowAsync("a round for mirrored rows", () => !_lender.IsInDoubt, stop).ConfigureAwait(false);
        var (tables, trial) = reading.Prepare(lent, _lender.Log.NewEncoder());
        foreach (var (mirror, (wanted, _, _)) in tables)
            await _undone[mirror].CheckAsync(replaced => mirror.FindUndone(replaced, lent.State, wanted), stop).ConfigureAwait(false);
        if (trial is not null) await lent.WriteAsync(trial, stop).ConfigureAwait(false);
        if (reading.Failure is null) _backlog.NoteRefreshed();
    }

    private sealed class Refresh
    {
        public DateTimeOffset? Since { get; set; }

        /// <summary>Whether anything but the room's own edits has asked for it.</summary>
        public bool IsUrgent { get; set; }

        public TaskCompletionSource Asked { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<Exception?> Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}

using Microsoft.Extensions.Logging;

namespace Scuttlegen.Sync;

/// <summary>
/// Lets callers read and await what a <see cref="SyncTracker{TState}"/> knows, with the store's lock. It does no work unless somebody waits
/// or is subscribed.
/// </summary>
internal sealed class StoreSync<TState> : StoreSync
{
    private const string Dismissal = "dismissed ";

    private readonly StoreDriver<TState> _driver;
    private readonly SyncTracker<TState> _tracker;
    private readonly Subscriptions<SyncStatus> _subscriptions;
    private readonly FirstSyncNotice _notice;
    private volatile bool _isActive;
    private volatile Archiver? _archiver;

    // The following fields need the lock.

    // Completes when the status may have changed between two turns; null if nobody waits for that.
    private TaskCompletionSource? _changed;
    private Task _next = Task.CompletedTask;
    private bool _isNotifying, _hasNewSubscriber;
    private Storage.ISharedStorage? _tabs;

    public StoreSync(StoreDriver<TState> driver, SyncTracker<TState> tracker, ILogger logger)
    {
        (_driver, _tracker) = (driver, tracker);
        _subscriptions = new Subscriptions<SyncStatus>(exception => driver.Raise(new SubscriberThrew(exception)));
        _notice = new FirstSyncNotice(() => Status, driver.Options.TimeProvider, logger);
        tracker.Rejections.Dismiss = DismissAsync;
        tracker.ReadHealth = driver.GetHealth;
        driver.MeasureSync = () => tracker.CanSync ? driver.Use(_ => tracker.Measure(driver.IsUsable)) : null;
    }

    public override SyncStatus Status => _driver.Use(_ => ReadStatus());

    public override TimeSpan TimeSinceSync => _driver.Use(_ => _tracker.TimeSinceSync);

    public override long DecidedCount => _driver.Use(static replica => (long)(replica.Order?.Chain.End.Position ?? 0));

    public override byte[] EncodePending() => UnsentUpdates.Write(_driver.Table, Status.Pending);

    /// <summary>Notes that the application uses the status.</summary>
    public StoreSync Activate()
    {
        if (_isActive) return this;
        Change(() =>
        {
            if (_isActive) return;
            _tracker.Activate();
            _driver.HistoryChanged += Signal;
            _isActive = true;
        });
        _ = _driver.TakeTurnAsync();
        return this;
    }

    /// <summary>Lets the status count pending files. Needs the lock, with which the function is called too.</summary>
    public void CountFiles(Func<(int Count, string? Refusal)> count) => _tracker.CountFiles = count;

    /// <summary>Notes that the status has changed between two turns.</summary>
    public void NoteChange() => Locked(Signal);

    /// <summary>Lets an archive count as the other side.</summary>
    public void Follow(Archiver archiver)
    {
        _archiver = archiver;
        archiver.Changed += NoteArchive;
        NoteArchive();

        void NoteArchive() => Change(() => _tracker.NoteArchive(archiver));
    }

    /// <summary>Passes dismissals to and from the other tabs of a browser.</summary>
    public void ShareWith(Storage.ISharedStorage tabs)
    {
        Locked(() => _tabs = tabs);
        tabs.Heard += (_, message) =>
        {
            if (message.StartsWith(Dismissal, StringComparison.Ordinal) && Stamp.TryParse(message[Dismissal.Length..], null, out var stamp))
                Change(() => _tracker.Rejections.MarkDismissed(stamp));
        };
    }

    public override IDisposable Subscribe(Action<SyncStatus> subscriber)
    {
        ArgumentNullException.ThrowIfNull(subscriber);
        SyncStatus? last = null;
        var subscription = _subscriptions.Add(
            status =>
            {
                if (!status.IsLike(last)) subscriber(last = status);
            },
            Delivery.Captured);
        Change(() =>
        {
            if (!_isNotifying) _ = CleanContext.RunAsync(NotifyAsync);
            (_isNotifying, _hasNewSubscriber) = (true, true);
        });
        return subscription;
    }

    public override async Task WhenFirstSyncedAsync(CancellationToken cancellationToken = default)
    {
        using var notice = _notice.Begin();
        await WaitUntilAsync(() => ReadStatus().HasSynced || ThrowIfCannotSync(), cancellationToken).ConfigureAwait(false);
    }

    public override async Task WhenUpToDateAsync(CancellationToken cancellationToken = default)
    {
        ThrowIfCannotSync();
        using var notice = _notice.Begin();

        var proof = _tracker.IsAuthority ? null : _tracker.Contact.Proof;
        var question = _driver.Use(_ => proof?.Ask() ?? 0);

        // Ask twice. A peer answers before it stores what was dispatched since its last turn, so only the second answer is sure to have it.
        for (var round = 0; round < 2 && !_tracker.IsAuthority; round++)
        {
            var started = _driver.Use(static replica => replica.Parts.Gossip.PullsStarted);
            await WaitUntilAsync(() => HasPulledAfter(started), cancellationToken).ConfigureAwait(false);
        }

        if (_tracker.IsAuthority && _archiver is not null)
            await WaitUntilAsync(() => _tracker.Contact.IsArchiveRead, cancellationToken).ConfigureAwait(false);

        HashSet<(int Source, ulong Sequence)>? unpredicted = null;
        await WaitUntilAsync(() => IsDone(ReadStatus()) && proof?.Covers(question) != false && AreUnpredictedApplied(), cancellationToken)
            .ConfigureAwait(false);

        // Wait only for the updates that are left out at first. In a busy room, later ones could prolong the wait for ever.
        bool AreUnpredictedApplied()
        {
            var now = _tracker.ListUnpredicted();
            return !(unpredicted ??= now).Overlaps(now);
        }

        bool IsDone(SyncStatus status) => status is { EndsWaits: true, PendingCount: 0 } && _tracker.IsApplied
            && (status is { PendingFiles: 0 } or { FileRefusal: not null } || _driver.Options.AttachmentServer is null);
    }

    public override async Task<SyncStatus?> TryCatchUpAsync(CancellationToken cancellationToken = default)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        SyncStatus? obstacle = null;
        Task[] waits = [WhenUpToDateAsync(end.Token), WaitUntilAsync(() => IsBlocked(obstacle = ReadStatus()), end.Token)];
        var first = await Task.WhenAny(waits).ConfigureAwait(false);
        await end.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(waits).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
        await first.ConfigureAwait(false);
        if (first != waits[0]) return obstacle;

        // Below the check level 0.6, the first wait ends in spite of some obstacles.
        return Status is { EndsWaits: true } last && IsBlocked(last) ? last : null;

        static bool IsBlocked(SyncStatus status) =>
            status is { Phase: not (SyncPhase.Offline or SyncPhase.CatchingUp or SyncPhase.UpToDate), Cause: not SyncCause.Throttled };
    }

    public override async Task<UnappliedCause?> WhenConfirmedAsync(Stamp stamp, CancellationToken cancellationToken = default)
    {
        var verdicts = _tracker.Verdicts ?? throw new InvalidOperationException(
            $"The store '{_driver.Table.StoreName}' has no authority, so no update is ever final. "
            + $"Set {nameof(GossipStoreAttribute.HasAuthority)} on the store, or use {nameof(WhenUpToDateAsync)}.");
        if (stamp == default) throw new ArgumentException("No update has the default stamp. Pass the result of Dispatch.", nameof(stamp));
        UnappliedCause? cause = null;
        Locked(() => verdicts.BeginWaiting(stamp));
        try
        {
            await WaitUntilAsync(() => verdicts.TryGetVerdict(stamp, out cause) || ThrowIfCannotSync(), cancellationToken)
                .ConfigureAwait(false);
            return cause;
        }
        finally
        {
            Locked(() => verdicts.EndWaiting(stamp));
        }
    }

    public override async IAsyncEnumerable<DecidedUpdate> ReadHistoryAsync(
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var trail = _driver.Use(replica => new AuditTrail<TState>(_driver, replica));
        await foreach (var decided in trail.ReadAsync(cancellationToken).ConfigureAwait(false)) yield return decided;
    }

    public override Task ResumeAsync(CancellationToken cancellationToken = default) => _driver.ResumeAsync(cancellationToken).AsTask();

    public override async Task<int> RestampAsync(CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _driver.ThrowIfUnusable();
        if (!_driver.Table.OrdersByClock) return 0;
        if (_driver.Table.HasAuthority)
            throw new InvalidOperationException("A store with an authority restamps by itself. Correct the clock, and connect to it.");
        var request = _driver.Use(static replica => replica.Restamper.Request());
        _ = _driver.TakeTurnAsync();
        await WaitUntilAsync(() => request.IsServed, cancellationToken).ConfigureAwait(false);
        if (request.Obstacle is { } obstacle) throw new InvalidOperationException($"The updates cannot be restamped. {obstacle}");
        var (written, replay) = _driver.Use(static replica => (replica.WrittenCount, replica.Rewriting));
        await WaitUntilAsync(() => _driver.Use(IsDone), cancellationToken).ConfigureAwait(false);
        return request.Count;

        bool IsDone(Replica<TState> replica) => replica.DurableCount >= written && (replay is null || replica.Rewriting != replay);
    }

    /// <returns><see langword="false"/>, so that a wait goes on.</returns>
    private bool ThrowIfCannotSync() => _tracker.CanSync ? false : throw new InvalidOperationException(
        "The store has no transport that reaches other devices, so it would wait for ever. Give it one, for example UseWebSocket.");

    private SyncStatus ReadStatus() => _tracker.GetStatus(_driver.IsUsable);

    private bool HasPulledAfter(long started)
    {
        if (_tracker.Contact.HasPulledAfter(started)) return true;
        if (_tracker.Contact.TryPlanPull()) _ = _driver.TakeTurnAsync();
        return false;
    }

    private async Task DismissAsync(Stamp stamp, CancellationToken cancellationToken)
    {
        Func<bool> isDurable = null!;
        Change(() =>
        {
            _driver.ThrowIfUnusable();
            isDurable = _tracker.Rejections.MarkDismissed(stamp);
            _tabs?.Broadcast(Dismissal + stamp);
        });
        _ = _driver.TakeTurnAsync();
        await WaitUntilAsync(isDurable, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Calls the subscribers after each change, until none is left or the store has ended.</summary>
    private async Task NotifyAsync()
    {
        for (SyncStatus? last = null; ;)
        {
            var (status, isNew, next) = _driver.Use(_ =>
            {
                _isNotifying = _driver.IsUsable && !_subscriptions.IsEmpty;
                var next = _isNotifying ? NextChange() : null;
                var status = ReadStatus();
                var isNew = _hasNewSubscriber || !status.IsLike(last);
                _hasNewSubscriber = false;
                return (status, isNew, next);
            });
            if (isNew) _subscriptions.Notify(last = status);
            if (next is null) return;
            await next.ConfigureAwait(false);
        }
    }

    /// <summary>Waits for a condition. Calls it with the lock, now and whenever the status may have changed.</summary>
    private async Task WaitUntilAsync(Func<bool> condition, CancellationToken cancellationToken)
    {
        var archiver = _archiver;
        archiver?.BeginWaiting();
        try
        {
            while (_driver.Use(_ => condition() ? null : NextChangeOrThrow()) is { } next)
                await next.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            archiver?.EndWaiting();
        }

        Task NextChangeOrThrow()
        {
            _driver.ThrowIfUnusable();
            return NextChange();
        }
    }

    /// <summary>Completes after the next turn or change, or when the store stops or closes. Needs the lock.</summary>
    private Task NextChange()
    {
        // All callers share one task, because thousands may wait for verdicts.
        if (_next.IsCompleted || _changed is null)
        {
            _changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _next = Task.WhenAny(_driver.NextProgress, _changed.Task);
        }

        return _next;
    }

    private void Locked(Action action) => _driver.Use(_ =>
    {
        action();
        return true;
    });

    private void Change(Action change) => Locked(() =>
    {
        change();
        Signal();
    });

    private void Signal()
    {
        _changed?.SetResult();
        _changed = null;
    }
}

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
    private readonly ReplicaAccess<TState> _access;
    private readonly SyncTracker<TState> _tracker;
    private readonly Subscriptions<SyncStatus> _subscriptions;
    private readonly FirstSyncNotice _notice;
    private volatile bool _isActive;
    private volatile Archiver? _archiver;

    // The following fields need the lock.
    private bool _isNotifying, _hasNewSubscriber;
    private Storage.ISharedStorage? _tabs;

    public StoreSync(StoreDriver<TState> driver, SyncTracker<TState> tracker, ILogger logger)
    {
        (_driver, _tracker) = (driver, tracker);
        _access = driver.Access;
        _subscriptions = new Subscriptions<SyncStatus>(exception => driver.Raise(new SubscriberThrew(exception)));
        _notice = new FirstSyncNotice(() => Status, driver.Options.TimeProvider, logger);
        tracker.Rejections.Dismiss = DismissAsync;
        tracker.ReadHealth = driver.GetHealth;
        driver.MeasureSync = () => tracker.CanSync ? driver.Access.Read(_ => tracker.Measure(driver.IsUsable)) : null;
    }

    public override SyncStatus Status => _access.Read(_ => ReadStatus());

    public override TimeSpan TimeSinceSync => _access.Read(_ => _tracker.TimeSinceSync);

    public override TimeSpan? TimeSinceRestore => _access.Read(_ => _tracker.TimeSinceRestore);

    /// <inheritdoc cref="SyncTracker{TState}.AwaitsFirstSync"/>
    public bool AwaitsFirstSync => _access.Read(_ => _tracker.AwaitsFirstSync);

    public override bool MayWrite => _access.Read(static replica => replica.MayWrite(replica.Self));

    public override long DecidedCount => _access.Read(static replica => (long)(replica.Order?.Chain.End.Position ?? 0));

    public override byte[] EncodePending() => UnsentUpdates.Write(_driver.Table, Status.Pending);

    /// <summary>Notes that the application uses the status.</summary>
    public StoreSync Activate()
    {
        if (_isActive) return this;
        _access.Change(() =>
        {
            if (!_isActive) _tracker.Activate();
            _isActive = true;
        });
        return this;
    }

    /// <summary>Lets the status count pending files. Needs the lock, with which the function is called too.</summary>
    public void CountFiles(Func<(int Count, string? Refusal)> count) => _tracker.CountFiles = count;

    /// <summary>Notes that the status has changed between two turns.</summary>
    public void NoteChange() => _access.Announce();

    /// <summary>Lets an archive count as the other side.</summary>
    public void Follow(Archiver archiver)
    {
        _archiver = archiver;
        using (_access.Gate.Enter()) _tracker.AddArchive();
        archiver.Changed += NoteArchive;
        _access.Announce(NoteArchive);

        void NoteArchive() => _tracker.NoteArchive(archiver);
    }

    /// <summary>Passes dismissals to and from the other tabs of a browser.</summary>
    public void ShareWith(Storage.ISharedStorage tabs)
    {
        using (_access.Gate.Enter()) _tabs = tabs;
        tabs.Heard += (_, message) =>
        {
            if (message.StartsWith(Dismissal, StringComparison.Ordinal) && Stamp.TryParse(message[Dismissal.Length..], null, out var stamp))
                _access.Change(() => _tracker.Rejections.MarkDismissed(stamp));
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
        _access.Announce(() =>
        {
            if (!_isNotifying) _ = CleanContext.RunAsync(NotifyAsync);
            (_isNotifying, _hasNewSubscriber) = (true, true);
        });
        return subscription;
    }

    public override async Task WhenFirstSyncedAsync(CancellationToken cancellationToken = default)
    {
        using var notice = _notice.Begin();
        await WhenAsync("its first sync", () => ReadStatus().HasSynced || ThrowIfCannotSync(), cancellationToken).ConfigureAwait(false);
    }

    public override async Task WhenUpToDateAsync(CancellationToken cancellationToken = default)
    {
        ThrowIfCannotSync();
        using var notice = _notice.Begin();

        var proof = _tracker.IsAuthority ? null : _tracker.Contact.Proof;
        var question = proof is null ? 0 : _access.Change(_ => proof.Ask());

        // Ask twice. A peer answers before it stores what was dispatched since its last turn, so only the second answer is sure to have it.
        for (var round = 0; round < 2 && !_tracker.IsAuthority; round++)
        {
            var started = _access.Read(static replica => replica.Parts.Gossip.PullsStarted);
            await WhenAsync("another peer's answer", () => HasPulledAfter(started), cancellationToken).ConfigureAwait(false);
        }

        if (_tracker.IsAuthority && _archiver is not null)
            await WhenAsync("the archive to be read", () => _tracker.Contact.IsArchiveRead, cancellationToken).ConfigureAwait(false);

        HashSet<(int Source, ulong Sequence)>? unpredicted = null;
        await WhenAsync("the end of a sync", IsUpToDate, cancellationToken).ConfigureAwait(false);

        bool IsUpToDate() => IsDone(ReadStatus()) && proof?.Covers(question) != false && AreUnpredictedApplied();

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
        Task[] waits = [WhenUpToDateAsync(end.Token), WhenAsync("the end of a sync", () => IsBlocked(obstacle = ReadStatus()), end.Token)];
        var first = await Task.WhenAny(waits).ConfigureAwait(false);
        await end.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(waits).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
        await first.ConfigureAwait(false);
        if (first != waits[0]) return obstacle;

        // The first wait ends even if the archive has an entry that only a later version can read.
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
        using (_access.Gate.Enter()) verdicts.BeginWaiting(stamp);
        try
        {
            await WhenAsync("a verdict", () => verdicts.TryGetVerdict(stamp, out cause) || ThrowIfCannotSync(), cancellationToken)
                .ConfigureAwait(false);
            return cause;
        }
        finally
        {
            using (_access.Gate.Enter()) verdicts.EndWaiting(stamp);
        }
    }

    public override async IAsyncEnumerable<DecidedUpdate> ReadHistoryAsync(
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var trail = _access.Read(replica => new AuditTrail<TState>(_driver, replica));
        await foreach (var decided in trail.ReadAsync(cancellationToken).ConfigureAwait(false)) yield return decided;
    }

    public override Task ResumeAsync(CancellationToken cancellationToken = default) => _driver.ResumeAsync(cancellationToken).AsTask();

    public override async Task<int> RestampAsync(CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _driver.ThrowIfUnusable();
        if (!_access.Read(static replica => replica.Parts.Feeds.OrdersByClock)) return 0;
        if (_driver.Table.HasAuthority)
            throw new InvalidOperationException("A store with an authority restamps by itself. Correct the clock, and connect to it.");
        var request = _access.Change(static replica => replica.Restamper.Request());
        await WhenAsync("its updates to be restamped", () => request.IsServed, cancellationToken).ConfigureAwait(false);
        if (request.Obstacle is { } obstacle) throw new InvalidOperationException($"The updates cannot be restamped. {obstacle}");
        var (written, replay) = _access.Read(static replica => (replica.WrittenCount, replica.Rewriting));
        await WhenAsync("restamped updates to be stored", () => _access.Read(IsDone), cancellationToken).ConfigureAwait(false);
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
        _access.TryChange(_tracker.Contact.TryPlanPull);
        return false;
    }

    private async Task DismissAsync(Stamp stamp, CancellationToken cancellationToken)
    {
        Func<bool> isDurable = null!;
        _access.Change(() =>
        {
            _driver.ThrowIfUnusable();
            isDurable = _tracker.Rejections.MarkDismissed(stamp);
            _tabs?.Broadcast(Dismissal + stamp);
        });
        await WhenAsync("a dismissal to be stored", isDurable, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Calls the subscribers after each change, until none is left or the store has ended.</summary>
    private async Task NotifyAsync()
    {
        var awaited = new Awaited("a change of its sync status") { IsOneOfMany = true, LastsUntilClosed = true };
        SyncStatus? status = null;
        var goesOn = true;
        var hasSubscribers = true;
        while (goesOn)
        {
            await _access.WhenAsync(awaited, HasNews, CancellationToken.None).ConfigureAwait(false);

            // Once the last subscriber has left, the next one gets a loop of its own.
            if (hasSubscribers) _subscriptions.Notify(status!);
        }

        bool HasNews()
        {
            var now = ReadStatus();
            if (_driver.IsUsable && !_hasNewSubscriber && now.IsLike(status)) return false;
            hasSubscribers = !_subscriptions.IsEmpty;
            goesOn = _isNotifying = hasSubscribers && _driver.IsUsable;
            status = now;
            _hasNewSubscriber = false;
            return true;
        }
    }

    /// <summary>Waits, and hurries the archiver meanwhile. An application may have such a wait in each of its requests.</summary>
    private async Task WhenAsync(string what, Func<bool> condition, CancellationToken cancellationToken)
    {
        var archiver = _archiver;
        archiver?.BeginWaiting();
        try
        {
            var awaited = new Awaited(what) { IsOneOfMany = true, LastsUntilClosed = true };
            await _access.WhenAsync(awaited, Holds, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            archiver?.EndWaiting();
        }

        // A result from before the store has ended still stands.
        bool Holds()
        {
            if (condition()) return true;
            _driver.ThrowIfUnusable();
            return false;
        }
    }
}

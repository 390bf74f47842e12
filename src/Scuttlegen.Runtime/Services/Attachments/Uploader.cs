using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using Scuttlegen.Sync;

namespace Scuttlegen.Attachments;

/// <summary>
/// Uploads the files that this device owes to its host, in a loop of its own. A file is owed until its update is no longer pending, and the
/// host has reported it complete after that. The host may have deleted it while the update was on its way.
/// </summary>
internal sealed class Uploader(FileCache cache, IAttachmentServer? server, IAttachmentOwner owner, TimeProvider time, ILogger logger)
    : IStoreService
{
    private const long HourInMilliseconds = 60 * 60 * 1000;

    private static readonly TimeSpan ShortestPause = TimeSpan.FromSeconds(1), LongestPause = TimeSpan.FromMinutes(1);

    private readonly Wakeup _wakeup = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly LostUploads _lost = new(cache, server, owner, logger);

    // It may be taken with the store's lock, so never call the store with it.
    private readonly Lock _gate = new();

    // The files that new updates name, until their records say so.
    private readonly HashSet<Attachment> _named = [];
    private readonly Dictionary<Attachment, Attempt> _attempts = [];
    private (ImmutableArray<RejectedUpdate> Updates, HashSet<Attachment> Files) _rejected = ([], []);
    private (int Count, string? Refusal) _pending;
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool _isStale;
    private Task _loading = Task.CompletedTask, _running = Task.CompletedTask;

    /// <summary>How many files are pending, and why the host refuses one.</summary>
    public (int Count, string? Refusal) Pending
    {
        get
        {
            lock (_gate) return _pending;
        }
    }

    /// <summary>Completes when the stored records were read, or that has failed.</summary>
    public Task Loaded => _loading;

    public void Start()
    {
        var loaded = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        (_loading, _running) = (loaded.Task, CleanContext.RunAsync(() => RunAsync(loaded, _stop.Token)));
    }

    /// <summary>Notes the files that a new update of this peer names. Called with the store's lock.</summary>
    public void NoteDispatched(ReadOnlySpan<byte> payload)
    {
        if (!Attachment.MayBeIn(payload)) return;
        lock (_gate) Attachment.FindAll(payload, _named);
        Count();
        _wakeup.Set();
    }

    /// <summary>Looks for the files that other tabs have added. Those tabs may close before they have uploaded them.</summary>
    public void Reload()
    {
        Volatile.Write(ref _isStale, true);
        _wakeup.Set();
    }

    public void NoteAdded()
    {
        Publish();
        _wakeup.Set();
    }

    /// <summary>Waits until the host has reported a file complete, or the file is not owed.</summary>
    public async Task WhenSentAsync(Attachment file, IProgress<double>? progress, CancellationToken cancellationToken)
    {
        await _loading.WaitAsync(cancellationToken).ConfigureAwait(false);
        for (var reported = -1.0; ;)
        {
            Task changed;
            Attempt? attempt;
            lock (_gate) (changed, attempt) = (_changed.Task, _attempts.GetValueOrDefault(file));
            var isUnsent = cache.List().Exists(cached => cached.Record.File == file && cached.Record.IsUnsent);
            var share = isUnsent ? attempt?.Share ?? 0 : 1;
            if (share > reported) progress?.Report(reported = share);
            if (!isUnsent) return;
            if (attempt?.Refusal is { } refusal) throw new AttachmentUnavailableException(refusal.Reason, refusal.Message);
            ObjectDisposedException.ThrowIf(_stop.IsCancellationRequested, typeof(AttachmentStore));
            await changed.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Makes the refused files ordinary cached copies.</summary>
    public async Task DismissRefusedAsync()
    {
        // A file that was added twice has two copies, and one attempt.
        var copies = cache.List().ConvertAll(cached => (cached, cached.Record.File is { } file ? AttemptAt(file).Refusal : null));
        foreach (var (cached, refusal) in copies)
        {
            if (refusal is not null) await GiveUpAsync(cached, refusal).ConfigureAwait(false);
        }

        Publish();
    }

    public void ConnectionChanged(bool isConnected)
    {
        _lost.ConnectionChanged();
        if (!isConnected) return;
        lock (_gate)
        {
            foreach (var (file, attempt) in _attempts.ToList()) _attempts[file] = attempt with { RetryAt = 0, Pause = default };
        }

        _wakeup.Set();
    }

    /// <summary>The status of a closed store still has to count the files.</summary>
    public ValueTask FinishAsync(CancellationToken cancellationToken) => new(_loading.WaitAsync(cancellationToken));

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        _wakeup.Set();
        await _running.ConfigureAwait(false);
        Count();
    }

    private static bool IsNamed(CachedFile cached) => cached.Record.Upload.HasFlag(UploadState.Named);

    private async Task RunAsync(TaskCompletionSource loaded, CancellationToken stop)
    {
        using var timer = time.CreateTimer(_ => _wakeup.Set(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        IDisposable? watch = null;
        for (var isLoaded = false; !stop.IsCancellationRequested; await _wakeup.WaitAsync().ConfigureAwait(false))
        {
            var pause = LongestPause;
            try
            {
                if (Interlocked.Exchange(ref _isStale, false)) isLoaded = false;
                if (!isLoaded) await LoadAsync(stop).ConfigureAwait(false);
                isLoaded = true;
                loaded.TrySetResult();
                pause = await SendAllAsync(stop).ConfigureAwait(false);
                if (pause != Timeout.InfiniteTimeSpan) watch ??= owner.Sync.Subscribe(_ => _wakeup.Set());
                else Interlocked.Exchange(ref watch, null)?.Dispose();
            }
            catch (Exception failure)
            {
                // A failed transfer must not stop the store.
                if (!stop.IsCancellationRequested) logger.UploadsFailed(failure);
                loaded.TrySetResult();
            }

            timer.Change(pause, Timeout.InfiniteTimeSpan);
        }

        watch?.Dispose();
        loaded.TrySetResult();
    }

    private async Task LoadAsync(CancellationToken stop)
    {
        await cache.LoadAsync(stop).ConfigureAwait(false);
        if (cache.List().Count == 0) return;
        var pending = owner.FindIn(owner.Sync.Status.Pending);
        lock (_gate) _named.UnionWith(pending);
        Publish();
    }

    /// <returns>When to look again at the latest.</returns>
    private async Task<TimeSpan> SendAllAsync(CancellationToken stop)
    {
        var lost = await _lost.FindAsync(stop).ConfigureAwait(false);
        lock (_gate) _named.UnionWith(lost);
        await MarkNamedAsync().ConfigureAwait(false);
        Publish();
        var next = long.MaxValue;
        foreach (var cached in cache.List().Where(IsOwed).OrderBy(static cached => cached.Record.UsedAt))
        {
            var (file, status) = (cached.Record.File!.Value, owner.Sync.Status);
            if (status.Rejected != _rejected.Updates)
            {
                var files = owner.FindIn(status.Rejected.Select(static rejected => rejected.Update));
                lock (_gate) _rejected = (status.Rejected, files);
            }

            // The status is read before the host is asked, so the host's answer comes after the verdict.
            var isOld = cache.Now - cached.Record.UsedAt > FileCache.DayInMilliseconds;
            var isSettled = status.PendingCount == 0 && !_rejected.Files.Contains(file) && (isOld || IsNamed(cached));
            var isDue = server is not null && (isSettled || cached.Record.IsUnsent);
            if (isSettled && isOld && !IsNamed(cached) && !owner.FindNamed()(file)) await ForgetAsync(cached).ConfigureAwait(false);
            else if (isDue && cache.Now >= AttemptAt(file).RetryAt) await TrySendAsync(cached, isSettled, stop).ConfigureAwait(false);
            if (!IsOwed(cached)) continue;
            next = Math.Min(next, isDue && AttemptAt(file).RetryAt is > 0 and var at ? at : cache.Now + HourInMilliseconds);
        }

        Publish();
        return next == long.MaxValue ? Timeout.InfiniteTimeSpan : TimeSpan.FromMilliseconds(Math.Max(next - cache.Now, 1));

        static bool IsOwed(CachedFile cached) => cached.Record is { File: not null, Upload: not UploadState.None };
    }

    /// <summary>An update may name a file again that the host has deleted, as after an offline undo. So each named file is owed.</summary>
    private async Task MarkNamedAsync()
    {
        HashSet<Attachment> named;
        lock (_gate) named = [.. _named];
        foreach (var cached in cache.List().Where(cached => cached.Record.File is { } file && named.Contains(file)))
            await SetAsync(cached, static _ => UploadState.Owed | UploadState.Named).ConfigureAwait(false);
        lock (_gate) _named.ExceptWith(named);
    }

    private async Task ForgetAsync(CachedFile cached)
    {
        await SetAsync(cached, static _ => UploadState.None).ConfigureAwait(false);
        await cache.EvictAsync(cached).ConfigureAwait(false);
        lock (_gate) _attempts.Remove(cached.Record.File!.Value);
    }

    private async Task GiveUpAsync(CachedFile cached, AttachmentUnavailableException cause)
    {
        var file = cached.Record.File!.Value;
        logger.UploadGivenUp(file, cause.Message);
        await SetAsync(cached, static _ => UploadState.None).ConfigureAwait(false);
        lock (_gate) _attempts.Remove(file);
    }

    private async Task TrySendAsync(CachedFile cached, bool isSettled, CancellationToken stop)
    {
        var file = cached.Record.File!.Value;
        try
        {
            await SendAsync(cached, server!, stop).ConfigureAwait(false);
            await SetAsync(cached, state => isSettled ? UploadState.None : state | UploadState.Sent).ConfigureAwait(false);
            lock (_gate) _attempts.Remove(file);
        }
        catch (AttachmentUnavailableException lost) when (lost.Reason == AttachmentUnavailableReason.NotArrived
            || (lost.Reason == AttachmentUnavailableReason.Deleted && IsNamed(cached) && !owner.FindNamed()(file)))
        {
            // This device has only a part of the file. Or the host has erased it, and an update has only removed it from the state.
            await GiveUpAsync(cached, lost).ConfigureAwait(false);
        }
        catch (IOException failure)
        {
            var refusal = failure as AttachmentUnavailableException ?? new(AttachmentUnavailableReason.Damaged, failure.Message);
            var isRefused = refusal.Reason != AttachmentUnavailableReason.Offline;
            if (isRefused && AttemptAt(file).Refusal is null) logger.UploadRefused(file, refusal.Message);
            var pause = new Backoff(ShortestPause, LongestPause).After(AttemptAt(file).Pause);
            Note(file, attempt => attempt with
            {
                Pause = pause,
                RetryAt = cache.Now + (long)pause.TotalMilliseconds,
                Refusal = isRefused ? refusal : attempt.Refusal,
            });
        }

        Publish();
    }

    private async Task SendAsync(CachedFile cached, IAttachmentServer host, CancellationToken stop)
    {
        var file = cached.Record.File!.Value;
        using var pieces = new DevicePieces(file, cache, server: null, cached);
        for (var before = -1; await host.ReserveAsync(file, stop).ConfigureAwait(false) is [var first, ..] missing; before = first)
        {
            if (first <= before || missing.Any(piece => piece < 0 || piece >= pieces.Count))
                throw new AttachmentUnavailableException(AttachmentUnavailableReason.Refused, "The host does not keep the pieces.");
            var number = _lost.LastUpload + 1;
            await cache.UpdateAsync(cached, record => record with { Upload = record.Upload & ~UploadState.Sent, UploadNumber = number })
                .ConfigureAwait(false);
            var sent = first;
            await pieces.ForEachAsync(missing, SendPieceAsync, stop).ConfigureAwait(false);

            async Task SendPieceAsync(int piece, CancellationToken token)
            {
                await pieces.ReadAsync(piece, bytes => host.WritePieceAsync(file, piece, bytes, token), token).ConfigureAwait(false);
                Note(file, _ => new Attempt(Share: (double)++sent / (pieces.Count + 1)));
            }
        }
    }

    private Task SetAsync(CachedFile cached, Func<UploadState, UploadState> change) =>
        cache.UpdateAsync(cached, record => record with { Upload = change(record.Upload) });

    private Attempt AttemptAt(Attachment file)
    {
        lock (_gate) return _attempts.GetValueOrDefault(file) ?? new Attempt();
    }

    private void Note(Attachment file, Func<Attempt, Attempt> change)
    {
        lock (_gate) _attempts[file] = change(AttemptAt(file));
        Signal();
    }

    private void Publish()
    {
        if (Count()) owner.NoteStatusChanged();
    }

    /// <returns>Whether <see cref="Pending"/> has changed.</returns>
    private bool Count()
    {
        lock (_gate)
        {
            var files = cache.List().Select(static cached => cached.Record).Where(IsPending).Select(static record => record.File!.Value)
                .ToHashSet();
            var before = _pending;
            _pending = (files.Count, files.Select(file => AttemptAt(file).Refusal?.Message).FirstOrDefault(static why => why is not null));
            Signal();
            return _pending != before;
        }

        bool IsPending(FileRecord record) => record.File is { } file
            && (record.IsUnsent || _named.Contains(file)
                || (record.Upload.HasFlag(UploadState.Named) && !_rejected.Files.Contains(file)));
    }

    private void Signal() =>
        Interlocked.Exchange(ref _changed, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();

    /// <summary>How far the upload of a file has come, and when it is tried again after a failure.</summary>
    private sealed record Attempt(
        double Share = 0, long RetryAt = 0, TimeSpan Pause = default, AttachmentUnavailableException? Refusal = null);
}

using Microsoft.Extensions.Logging;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Saves the state from time to time, and when the store is closed. The next opening begins with the saved state, and applies only the
/// updates that came later.
/// </summary>
/// <param name="storage">Keeps the saved state.</param>
/// <param name="build">The hash of the code that computes the state from the updates, such as reducers.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">Gets a message if the state cannot be saved or read.</param>
internal sealed class StateSaver<TState>(ISavedStates storage, ChainHash build, TimeProvider time, ILogger logger)
{
    // When the store is closed, the state is saved only if there are at least this many new updates. Applying fewer updates again takes
    // almost no time.
    private const int FewestUpdatesWhenClosing = 1000;

    // While the store runs, the state is saved only if there are at least this many new updates. If the process ends without closing the
    // store, the next opening applies the updates since the last save again.
    private const int FewestUpdatesWhileRunning = 64 * 1024;

    // While the store runs, the next save begins no earlier than this many times the duration of the last save after that one began. So
    // saving a large state takes only a small share of the time.
    private const int PausePerSave = 30;

    // The pause before a failed save is tried again. It doubles with each failure in a row, because the cause may stay.
    private static readonly TimeSpan FirstRetryPause = TimeSpan.FromSeconds(5), LongestRetryPause = TimeSpan.FromHours(1);

    // Null if the storage cannot find single batches. The store then reads all batches at each opening.
    private readonly IBatchLookup? _lookup = storage as IBatchLookup;
    private readonly TaskCompletionSource _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Set once a state holds a value that would not be the same after saving and reading it. From then on, no state is saved.
    private bool _isOff;

    // Whether the last save that has ended has failed. The replica counts its updates as saved all the same.
    private volatile bool _hasFailed;

    // Whether the pause after a failed save is still running.
    private volatile bool _isPausing;
    private TimeSpan _retryPause = FirstRetryPause;

    // The saved state contains all batches up to this place in the stored log. Null if the place is not known.
    private long? _savedEnd;
    private TimeSpan _lastDuration;
    private long _lastStart;

    /// <summary>Completes when the last save has ended, even if the state could not be written. Never fails.</summary>
    public Task Saving { get; private set; } = Task.CompletedTask;

    /// <summary>
    /// Lets a replica begin with the saved state, if that state was computed by the same code that runs now. Call this method before the
    /// replica loads anything.
    /// </summary>
    public async ValueTask ResumeAsync(Replica<TState> replica, CancellationToken cancellationToken)
    {
        try
        {
            var stored = await storage.ReadStateAsync(cancellationToken).ConfigureAwait(false);
            var bytes = replica.DecryptSaved(stored);
            if (!SavedState<TState>.TryRead(bytes.Span, replica.Table, build, out var saved)) return;
            replica.Resume(saved);
            if (_lookup is not null) _savedEnd = await _lookup.FindEndAsync(stored, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Reading a state calls constructors of the application's types, which may throw anything.
            logger.SavedStateNotRead(exception.Message);
        }
    }

    /// <summary>
    /// Reads only the batches that the saved state lacks, and lets the replica leave the others in the storage. Call this method before the
    /// replica loads the first batch.
    /// </summary>
    /// <returns><see langword="null"/> if the replica has to load all batches.</returns>
    public IAsyncEnumerable<StoredBatch>? ReadNewBatches(Replica<TState> replica, CancellationToken cancellationToken) =>
        _savedEnd is { } end && replica.TryLeaveStored(_lookup!.Read)
            ? _lookup.ReadAfterAsync(end, cancellationToken)
            : null;

    /// <summary>
    /// Begins to save the state if enough updates are new. Unless the store is being closed, the last save must also have ended, and be
    /// long enough ago (<see cref="PausePerSave"/>). Another thread encodes and writes the state. A save that has failed is repeated after
    /// a pause, and when the store is closed. Needs the driver's lock.
    /// </summary>
    /// <param name="replica">The replica. All updates that it has received must be stored.</param>
    /// <param name="isLast">Whether the store is being closed.</param>
    /// <param name="wakeup">Is set when a failed save has to be repeated.</param>
    /// <param name="abandoned">Cancelled when the store gives up writing.</param>
    public void BeginSaving(Replica<TState> replica, bool isLast, Wakeup wakeup, CancellationToken abandoned)
    {
        // A save that is still running may fail, so its updates do not count as saved yet.
        var isRunning = !Saving.IsCompleted;
        var fewest = isLast ? FewestUpdatesWhenClosing : FewestUpdatesWhileRunning;
        var hasEnoughNew = replica.UpdateCount - replica.SavedCount >= fewest;
        if (_isOff || !(hasEnoughNew || ((isRunning || _hasFailed) && replica.UpdateCount >= fewest))) return;
        if (!isLast && (isRunning || IsTooEarly())) return;
        if (replica.Save() is not { } state) return;

        // If the feeds hold every stored batch, note where the stored log ends, so that the next opening can skip the batches up to there.
        // No batch is being appended now, so the state then contains exactly these batches.
        var end = state.HoldsAllStored ? _lookup?.End : null;
        _lastStart = time.GetTimestamp();
        var earlier = Saving;
        Saving = Task.Run(
            async () =>
            {
                // When the store is closed, an earlier save may still be running. Wait for its end, so that it does not overwrite this
                // newer state.
                await earlier.ConfigureAwait(false);
                if (hasEnoughNew || _hasFailed) await SaveAsync(replica, state, end, abandoned).ConfigureAwait(false);
                _isPausing = _hasFailed;
            },
            CancellationToken.None);
        if (!isLast) _ = PauseAfterFailureAsync(Saving, wakeup);
    }

    /// <summary>Ends the pause after a failed save, so that its timer does not keep a closed store in memory.</summary>
    public void Close() => _closed.TrySetResult();

    private bool IsTooEarly() => _hasFailed ? _isPausing : time.GetElapsedTime(_lastStart) < PausePerSave * _lastDuration;

    /// <summary>If a save fails, waits and then wakes the driver's loop. In an idle store, no other turn might follow.</summary>
    private async Task PauseAfterFailureAsync(Task saving, Wakeup wakeup)
    {
        await saving.ConfigureAwait(false);
        if (!_hasFailed) return;
        var pause = _retryPause;
        _retryPause = 2 * pause < LongestRetryPause ? 2 * pause : LongestRetryPause;
        await _closed.Task.WaitAsync(pause, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _isPausing = false;
        wakeup.Set();
    }

    private async Task SaveAsync(Replica<TState> replica, SavedState<TState> state, long? end, CancellationToken abandoned)
    {
        try
        {
            var bytes = state.ToBytes(replica.Table, build, out var loss);
            if (loss is null)
            {
                var encrypted = replica.EncryptSaved(bytes);
                await storage.WriteStateAsync(encrypted, abandoned).ConfigureAwait(false);
                if (end is { } place) await _lookup!.NoteEndAsync(encrypted, place, abandoned).ConfigureAwait(false);
                (_lastDuration, _retryPause, _hasFailed) = (time.GetElapsedTime(_lastStart), FirstRetryPause, false);
                return;
            }

            _isOff = true;
            logger.StateNotSavable(loss);
        }
        catch (Exception exception)
        {
            // The storage may have failed, or the state cannot be encoded, for example because it holds a value of a derived type.
            _hasFailed = true;
            logger.StateNotSaved(exception.Message);
        }
    }
}

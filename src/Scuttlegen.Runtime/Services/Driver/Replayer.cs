namespace Scuttlegen;

/// <summary>
/// Replays the history when late updates arrive: updates that belong before others that the history already holds. A replay changes a copy
/// of the history, a <see cref="Rewrite{TState}"/>, which then replaces the history. Long replays run on another thread and without the
/// lock, so that callers do not wait for them. A replay is no <see cref="Job"/>, because its last steps need the lock.
/// </summary>
internal sealed class Replayer<TState>(Replica<TState> replica, ReplicaAccess access, TimeProvider time, IReplayOwner owner)
{
    private static readonly TimeSpan LongestHold = Gate.LongestHold;

    // A long replay checks at this interval whether the store is closing, and whether a browser needs a pause.
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(6);

    // The most updates that are replayed between two looks at the clock. Cheap updates may be followed by costly ones at any time, so the
    // steps under the lock stay short.
    private const int LongestStepWithLock = 16;
    private const int LongestStep = 4096;

    // Whether a long replay (ReplayAsync) is running.
    private bool _isReplaying;

    // The id of the thread that runs reducers without the lock; 0 if there is none.
    private volatile int _replayingThread;
    private readonly long _startedAt = time.GetTimestamp();
    private long _ticks;

    /// <summary>For how long the store has merged and replayed updates.</summary>
    public TimeSpan Duration => new(Interlocked.Read(ref _ticks));

    /// <summary>Whether the calling code is run by a replay without the lock, as a reducer is.</summary>
    public bool IsOnCurrentThread => _replayingThread == Environment.CurrentManagedThreadId;

    private TimeSpan Now => time.GetElapsedTime(_startedAt);

    /// <summary>
    /// Begins the next replay, if one is due. A short replay ends in this call, a longer one on another thread. Needs the lock.
    /// </summary>
    public void Begin()
    {
        if (_isReplaying || replica.Rewriting is not { } rewrite) return;
        if (!rewrite.IsFirstStepLong && TryReplayAndShow(rewrite, LongestHold)) return;
        StartLongReplay(rewrite);
    }

    private void StartLongReplay(Rewrite<TState> rewrite)
    {
        _isReplaying = true;
        _ = Task.Run(() => ReplayAsync(rewrite), CancellationToken.None);
    }

    /// <summary>Runs a long replay to its end. Does not need the lock.</summary>
    private async Task ReplayAsync(Rewrite<TState> rewrite)
    {
        try
        {
            var (began, replayed) = (time.GetUtcNow(), rewrite.Log.UpdatesReplayed);
            var pauses = new BrowserPauses(time);
            while (owner.IsUsable && !TryReplayAllWithoutLock(rewrite, CheckInterval))
                await pauses.PauseIfDueAsync().ConfigureAwait(false);

            while (!access.TryChange(() => TryEndLongReplay(rewrite)))
            {
                // Actions that were dispatched during the replay have to be replayed, too. TryEndLongReplay replays them for 0.25 ms under
                // the lock, then this thread goes on for 0.25 ms without it. No caller can dispatch while the lock is held, so the replay
                // catches up in the end.
                access.Gate.GiveWay();
                TryReplayAllWithoutLock(rewrite, LongestHold);
            }

            owner.ReplayEnded(began, rewrite.Log.UpdatesReplayed - replayed);
        }
        catch (Exception) when (!owner.IsUsable)
        {
            // Ignore failures while the store closes, because nobody needs the result. The replay may fail just because it reads old
            // updates from a storage that is closed already.
        }
        catch (Exception exception)
        {
            owner.Fault(exception);
        }
    }

    /// <summary>Tries to finish a long replay within 0.25 ms. Needs the lock.</summary>
    /// <returns>
    /// Whether the replay has ended: its result has replaced the history, or is not needed any more. <see langword="false"/> if updates
    /// still have to be replayed.
    /// </returns>
    private bool TryEndLongReplay(Rewrite<TState> rewrite)
    {
        var isWanted = owner.IsUsable && replica.Rewriting == rewrite;
        if (isWanted && !TryReplayAndShow(rewrite, LongestHold)) return false;
        _isReplaying = false;
        if (isWanted) owner.PublishMerged();
        return true;
    }

    /// <summary>Continues a replay. If it finishes before the time limit, its result replaces the history. Needs the lock.</summary>
    /// <returns>Whether the result has replaced the history.</returns>
    private bool TryReplayAndShow(Rewrite<TState> rewrite, TimeSpan limit)
    {
        var deadline = Now + limit;
        while (TryReplayAll(rewrite, deadline, LongestStepWithLock))
        {
            // TryShow returns false if actions were dispatched since the replay began. They then have to be replayed, too.
            if (replica.TryShow()) return true;
        }

        return false;
    }

    /// <summary>Continues a replay without the lock.</summary>
    /// <returns>Whether no updates are left.</returns>
    private bool TryReplayAllWithoutLock(Rewrite<TState> rewrite, TimeSpan limit)
    {
        _replayingThread = Environment.CurrentManagedThreadId;
        try
        {
            return TryReplayAll(rewrite, Now + limit, LongestStep);
        }
        finally
        {
            _replayingThread = 0;
        }
    }

    /// <summary>Replays updates on the copy until none are left or the deadline has passed.</summary>
    /// <returns>Whether no updates are left.</returns>
    private bool TryReplayAll(Rewrite<TState> rewrite, TimeSpan deadline, int longestStep)
    {
        var step = 1;
        for (var (began, now) = (Now, TimeSpan.Zero); ; began = now)
        {
            var hasMore = rewrite.Advance(step);
            now = Now;
            Interlocked.Add(ref _ticks, (now - began).Ticks);
            if (!hasMore) return true;

            // One reducer may take nanoseconds, another milliseconds. A step should be short enough to keep the deadline, and long enough
            // that reading the clock costs little.
            if (now - began > LongestHold / 4) step = Math.Max(1, step / 2);
            else if (now - began < LongestHold / 16 && step < longestStep) step *= 2;
            if (now >= deadline) return false;
        }
    }
}

/// <summary>The driver, as a <see cref="Replayer{TState}"/> sees it.</summary>
internal interface IReplayOwner
{
    bool IsUsable { get; }

    /// <summary>Shows the new history to readers, and tells its events. Needs the lock.</summary>
    void PublishMerged();

    /// <summary>Called without the lock after a long replay, with the number of updates that it has applied.</summary>
    void ReplayEnded(DateTimeOffset began, long updates);

    void Fault(Exception exception);
}

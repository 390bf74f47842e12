using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>
/// The driver's loop. Each pass is called a turn: it processes the frames that have arrived, stores new batches, and then hands frames to
/// the sender.
/// </content>
internal sealed partial class StoreDriver<TState>
{
    /// <summary>
    /// Records the "mark", which is the last sequence that this peer has written. If the storage holds less than that at the next opening,
    /// it was restored from a backup.
    /// </summary>
    public required RestoreDetector RestoreDetector { get; init; }

    private async Task RunAsync()
    {
        try
        {
            while (true)
            {
                await _wakeup.WaitAsync().ConfigureAwait(false);
                var isLast = _isClosing;
                await TurnAsync(isLast).ConfigureAwait(false);
                if (isLast || _fault is not null) return;
            }
        }
        catch (Exception exception)
        {
            using (_gate.Enter()) Fault(exception);
        }
    }

    private async Task TurnAsync(bool isLast)
    {
        var pauses = new BrowserPauses(_time);
        await ReceiveAllAsync(pauses).ConfigureAwait(false);
        await ReadStoredAsync().ConfigureAwait(false);
        TurnOutput<TState> output;
        using (_gate.Enter())
        {
            if (_fault is not null) return;
            output = EndTurn(isLast);
            _framesProcessed = _framesReceived;
            _storingSince = _time.GetTimestamp();
        }

        _notifier.TellImmediateSubscribers();
        await pauses.PauseIfDueAsync().ConfigureAwait(false);
        var beganStoring = _time.GetTimestamp();
        var failure = await TryStoreAsync(output).ConfigureAwait(false);
        var storing = _time.GetElapsedTime(beganStoring);
        TurnFrames turn;
        ulong lastOwnSequence;
        Source self;
        using (_gate.Enter())
        {
            turn = NoteStored(output, failure);
            (self, lastOwnSequence) = (_replica.Self, _replica.LastOwnSequence);
            if (failure is null) Saver?.BeginSaving(_replica, isLast, _wakeup, _abandoned.Token);
            if (!isLast) BeginBackgroundWork();
        }

        _notifier.TellImmediateSubscribers();
        if (failure is null)
        {
            // Write the mark before sending. If other peers saw updates beyond the mark, a restored backup that lacks these updates could
            // go unnoticed.
            await RestoreDetector.WriteMarkAsync(self, lastOwnSequence, _abandoned.Token).ConfigureAwait(false);
            if (!isLast && self != _joinedAs) await RejoinAsync(self).ConfigureAwait(false);
        }

        _sender.Add(turn);
        SignalProgress();
        if (failure is null) ReportStored(output, storing);
    }

    /// <summary>Stores the output of a turn.</summary>
    /// <returns>The exception if storing failed, else <see langword="null"/>.</returns>
    private async ValueTask<Exception?> TryStoreAsync(TurnOutput<TState> output)
    {
        try
        {
            await StoreAsync(output, _abandoned.Token).ConfigureAwait(false);
            return null;
        }
        catch (Exception exception)
        {
            return exception;
        }
    }

    /// <summary>
    /// Tells the replica and the callers of <c>DispatchAsync</c> which updates are durable now. If storing failed, stops the store. Needs
    /// the lock.
    /// </summary>
    /// <returns>The frames to send. If storing failed, there are none: other peers must not see a batch that is not durable.</returns>
    private TurnFrames NoteStored(TurnOutput<TState> output, Exception? failure)
    {
        _storingSince = null;
        if (failure is null) _replica.Stored();
        else TakeBack(failure);
        if (failure is null && output.Cut is not null) _storedCut = _replica.Cut;
        _durableWaiters.Release(_replica.DurableCount);
        NoteLag();
        TellEvents();
        return new TurnFrames(
            Frames: failure is null ? output.Frames : [],
            ReconciledPeers: failure is null ? output.ReconciledPeers : [],
            DurableCount: _replica.DurableCount,
            HasUnsent: _replica.HasUnsent);
    }

    /// <summary>Begins the work that is due on other threads, and schedules the next turn. Needs the lock.</summary>
    private void BeginBackgroundWork()
    {
        BeginHashing();
        BeginAnsweringProbe();
        BeginReadingSnapshot();
        ScheduleNextTurn();
    }

    /// <summary>Called by the sender when it has sent or dropped the frames of a turn.</summary>
    private void NoteSenderDone(TurnFrames turn, Exception? failure)
    {
        bool canSendAgain;
        using (_gate.Enter())
        {
            (_flushedCount, _hasUnsent) = (turn.DurableCount, turn.HasUnsent);
            _flushWaiters.Release(turn.DurableCount);
            canSendAgain = _replica.IsNetworkBusy && !_sender.IsBusy;
        }

        SignalProgress();
        if (failure is not null) _reports.Lost($"The transport failed to send: {failure.Message}");

        // The next turn reports the failure, or sends the updates that were held back while too many bytes waited to be sent.
        if (failure is not null || canSendAgain) _wakeup.Set();
    }

    /// <summary>
    /// Passes everything that has arrived since the last turn to the replica. Lets other threads take the lock about every 0.25 ms, so that
    /// callers of <c>Dispatch</c> need not wait until all frames are processed.
    /// </summary>
    private async ValueTask ReceiveAllAsync(BrowserPauses pauses)
    {
        using (_gate.Enter())
        {
            if (_fault is not null) return;
            BeginTurn(Now);
        }

        using var steps = _inbox.TakeAll().SelectMany(Receive).GetEnumerator();
        for (var hasMore = true; hasMore;)
        {
            using (_gate.Enter())
            {
                var began = Now;
                do hasMore = steps.MoveNext();
                while (hasMore && Now - began < LongestHold);
            }

            _gate.GiveWay();
            await pauses.PauseIfDueAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Counts a frame, and returns the steps in which the replica processes it.</summary>
    private IEnumerable<WorkStep> Receive(byte[] frame)
    {
        _framesReceived++;
        _bytesReceived += frame.Length;
        return _replica.ReceiveInSteps(frame, Now);
    }

    /// <summary>
    /// Passes everything except frames to the replica: reports of the transport, answers of admissions, and new room keys. Needs the lock.
    /// </summary>
    private void BeginTurn(TimeSpan now)
    {
        _replica.WatchesRefusals = _notifier.HasEventSubscribers;
        if (_link is not null)
        {
            NoteFrameLimit(_link.MaxFrameBytes);
            _replica.ReachesEveryPeer = _link.ReachesEveryPeer;
        }

        _reports.Deliver(_replica, now);
        TakeAdmissionAnswers(now);
        if (_areKeysNew)
        {
            // Reset the flag before the replica looks at the keys. A key that is added meanwhile sets the flag again, for the next turn.
            _areKeysNew = false;
            _replica.KeysAdded();
        }
    }

    /// <summary>Completes the turn in the replica, and returns what has to be stored and sent. Needs the lock.</summary>
    private TurnOutput<TState> EndTurn(bool isLast)
    {
        var now = Now;
        _replica.IsNetworkBusy = _sender.IsBusy;
        _replica.Tick(now);
        _replica.EndTurn(now);
        BeginReplaying();
        if (isLast) _replica.Leave();
        PublishMerged();
        TellEvents();
        var output = _replica.TakeOutput();
        if (!_isClosing) AskAdmissions(output);
        return output;
    }

    /// <summary>Tells the replica how large a frame may be. Raises an event if the limit has changed and is too small.</summary>
    private void NoteFrameLimit(int bytes)
    {
        if (bytes < WireLimits.MinFrameBytes && bytes != _replica.MaxFrameBytes) _replica.Output.Raise(new TransportTooNarrow(bytes));
        _replica.MaxFrameBytes = bytes;
    }

    /// <summary>
    /// Stores the output of a turn. Records this peer's source and the fork proofs first, because the batches may depend on them.
    /// </summary>
    private async ValueTask StoreAsync(TurnOutput<TState> output, CancellationToken cancellationToken)
    {
        if (output.Self is { } self) await _storage.RecordAsync(self, output.Proofs, cancellationToken).ConfigureAwait(false);
        if (output.Cut is { } cut && _storage is ICutStorage cuts)
        {
            // If WriteCutAsync deletes updates, it also deletes the saved state, which may hold their data. A save that is still running
            // could write this data again afterwards, so wait until it has ended.
            if (Saver is not null) await Saver.Saving.ConfigureAwait(false);
            await cuts.WriteCutAsync(cut, output.Forgotten, cancellationToken).ConfigureAwait(false);
        }

        if (output.Batches.Count > 0) await _storage.AppendAsync(output.Batches, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Joins the transport under this peer's new source, so that other peers can send frames to that source. If joining fails, the next
    /// turn tries again. Until then, broadcasts still work through the old link.
    /// </summary>
    private async ValueTask RejoinAsync(Source self)
    {
        if (_link is not { } oldLink) return;
        try
        {
            var newLink = await FragmentingLink.JoinAsync(_transport!, StoreId, self, this, _abandoned.Token).ConfigureAwait(false);
            (_link, _joinedAs) = (newLink, self);

            // If closing the store has timed out, the closing code no longer waits for this turn, and may not dispose the new link. So
            // dispose it here.
            if (_abandoned.IsCancellationRequested) await newLink.DisposeAsync().ConfigureAwait(false);
            var disposing = RunClosingStepAsync(() => oldLink.DisposeAsync().AsTask(), CancellationToken.None).AsTask();
            _disposingFormerLinks = Task.WhenAll(_disposingFormerLinks, disposing);
        }
        catch (Exception exception)
        {
            _logger.RejoiningFailed(exception, self);
        }
    }

    private void ScheduleNextTurn()
    {
        // Without a transport there are no heartbeats to send. So set the timer only if the replica has unfinished work, such as updates to
        // merge or to write again.
        if (_link is null && !_replica.IsConverging) return;
        var wait = _replica.NextDeadline - Now;

        // Timers ignore fractions of a millisecond. If the wait were rounded down, turns would follow one another without pause until the
        // deadline.
        _timer.Change(TimeSpan.FromMilliseconds(Math.Max(0, Math.Ceiling(wait.TotalMilliseconds))), Timeout.InfiniteTimeSpan);
    }

    /// <summary>
    /// Called when storing has failed. Stops the store, and undoes those of this peer's updates that are not durable. Needs the lock.
    /// </summary>
    private void TakeBack(Exception failure)
    {
        _replica.Output.Raise(new AppendFailed(_replica.StoringFailed(), failure));
        Publish();
        Fault(failure);
    }
}

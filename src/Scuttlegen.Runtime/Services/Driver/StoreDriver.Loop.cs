namespace Scuttlegen;

/// <content>The driver's loop. Each turn takes what has arrived, stores new batches, and hands frames to the sender.</content>
internal sealed partial class StoreDriver<TState>
{
    private async Task RunAsync()
    {
        try
        {
            for (var isLast = false; !isLast && _fault is null;)
            {
                await Access.WhenWokenAsync().ConfigureAwait(false);
                isLast = _isLeaving;
                await TurnAsync(isLast).ConfigureAwait(false);
            }

            if (_fault is null) _finishingJobs = FinishJobsAsync();
        }
        catch (Exception exception)
        {
            Fault(exception);
        }
    }

    private async Task TurnAsync(bool isLast)
    {
        var pauses = new BrowserPauses(_time);
        await TakeInputAsync(pauses).ConfigureAwait(false);
        TurnOutput output;
        using (_gate.Enter())
        {
            if (_fault is not null) return;
            output = _turns.End(_sender.IsBusy, isLast);
            _turnsEnded++;
            _untold.AddRange(output.Events);
            if (isLast || !_isClosing) _replayer.Begin();
            PublishMerged();
            (_framesProcessed, _storingSince) = (_framesReceived, _time.GetTimestamp());
        }

        if (_turns.TakeEarlyFrames() is [_, ..] early) _sender.AddEarly(early);
        _notifier.TellImmediateSubscribersOfMerge();
        await pauses.PauseIfDueAsync().ConfigureAwait(false);
        using var listed = output.HasDataToStore ? Access.Waits.Add("its storage") : null;
        var beganStoring = _time.GetTimestamp();
        if (!await TryStoreAsync(output).ConfigureAwait(false)) return;
        var storing = _time.GetElapsedTime(beganStoring);
        TurnFrames turn;
        using (_gate.Enter())
        {
            (turn, _storingSince) = (_turns.Stored(), null);
            _durableWaiters.Release(turn.DurableCount);
            NoteLag();
            TellEvents();
            if (!isLast) _timer.Schedule(_turns.NextDeadline, Now);
        }

        _notifier.TellImmediateSubscribersOfMerge();

        // Write the mark before sending. If other peers saw updates beyond the mark, a restored backup that lacks these updates could go
        // unnoticed.
        await _storage.WriteMarkAsync(turn.Mark.Source, turn.Mark.Sequence, LastUpdates.Abandoned).ConfigureAwait(false);
        if (!isLast) await _connection.FollowSourceAsync(turn.Mark.Source, _abandoned.Token).ConfigureAwait(false);
        _sender.Add(turn);
        using (_gate.Enter())
        {
            _turnsStored++;
            Access.CheckWaits();
        }

        ReportStored(output, turn.Mark.Source.Peer, storing);
    }

    /// <summary>
    /// Passes everything that has arrived since the last turn to the replica. Lets other threads take the lock about every 0.25 ms, so that
    /// callers of <c>Dispatch</c> need not wait until all frames are processed.
    /// </summary>
    private async ValueTask TakeInputAsync(BrowserPauses pauses)
    {
        var input = _connection.TakeInput(_turns.MaxInputBytes);
        using (_gate.Enter())
        {
            if (_fault is not null) return;
            _replica.WatchesRefusals = ReportsRefusals;
            if (_connection.TakeDirectRefusal() is { } refusal) AddEvent(refusal);
            foreach (var frame in input.Frames!) (_framesReceived, _bytesReceived) = (_framesReceived + 1, _bytesReceived + frame.Length);
        }

        using var steps = _turns.Take(input).GetEnumerator();
        for (var hasMore = true; hasMore;)
        {
            using (_gate.Enter())
            {
                var began = Now;
                do hasMore = steps.MoveNext();
                while (hasMore && Now - began < Gate.LongestHold);
            }

            _gate.GiveWay();
            await pauses.PauseIfDueAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Stores the output of a turn. If that fails, takes back the updates that are not durable, and stops the store.</summary>
    private async ValueTask<bool> TryStoreAsync(TurnOutput output)
    {
        try
        {
            // Storing a cut erases data. A running job could write that data again afterwards.
            if (output.Cut is not null) await _jobs.WhenEndedAsync(onlyWriters: true).ConfigureAwait(false);
            await _storage.StoreAsync(output, LastUpdates.Abandoned).ConfigureAwait(false);
            return true;
        }
        catch (Exception failure)
        {
            using (_gate.Enter())
            {
                _storingSince = null;
                var takenBack = _turns.StoringFailed();
                AddEvent(new AppendFailed(takenBack, failure));
                Publish();
                Fault(failure);
                TellEvents();
            }

            _notifier.TellImmediateSubscribers();
            return false;
        }
    }

    /// <summary>Lets the jobs end that run after the last turn, and those that follow from their results.</summary>
    private async Task FinishJobsAsync()
    {
        try
        {
            while (_jobs.IsBusy)
            {
                await _jobs.WhenEndedAsync().WaitAsync(_abandoned.Token).ConfigureAwait(false);
                using (_gate.Enter()) _turns.AdvanceJobs();
            }
        }
        catch (Exception) when (_abandoned.IsCancellationRequested)
        {
            // Closing has timed out and reported that. The storage may be closed by now.
        }
    }

    /// <summary>Called by the sender when it has sent or dropped the frames of a turn.</summary>
    private void NoteSenderDone(TurnFrames turn, Exception? failure)
    {
        using var held = _gate.Enter();
        var hadUnsent = _hasUnsent;
        (_flushedCount, _hasUnsent) = (turn.DurableCount, turn.HasUnsent);
        _flushWaiters.Release(turn.DurableCount);
        if (hadUnsent && !_hasUnsent) Access.CheckWaits();
        if (failure is not null) _inbox.Lost($"The transport failed to send: {failure.Message}");

        // The next turn sends the updates that were held back while too many bytes waited to be sent.
        if (_turns.WasNetworkBusy && !_sender.IsBusy) Access.NoteInput();
    }
}

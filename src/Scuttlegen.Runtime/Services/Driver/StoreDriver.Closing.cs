namespace Scuttlegen;

/// <content>
/// Closes the store. One time limit, <see cref="StoreOptions.CloseTimeout"/>, applies to all waiting for unfinished work together. It does
/// not apply to storing this peer's updates, nor to disposing the link, the transport, the storage and the keys, which must be released in
/// any case. If one step fails, the later steps still run.
/// </content>
internal sealed partial class StoreDriver<TState>
{
    // Whether the next turn is the last one. Closing may first serve other peers.
    private volatile bool _isLeaving;

    private async Task CloseAsync()
    {
        ITransportLink? connecting = null;
        var isClean = true;
        var isServing = Access.TryChange(() =>
        {
            _isClosing = true;
            if (_fault is null) _turns.BeginFarewell();
            var hasNews = _replica.WrittenCount > 0 || _turns.HasUnsent;
            connecting = _fault is null && hasNews && _connection.Link is { IsConnecting: true } first ? first : null;
            _isLeaving = connecting is null && _turns.FarewellProgress is null;
            return !_isLeaving;
        });

        using var timeout = new CancellationTokenSource(Options.CloseTimeout, _time);

        // After the timeout, the driver gives up sending.
        await using var abandon = timeout.Token
            .UnsafeRegister(static source => ((CancellationTokenSource)source!).Cancel(), _abandoned)
            .ConfigureAwait(false);

        if (isServing) await AwaitAsync(Leaving.ServeMembersAsync(this, _turns, connecting, _abandoned.Token)).ConfigureAwait(false);
        _connection.StopReceiving();

        // Signers and admissions are the application's code, so cancelling them may throw or never return.
        await AwaitAsync(_jobs.CancelAsync()).ConfigureAwait(false);

        // The last turn of the driver's loop stores the actions that were dispatched, and tells the other peers that this one leaves.
        Access.Change(() => _isLeaving = true);
        var hasStalled = !await LastUpdates.WaitForTurnsAsync(_loop, _time).ConfigureAwait(false);
        if (hasStalled) await AwaitAsync(_abandoned.CancelAsync()).ConfigureAwait(false);
        await AwaitAsync(_loop).ConfigureAwait(false);
        if (!_loop.IsCompleted) await AwaitAsync(LastUpdates.AbandonAsync()).ConfigureAwait(false);
        _sender.Complete();
        await AwaitAsync(_sending).ConfigureAwait(false);
        foreach (var service in _services)
        {
            await StepAsync(() => service.FinishAsync(_abandoned.Token)).ConfigureAwait(false);
            await StepAsync(service.DisposeAsync).ConfigureAwait(false);
        }

        await _timer.DisposeAsync().ConfigureAwait(false);
        if (_connection.Link is { } link)
        {
            await AwaitAsync(Leaving.FlushAsync(link, () => Access.Read(_ => _hasUnsent), _logger, _abandoned.Token)).ConfigureAwait(false);
            await ReleaseAsync(link.DisposeAsync).ConfigureAwait(false);
            await AwaitAsync(_connection.LeavingFormerLinks).ConfigureAwait(false);
        }

        var hasDisk = !Options.HasNoStorage;
        if (!isClean && hasDisk && MeasureSync() is { Unsent: > 0 and var pending }) _logger.ClosedWithPending(pending);
        if (Options.OwnsTransport && _connection.Transport is { } transport)
            await ReleaseAsync(transport.DisposeAsync).ConfigureAwait(false);
        await AwaitAsync(Task.WhenAll(_finishingJobs, _jobs.WhenEndedAsync())).ConfigureAwait(false);
        if (!_abandoned.IsCancellationRequested) await StepAsync(() => _storage.WhenIdleAsync(_abandoned.Token)).ConfigureAwait(false);

        // A storage that has stalled may also block whoever disposes it.
        if (hasStalled) _ = Task.Run(() => ReleaseAsync(_storage.DisposeAsync), CancellationToken.None);
        else await ReleaseAsync(_storage.DisposeAsync).ConfigureAwait(false);
        await ReleaseAsync(DisposeKeysAsync).ConfigureAwait(false);
        using (_gate.Enter())
        {
            _durableWaiters.Fail(new ObjectDisposedException(StoreType.Name, "The store was disposed before the update was durable."));
            _flushWaiters.Fail(new ObjectDisposedException(StoreType.Name, "The store was disposed before the update was sent."));
        }

        Access.Close();
        await StepAsync(_notifier.DisposeAsync).ConfigureAwait(false);
        if (MetricsSupport.IsOn) StoreMetrics.Remove(this);
        if (Options.LoggerFactory is LastResortLog log) await log.WhenPrintedAsync().ConfigureAwait(false);

        Task AwaitAsync(Task task) => StepAsync(() => new ValueTask(task));

        async Task StepAsync(Func<ValueTask> step) =>
            isClean &= await ClosingStep.RunAsync(step, _logger, _abandoned.Token).ConfigureAwait(false);

        Task ReleaseAsync(Func<ValueTask> dispose) => ClosingStep.RunAsync(dispose, _logger, CancellationToken.None);
    }

    /// <summary>
    /// Disposes signer and cipher. Takes the lock, because the last turn may still sign or encrypt: after the timeout, closing goes on
    /// without waiting for that turn.
    /// </summary>
    private ValueTask DisposeKeysAsync()
    {
        using (_gate.Enter())
        {
            if (_cipher is not null) _cipher.KeyAdded -= NoteKeyAdded;
            _cipher?.Dispose();
            _signer?.Dispose();
        }

        return default;
    }
}

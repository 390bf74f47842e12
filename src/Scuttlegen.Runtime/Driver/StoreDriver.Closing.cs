namespace Scuttlegen;

/// <content>
/// Closes the store. One time limit, <see cref="StoreOptions.CloseTimeout"/>, applies to all waiting for unfinished work together. It does
/// not apply to disposing the link, the transport, the storage and the keys, which must be released in any case. If one step fails, the
/// later steps still run.
/// </content>
internal sealed partial class StoreDriver<TState>
{
    private async Task CloseAsync()
    {
        using (_gate.Enter()) _isClosing = true;
        using var timeout = new CancellationTokenSource(_options.CloseTimeout, _time);

        // After the timeout, the driver gives up storing and sending.
        await using var abandon = timeout.Token
            .UnsafeRegister(static source => ((CancellationTokenSource)source!).Cancel(), _abandoned)
            .ConfigureAwait(false);

        // Cancel the running signers and admissions. They are the application's code, so cancelling may throw or never return. Therefore it
        // runs as a closing step, which catches exceptions and has a timeout.
        await RunClosingStepAsync(_hookCancellation.CancelAsync, timeout.Token).ConfigureAwait(false);

        // The last turn of the driver's loop stores the actions that were dispatched, and tells the other peers that this one leaves.
        _wakeup.Set();
        await RunClosingStepAsync(() => _loop, timeout.Token).ConfigureAwait(false);
        _sender.Complete();
        await RunClosingStepAsync(() => _sending, timeout.Token).ConfigureAwait(false);
        await RunClosingStepAsync(() => _hashing, timeout.Token).ConfigureAwait(false);
        await RunClosingStepAsync(() => _answeringProbe, timeout.Token).ConfigureAwait(false);
        if (_archiver is { } archiver)
        {
            await RunClosingStepAsync(() => archiver.FinishAsync(timeout.Token).AsTask(), timeout.Token).ConfigureAwait(false);
            await RunClosingStepAsync(() => archiver.DisposeAsync().AsTask(), timeout.Token).ConfigureAwait(false);
        }

        await _timer.DisposeAsync().ConfigureAwait(false);
        if (_cutTimer is not null) await _cutTimer.DisposeAsync().ConfigureAwait(false);
        if (_link is not null)
        {
            await RunClosingStepAsync(() => FlushLinkAsync(_link, timeout.Token), timeout.Token).ConfigureAwait(false);
            await RunClosingStepAsync(() => _link.DisposeAsync().AsTask(), CancellationToken.None).ConfigureAwait(false);
            await RunClosingStepAsync(() => _disposingFormerLinks, timeout.Token).ConfigureAwait(false);
        }

        if (_transport is not null && _options.OwnsTransport)
            await RunClosingStepAsync(() => _transport.DisposeAsync().AsTask(), CancellationToken.None).ConfigureAwait(false);
        if (Saver is not null) await RunClosingStepAsync(() => Saver.Saving, timeout.Token).ConfigureAwait(false);
        Saver?.Close();
        await RunClosingStepAsync(() => _storage.DisposeAsync().AsTask(), CancellationToken.None).ConfigureAwait(false);
        await RunClosingStepAsync(DisposeKeys, CancellationToken.None).ConfigureAwait(false);
        using (_gate.Enter())
        {
            _durableWaiters.Fail(new ObjectDisposedException(StoreType.Name, "The store was disposed before the update was durable."));
            _flushWaiters.Fail(new ObjectDisposedException(StoreType.Name, "The store was disposed before the update was sent."));
        }

        SignalProgress();
        await RunClosingStepAsync(() => _notifier.DisposeAsync().AsTask(), timeout.Token).ConfigureAwait(false);
        if (MetricsSupport.IsOn) StoreMetrics.Remove(this);
    }

    /// <summary>
    /// Waits until the transport has sent its frames. If the transport only reports that no peer is connected, this is not treated as an
    /// error, and is logged only if some updates were not sent. It is normal when a server without clients closes.
    /// </summary>
    private async Task FlushLinkAsync(ITransportLink link, CancellationToken timeout)
    {
        try
        {
            await link.FlushAsync(timeout).ConfigureAwait(false);
        }
        catch (TransportUnavailableException exception) when (!exception.IsFailure)
        {
            bool hasUnsent;
            using (_gate.Enter()) hasUnsent = _hasUnsent;
            if (!hasUnsent) return;
            _logger.ClosedUnsent(exception.Message);
        }
    }

    /// <summary>
    /// Disposes signer and cipher. Takes the lock, because the last turn may still sign or encrypt: after the timeout, closing goes on
    /// without waiting for that turn.
    /// </summary>
    private Task DisposeKeys()
    {
        using (_gate.Enter())
        {
            if (_cipher is not null) _cipher.KeyAdded -= NoteKeyAdded;
            _cipher?.Dispose();
            _signer?.Dispose();
        }

        return Task.CompletedTask;
    }

    /// <summary>
    /// Runs one step of closing the store, or disposes a link that is no longer used. Waits for the step until <paramref name="timeout"/>
    /// is cancelled. Logs exceptions instead of throwing them.
    /// </summary>
    private async ValueTask RunClosingStepAsync(Func<Task> step, CancellationToken timeout)
    {
        try
        {
            await step().WaitAsync(timeout).ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            // Go on closing. Updates that are not stored by now are lost. Stored updates can still reach other peers after the next
            // opening.
            _logger.ClosingFailed(exception.Message);
        }
    }
}

namespace Scuttlegen;

/// <content>Waits until the archive has what this peer has written: its batches, and the cut with which its log begins.</content>
internal sealed partial class Archiver
{
    // The part of StoreOptions.CloseTimeout for which FinishAsync may wait for the archive. The rest is left to report a failure, and to
    // close the transport.
    private const double ShareOfCloseTimeout = 0.8;

    // How often the transport has connected or lost its connection: until now, and when the last successful look began.
    private int _connectionChanges;
    private volatile int _connectionChangesAtLook;
    private volatile bool _isDisconnected;

    // How often the transport has lost its connection: until now, and when the last successful look ended.
    private int _losses;
    private volatile int _lossesAtAnswer;

    /// <summary>
    /// Whether this peer has looked at the archive since the connection changed. If not, nothing counts as confirmed: the archive's server
    /// may have lost its last entries in a power cut, or may have been restored from a backup.
    /// </summary>
    private bool HasLookedSinceConnecting => _connectionChangesAtLook == Volatile.Read(ref _connectionChanges);

    /// <summary>Completes when the archive has this peer's cut, and all batches of this peer that were durable before this call.</summary>
    /// <exception cref="ArchiveException">The archive does not accept the batches or the cut at the moment.</exception>
    public async ValueTask FlushAsync(CancellationToken cancellationToken)
    {
        var round = _rounds;
        var (self, last) = _store.Read(static peer => (peer.Self, peer.LastDurable));
        Failure? answered = null;
        var isOutageAnswered = false;
        var awaited = new Awaited("the archive to confirm its updates") { LastsUntilClosed = true };
        await _store.Access.WhenAsync(awaited, IsConfirmed, cancellationToken).ConfigureAwait(false);

        bool IsConfirmed()
        {
            // Read the failure before checking the batches. Otherwise the archiver's loop could add the batches and then fail between the
            // two reads, and this method would throw although the archive has them.
            var failure = _failure;
            var (hasBatches, missingCut) = _store.Read(peer => (HasBatches(peer, self, last), FindUnconfirmedCut(peer)));
            if (hasBatches && missingCut is null) return true;

            // Throw only for a failure in a round of the loop that began after this call. An earlier failure may be out of date.
            if (failure?.Round > round) throw new ArchiveException(failure.Exception.Problem, failure.Exception.Message, failure.Exception);
            if (_loop.IsCompleted) throw new ObjectDisposedException(null, "The store was disposed before the archive had its updates.");

            // Make the loop look at the archive now instead of after its pause: once for each missing cut, once for each failure, and if
            // the connection is lost.
            var isNewCut = missingCut is not null && Interlocked.Exchange(ref _cutAwaited, missingCut) != missingCut;
            var isNewOutage = _isDisconnected && !isOutageAnswered;
            if (isNewCut || isNewOutage || (failure is not null && failure != answered)) LookNow();
            (answered, isOutageAnswered) = (failure, isOutageAnswered || isNewOutage);
            return false;
        }
    }

    /// <summary>Ends the loop, and adds this peer's last batches and its cut to the archive.</summary>
    /// <exception cref="ArchiveException">
    /// The archive does not accept the batches or the cut now. This peer, or another one that has them, adds them later.
    /// </exception>
    public async ValueTask FinishAsync(CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(_store.Options.CloseTimeout * ShareOfCloseTimeout, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        await _stop.CancelAsync().ConfigureAwait(false);
        await _loop.ConfigureAwait(false);
        ArchiveException? failure;
        try
        {
            failure = await TryWriteRestAsync(either.Token).ConfigureAwait(false);
        }
        catch (Exception exception) when (either.IsCancellationRequested)
        {
            failure = new ArchiveException(
                ArchiveProblem.Unreachable, $"The archive was not done within {nameof(StoreOptions.CloseTimeout)}.", exception);
        }

        if (failure is null) return;
        if (!_store.Read(peer => HasBatches(peer, peer.Self, peer.LastDurable))) _reports.NoteUnconfirmed();
        if (_hasMadeCut && _store.Read(FindUnconfirmedCut) is { } cut)
        {
            _store.Tell(new ArchiveFailed(
                failure.Problem,
                $"The store was closed, but the archive may still hold the updates that cut {cut.Record.Number} covers. "
                + $"Open the store again, and wait for FlushAsync. {failure.Message}"));
        }

        throw failure;
    }

    /// <summary>
    /// Adds what the archive still lacks of this peer's batches and cut. Returns why that failed; <see langword="null"/> if it did not.
    /// </summary>
    private async ValueTask<ArchiveException?> TryWriteRestAsync(CancellationToken cancellationToken)
    {
        // Do not wait for a connection only to check again what the archive has confirmed. The next opening checks it.
        if (_isDisconnected) _connectionChangesAtLook = Volatile.Read(ref _connectionChanges);
        if (IsConfirmed()) return null;

        // Do not delay closing if the archive was unreachable or denied access at the last try. But try anyway if this peer has made a cut
        // that is not finished in the archive: the purpose of the cut may be to erase data.
        var mustErase = _hasMadeCut && _store.Read(FindUnconfirmedCut) is not null;

        // A leaf node says at once that its uplink is cut, and does not say when that is back. So another try costs little.
        var mustTry = mustErase || (IsSilent && _failure is { WasQuick: true });
        if (!mustTry && _failure?.Exception is { Problem: ArchiveProblem.Unreachable or ArchiveProblem.NotPermitted } known) return known;

        // Look at the archive, then write. Repeat that if the write finds that the archive has changed since the look (_mustLook).
        do
        {
            var failure = await TryAsync(LookAsync, cancellationToken).ConfigureAwait(false)
                ?? await TryWriteAsync(_store.Read(FindUnconfirmedCut) is not null, cancellationToken).ConfigureAwait(false);
            if (IsConfirmed()) return null;
            if (failure is not null) return failure;
        }
        while (_mustLook || !HasLookedSinceConnecting);

        return new ArchiveException(
            ArchiveProblem.Refused,
            "The archive has other updates under this peer's name. The store repairs that when it is opened again.");

        bool IsConfirmed() => _store.Read(peer => HasBatches(peer, peer.Self, peer.LastDurable) && FindUnconfirmedCut(peer) is null);
    }

    /// <summary>
    /// Whether the archive has this peer's batches up to a sequence, as batches or covered by its snapshot. Also <see langword="true"/> if
    /// this peer no longer writes under <paramref name="self"/>: its former feed is archived like the feeds of other peers, and callers do
    /// not wait for that.
    /// </summary>
    private bool HasBatches(ArchiveComparison peer, Source self, ulong last) =>
        peer.Self != self || peer.Reaches(HasLookedSinceConnecting ? EndWithSnapshot(peer, self) : default, self, last);

    private void NoteConnection(bool isConnected)
    {
        Interlocked.Increment(ref _connectionChanges);
        if (!isConnected) Interlocked.Increment(ref _losses);
        _isDisconnected = !isConnected;
    }
}

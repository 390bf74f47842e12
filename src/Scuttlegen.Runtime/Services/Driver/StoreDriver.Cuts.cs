namespace Scuttlegen;

/// <content>Cuts the log, exports the state, and reads the updates that a cut covers.</content>
internal sealed partial class StoreDriver<TState>
{
    /// <summary>Cuts the log. Completes when the cut is durable here, and the history begins with it.</summary>
    /// <returns>
    /// The cut; <see langword="null"/> if there was nothing new to cover. If another peer has made a cut meanwhile, and peers prefer that
    /// one (<see cref="CutChain.IsBetterThan"/>), the other peer's cut.
    /// </returns>
    public ValueTask<LogCut?> CutAsync(CutOptions options, CancellationToken cancellationToken) =>
        StoreTracing.RunAsync("cut", StoreName, async activity =>
        {
            var cut = await MakeCutAsync(options, cancellationToken).ConfigureAwait(false);
            activity?.SetTag("scuttlegen.update.covered", cut?.Updates);
            return cut;
        });

    /// <summary>Lets a paused authority go on. Completes when the confirmation with which it does so is durable.</summary>
    /// <exception cref="InvalidOperationException">This peer is not the authority, or resuming does not end its pause.</exception>
    public async ValueTask ResumeAsync(CancellationToken cancellationToken)
    {
        ThrowIfReentrant();
        var authority = _replica.Authority
            ?? throw new InvalidOperationException($"Only the authority can be resumed. Set {nameof(StoreOptions.IsAuthority)} there.");
        if (!Access.TryChange(authority.TryResume)) return;
        await Access.WhenAsync(new("the authority to resume"), authority.HasResumed, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Exports the current state, so that another store can begin with it.</summary>
    public async ValueTask<StateSnapshot> ExportStateAsync(bool giveUpUnreadable, CancellationToken cancellationToken)
    {
        var draft = Access.Read(replica =>
        {
            ThrowIfUnusable();
            return replica.CutMaker.Copy();
        });
        var exported = await Task.Run(() => draft.Export(giveUpUnreadable), cancellationToken).ConfigureAwait(false);
        foreach (var author in draft.PassedOver) _logger.UnreadablePassedOver(author);
        return exported;
    }

    /// <summary>Reads the updates that the snapshot covers, as far as the storage holds them.</summary>
    public async ValueTask<History<TState>> ReadCoveredAsync(CancellationToken cancellationToken)
    {
        ThrowIfReentrant();
        await Access.WhenAsync(new("a snapshot to be stored"), () => _replica.Cuts.IsDurable, cancellationToken).ConfigureAwait(false);
        var (covered, cut) = Access.Read(static replica => (replica.Cuts.Covered, replica.Cut));
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _jobs.Closing);
        try
        {
            var batches = await _storage.ReadAsync(static _ => true, either.Token).ConfigureAwait(false);
            return await Task.Run(() => CoveredHistory.Read(_replica.Table, StoreId, Options, _cipher, cut, covered, batches), either.Token)
                .ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            ThrowIfUnusable();
            throw;
        }
    }

    /// <summary>Calls a function with each stored batch. Nothing is stored meanwhile.</summary>
    public async Task VisitLogAsync(Action<StoredBatch> visit, CancellationToken cancellationToken) => await _storage.ReadAsync(
        batch =>
        {
            visit(batch);
            return false;
        },
        cancellationToken).ConfigureAwait(false);

    private async ValueTask<LogCut?> MakeCutAsync(CutOptions options, CancellationToken cancellationToken)
    {
        ThrowIfReentrant();
        options.Validate();
        var (written, areShown) = Access.Read(static replica => (replica.WrittenCount, replica.Authority?.WatchVerdicts()));
        CutAttempt? attempt = null;
        do
        {
            await Access.WhenAsync(new("a moment to compact its log"), () => Access.TryChange(TryBegin), cancellationToken)
                .ConfigureAwait(false);
            await Access.WhenAsync(new("a snapshot to be written"), () => attempt!.HasEnded, cancellationToken).ConfigureAwait(false);
            attempt!.ThrowIfFailed();
        }
        while (attempt.IsOvertaken);

        if (attempt.Chain is not { } made) return null;
        foreach (var author in attempt.PassedOver) _logger.UnreadablePassedOver(author);
        var cut = await Access.WhenAsync(new("a snapshot to be stored"), FindSettled, cancellationToken).ConfigureAwait(false);
        foreach (var service in _services) service.CutMade();
        return cut.ToEvent();

        bool TryBegin()
        {
            attempt = _replica.CutMaker.TryBegin(options, WallClock, written, areShown, cancellationToken);
            return attempt is not null;
        }

        CutChain? FindSettled(Replica<TState> replica) => made.IsBetterThan(replica.Cuts.Settled) ? null : replica.Cuts.Settled;
    }
}

namespace Scuttlegen;

/// <content>Dispatches actions, and checks beforehand whether they would take effect.</content>
internal sealed partial class StoreDriver<TState>
{
    /// <inheritdoc cref="Runtime.ReplayTable{TState}.JudgesAlone"/>
    public bool JudgesAlone(int kind) => Table.JudgesAlone(kind);

    /// <summary>Writes the action that <paramref name="prepare"/> returns for the current state.</summary>
    public WriteResult Write<TAction>(int kind, Func<TState, TAction> prepare, bool mustTakeEffect)
    {
        ThrowIfReentrant();
        WriteResult result;
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            if (IsFull) throw TooBusy();
            result = WriteLocked(kind, Prepare(prepare), WallClock, mustTakeEffect, isAwaited: false);
        }

        return EndWrite(result);
    }

    public WriteResult Write(int kind, object action, bool mustTakeEffect)
    {
        ArgumentNullException.ThrowIfNull(action);
        ThrowIfReentrant();
        WriteResult result;
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            if (IsFull) throw TooBusy();
            result = WriteLocked(kind, action, WallClock, mustTakeEffect, isAwaited: false);
        }

        return EndWrite(result);
    }

    /// <summary>Writes an action, and completes when its update is durable or refused.</summary>
    public ValueTask<WriteResult> WriteAsync<TAction>(
        int kind, Func<TState, TAction> prepare, bool mustTakeEffect, CancellationToken cancellationToken) => StoreTracing.IsOn
        ? WriteTracedAsync(kind, prepare, mustTakeEffect, cancellationToken)
        : WriteUntilDurableAsync(kind, prepare, mustTakeEffect, cancellationToken);

    // Apart from its caller, so that only a traced dispatch allocates the closure.
    private ValueTask<WriteResult> WriteTracedAsync<TAction>(
        int kind, Func<TState, TAction> prepare, bool mustTakeEffect, CancellationToken cancellationToken) =>
        TraceDispatchAsync(kind, () => WriteUntilDurableAsync(kind, prepare, mustTakeEffect, cancellationToken));

    private async ValueTask<WriteResult> WriteUntilDurableAsync<TAction>(
        int kind, Func<TState, TAction> prepare, bool mustTakeEffect, CancellationToken cancellationToken)
    {
        ThrowIfReentrant();
        var (durable, refusal) =
            await WriteWhenNotFullAsync(kind, prepare, wallClock: null, mustTakeEffect, cancellationToken).ConfigureAwait(false);
        return new WriteResult(await durable.WaitAsync(cancellationToken).ConfigureAwait(false), refusal);
    }

    /// <summary>
    /// Waits until fewer bytes than <see cref="StoreOptions.MaxPendingBytes"/> wait to be stored. Then dispatches the action that
    /// <paramref name="prepare"/> returns for the current state.
    /// </summary>
    /// <param name="kind">The index of the action's kind.</param>
    /// <param name="prepare">Returns the action.</param>
    /// <param name="wallClock">
    /// The time of the update, in milliseconds since the Unix epoch; <see langword="null"/> for the current time.
    /// </param>
    /// <param name="mustTakeEffect">Whether an action without effect is refused.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>The outer task completes when the action is dispatched. The inner task completes when the update is durable.</returns>
    private async ValueTask<(Task<Stamp> Durable, UnappliedCause? Refusal)> WriteWhenNotFullAsync<TAction>(
        int kind, Func<TState, TAction> prepare, long? wallClock, bool mustTakeEffect, CancellationToken cancellationToken)
    {
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            Task<Stamp>? durable = null;
            using (_gate.Enter())
            {
                ThrowIfUnusable();
                if (!IsFull)
                {
                    var (stamp, refusal) = WriteLocked(kind, Prepare(prepare), wallClock ?? WallClock, mustTakeEffect, isAwaited: true);
                    if (refusal is not null) return (Task.FromResult(stamp), refusal);
                    durable = _durableWaiters.WaitFor(_replica.WrittenCount, stamp);
                }
            }

            if (durable is not null)
            {
                EndDispatch();
                return (durable, null);
            }

            var awaited = new Awaited("room for another update") { IsOneOfMany = true };
            await Access.WhenAsync(awaited, () => !IsFull, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Checks whether an action would take effect if it were dispatched now. Does not dispatch the action.
    /// </summary>
    /// <returns>Why the action would change nothing; <see langword="null"/> if it would take effect.</returns>
    public UnappliedCause? FindObstacle(int kind, object action)
    {
        ArgumentNullException.ThrowIfNull(action);
        ThrowIfReentrant();
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            return _replica.FindObstacle(kind, action, WallClock);
        }
    }

    public RefusalLog RefusalLog => LazyInitializer.EnsureInitialized(ref field, () => new(_logger, Options.TimeProvider));

    /// <summary>Whether so many bytes wait to be stored that no action may be dispatched.</summary>
    private bool IsFull => _replica.PendingBytes >= Options.MaxPendingBytes;

    private object Prepare<TAction>(Func<TState, TAction> prepare) =>
        prepare(State) ?? throw new InvalidOperationException("The function given to Dispatch returned null instead of an action.");

    private bool ReportsRefusals => _notifier.HasEventSubscribers || Options.LogsRefusals;

    /// <summary>Writes an action. Needs the lock.</summary>
    private WriteResult WriteLocked(int kind, object action, long wallClock, bool mustTakeEffect, bool isAwaited)
    {
        try
        {
            _replica.WatchesRefusals = ReportsRefusals;
            var before = _replica.WrittenCount;
            var result = _replica.Write(kind, action, wallClock, mustTakeEffect);
            if (!isAwaited) LastUpdates.NoteUnawaited(before);
            if (result.Refusal is null) Publish();

            // A refusal may show that this peer lacks a role, which the next turn puts into the status.
            Access.NoteDispatch();
            return result;
        }
        catch (Exception exception) when (exception is not (HistoryHaltedException or OverflowException))
        {
            // If the replica throws one of the two excluded types, it has changed nothing. After any other exception it may be
            // inconsistent, so the store stops.
            Fault(exception);
            throw _fault!;
        }
    }

    private WriteResult EndWrite(WriteResult result)
    {
        if (result.Refusal is null) EndDispatch();
        return result;
    }

    /// <summary>The steps of a dispatch that follow the release of the lock.</summary>
    private void EndDispatch()
    {
        _notifier.TellOfDispatch();
        if (!OperatingSystem.IsBrowser()) ProcessEnd.NoteDispatch();
    }

    private StoreBusyException TooBusy() => new(
        $"{_replica.PendingBytes} bytes of updates wait to be stored. The limit is {Options.MaxPendingBytes} "
        + $"({nameof(StoreOptions.MaxPendingBytes)}). Try again later, or use DispatchAsync, which waits until it can dispatch.");
}

namespace Scuttlegen;

/// <content>Dispatches actions, and checks beforehand whether they would take effect.</content>
internal sealed partial class StoreDriver<TState>
{
    /// <summary>Dispatches the action that <paramref name="prepare"/> returns for the current state.</summary>
    public Stamp Dispatch<TAction>(int kind, Func<TState, TAction> prepare)
    {
        ThrowIfReentrant();
        Stamp stamp;
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            if (IsFull) throw TooBusy();
            stamp = DispatchLocked(kind, Prepare(prepare), WallClock);
        }

        EndDispatch();
        return stamp;
    }

    public Stamp Dispatch(int kind, object action)
    {
        ArgumentNullException.ThrowIfNull(action);
        ThrowIfReentrant();
        Stamp stamp;
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            if (IsFull) throw TooBusy();
            stamp = DispatchLocked(kind, action, WallClock);
        }

        EndDispatch();
        return stamp;
    }

    /// <summary>Dispatches an action, and completes when its update is durable.</summary>
    public ValueTask<Stamp> DispatchAsync<TAction>(int kind, Func<TState, TAction> prepare, CancellationToken cancellationToken) =>
        StoreTracing.IsOn
            ? DispatchTracedAsync(kind, prepare, cancellationToken)
            : DispatchUntilDurableAsync(kind, prepare, cancellationToken);

    // Apart from its caller, so that only a traced dispatch allocates the closure.
    private ValueTask<Stamp> DispatchTracedAsync<TAction>(int kind, Func<TState, TAction> prepare, CancellationToken cancellationToken) =>
        TraceDispatchAsync(kind, () => DispatchUntilDurableAsync(kind, prepare, cancellationToken));

    private async ValueTask<Stamp> DispatchUntilDurableAsync<TAction>(
        int kind, Func<TState, TAction> prepare, CancellationToken cancellationToken)
    {
        ThrowIfReentrant();
        var durable = await DispatchWhenNotFullAsync(kind, prepare, wallClock: null, cancellationToken).ConfigureAwait(false);
        return await durable.WaitAsync(cancellationToken).ConfigureAwait(false);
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
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>The outer task completes when the action is dispatched. The inner task completes when the update is durable.</returns>
    private async ValueTask<Task<Stamp>> DispatchWhenNotFullAsync<TAction>(
        int kind, Func<TState, TAction> prepare, long? wallClock, CancellationToken cancellationToken)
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
                    var stamp = DispatchLocked(kind, Prepare(prepare), wallClock ?? WallClock);
                    durable = _durableWaiters.WaitFor(_replica.WrittenCount, stamp);
                }
            }

            if (durable is not null)
            {
                EndDispatch();
                return durable;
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

    /// <summary>Dispatches an action. Needs the lock.</summary>
    private Stamp DispatchLocked(int kind, object action, long wallClock)
    {
        try
        {
            _replica.WatchesRefusals = ReportsRefusals;
            var stamp = _replica.Dispatch(kind, action, wallClock, out var warning);
            if (warning is not null) _logger.DefaultArrayStored(warning);
            Publish();
            Access.NoteDispatch();
            return stamp;
        }
        catch (Exception exception) when (exception is not (ActionRefusedException or HistoryHaltedException or OverflowException))
        {
            // If the replica throws one of the three excluded types, it has changed nothing. After any other exception it may be
            // inconsistent, so the store stops.
            Fault(exception);
            throw _fault!;
        }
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

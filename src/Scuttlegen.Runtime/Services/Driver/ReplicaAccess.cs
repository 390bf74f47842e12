using Scuttlegen.Gossip;

namespace Scuttlegen;

/// <summary>
/// The one way to use, wake and await a replica. It owns the store's lock, the wake-up of its loop, and its waits. A change wakes the loop
/// and checks the waits by itself, so no caller can forget either.
/// </summary>
/// <param name="throwIfUnusable">Throws after a fault, and once closing has begun.</param>
/// <param name="time">The store's clock.</param>
internal abstract class ReplicaAccess(Action throwIfUnusable, TimeProvider time) : IReplicaLock
{
    private readonly Wakeup _wakeup = new();

    // The following fields need the lock.
    private readonly List<(Func<bool> Condition, TaskCompletionSource Ended)> _checked = [];
    private TaskCompletionSource? _sharedSignal;
    private bool _isClosed;

    /// <summary>The store's lock. Enter it directly only to read, or for data that neither a turn nor a wait depends on.</summary>
    public Gate Gate { get; } = new();

    public WaitList Waits { get; } = new(time);

    public bool IsHeldByCurrentThread => Gate.IsHeldByCurrentThread;

    /// <summary>Makes a change under the lock, wakes the loop, and checks the waits.</summary>
    public void Change(Action change) => TryChange(() =>
    {
        change();
        return true;
    });

    /// <summary>Does the same as <see cref="Change"/>, unless the function returns that there is no new work.</summary>
    public bool TryChange(Func<bool> change)
    {
        var isNested = IsHeldByCurrentThread;
        using var held = Gate.Enter();
        if (!change()) return false;
        _wakeup.SetWhileLocked();

        // The outer caller may be halfway through a change of its own. The next turn checks the waits then.
        if (!isNested) CheckWaits();
        return true;
    }

    /// <summary>Makes a change that only waits depend on, and checks them. A store that rests takes no turn for it.</summary>
    public void Announce(Action? change = null)
    {
        var isNested = IsHeldByCurrentThread;
        using var held = Gate.Enter();
        change?.Invoke();
        if (isNested) _wakeup.SetWhileLocked();
        else CheckWaits();
    }

    /// <summary>Wakes the loop for input whose sender must not wait for the lock: frames, results of jobs, and timers.</summary>
    public void NoteInput() => _wakeup.Set();

    /// <summary>The short form of <see cref="Change"/> for dispatches. Their turn checks the waits. Needs the lock.</summary>
    public void NoteDispatch() => _wakeup.SetWhileLocked();

    /// <summary>Creates a stopped timer that begins a turn whenever it fires.</summary>
    public ITimer CreateTurnTimer() =>
        time.CreateTimer(static wakeup => ((Wakeup)wakeup!).Set(), _wakeup, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

    /// <summary>Completes when a turn is wanted. Only the loop calls this.</summary>
    public ValueTask WhenWokenAsync() => _wakeup.WaitAsync();

    /// <summary>
    /// Waits for a condition, and causes no turn. The condition runs under the lock: now, and after each change and turn. It is not called
    /// again once it has held or thrown, so it may take its result. If it creates work, it does so with <see cref="Change"/>.
    /// </summary>
    /// <exception cref="StoreFaultedException">The store has stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store is closing.</exception>
    public async Task WhenAsync(Awaited awaited, Func<bool> condition, CancellationToken cancellationToken)
    {
        var holds = () => Holds(awaited, condition);
        if (awaited.IsOneOfMany)
        {
            await FollowSharedSignalAsync(awaited.What, holds, cancellationToken).ConfigureAwait(false);
            return;
        }

        if (AddUnless(holds) is not { } ended) return;
        using var listed = Waits.Add(awaited.What, holds);

        // Cancelling takes no lock, because a reducer may keep that for ever.
        using var cancelling = cancellationToken.UnsafeRegister(Cancel, ended);
        await ended.Task.ConfigureAwait(false);

        static void Cancel(object? ended, CancellationToken token) => ((TaskCompletionSource)ended!).TrySetCanceled(token);
    }

    /// <summary>Ends the waits whose conditions hold. Needs the lock, and a replica that is not in the middle of a change.</summary>
    public void CheckWaits()
    {
        ReleaseSharedSignal();
        for (var i = 0; i < _checked.Count; i++) Check(_checked[i].Condition, _checked[i].Ended);
        RemoveEnded();
    }

    /// <summary>Lets the waits that are <see cref="Awaited.IsOneOfMany"/> check their conditions soon. Needs the lock.</summary>
    public void ReleaseSharedSignal()
    {
        _sharedSignal?.SetResult();
        _sharedSignal = null;
    }

    /// <summary>Fails all remaining waits, and all later ones.</summary>
    public void Close() => Announce(() => _isClosed = true);

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static void Check(Func<bool> condition, TaskCompletionSource ended)
    {
        try
        {
            if (!ended.Task.IsCompleted && condition()) ended.TrySetResult();
        }
        catch (Exception failure)
        {
            ended.TrySetException(failure);
        }
    }

    private bool Holds(Awaited awaited, Func<bool> condition)
    {
        if (!awaited.LastsUntilClosed) throwIfUnusable();
        if (condition()) return true;
        if (_isClosed) throwIfUnusable();
        return false;
    }

    private TaskCompletionSource? AddUnless(Func<bool> holds)
    {
        using var held = Gate.Enter();
        if (holds()) return null;

        // Cancelled waits would pile up in a store that rests.
        if (_checked.Count == _checked.Capacity) RemoveEnded();
        var ended = NewSignal();
        _checked.Add((holds, ended));
        return ended;
    }

    private void RemoveEnded() => _checked.RemoveAll(static wait => wait.Ended.Task.IsCompleted);

    private async Task FollowSharedSignalAsync(string what, Func<bool> holds, CancellationToken cancellationToken)
    {
        var signal = GetSignalUnless(holds);
        if (signal is null) return;
        using var listed = Waits.Add(what, holds);
        for (; signal is not null; signal = GetSignalUnless(holds)) await signal.WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    private Task? GetSignalUnless(Func<bool> holds)
    {
        using var held = Gate.Enter();
        if (holds()) return null;
        _sharedSignal ??= NewSignal();
        return _sharedSignal.Task;
    }
}

/// <inheritdoc/>
internal sealed class ReplicaAccess<TState>(Replica<TState> replica, Action throwIfUnusable, TimeProvider time)
    : ReplicaAccess(throwIfUnusable, time)
{
    /// <summary>Calls a function under the lock. It must leave no work for a turn, and end no wait.</summary>
    public T Read<T>(Func<Replica<TState>, T> read)
    {
        using (Gate.Enter()) return read(replica);
    }

    /// <inheritdoc cref="ReplicaAccess.Change"/>
    public void Change(Action<Replica<TState>> change) => Change(() => change(replica));

    /// <inheritdoc cref="ReplicaAccess.Change"/>
    public T Change<T>(Func<Replica<TState>, T> change)
    {
        T result = default!;
        Change(() => result = change(replica));
        return result;
    }

    /// <inheritdoc cref="ReplicaAccess.WhenAsync"/>
    /// <returns>The first result of the function that is not <see langword="null"/>.</returns>
    public async Task<T> WhenAsync<T>(Awaited awaited, Func<Replica<TState>, T?> find, CancellationToken cancellationToken)
        where T : class
    {
        T? found = null;
        await WhenAsync(awaited, IsFound, cancellationToken).ConfigureAwait(false);
        return found!;

        bool IsFound()
        {
            found = find(replica);
            return found is not null;
        }
    }
}

using System.Collections.Immutable;

namespace Scuttlegen;

/// <summary>
/// The callers that wait for an update of this peer: until it is durable (<c>StoreDriver._durableWaiters</c>), or until the sender has sent
/// or dropped its frame (<c>StoreDriver._flushWaiters</c>). An update is identified by its number: the first update that this peer
/// dispatches after opening the store has number 1. Guarded by the driver's lock.
/// </summary>
internal sealed class UpdateWaiters
{
    // In ascending order of update numbers, because updates are numbered under the same lock.
    private readonly Queue<Waiter> _waiting = new();

    /// <summary>Waits for an update, until <see cref="Release"/> or <see cref="Fail"/> is called.</summary>
    /// <param name="number">The number of the update.</param>
    /// <param name="stamp">The stamp of the update. Callers that ignore the result may leave it out.</param>
    /// <returns>
    /// The stamp of the update. It differs from <paramref name="stamp"/> if this peer has changed its source meanwhile.
    /// </returns>
    public Task<Stamp> WaitFor(ulong number, Stamp stamp = default)
    {
        var waiter = new Waiter(number) { Stamp = stamp };
        _waiting.Enqueue(waiter);
        return waiter.Task;
    }

    /// <summary>Replaces the stamps of updates that this peer has moved to its new source.</summary>
    public void Restamp(ImmutableArray<RestampedUpdate> moved)
    {
        var stamps = moved.ToDictionary(static update => update.Old, static update => update.New);
        foreach (var waiter in _waiting) waiter.Stamp = stamps.GetValueOrDefault(waiter.Stamp, waiter.Stamp);
    }

    /// <summary>Completes the tasks that wait for updates up to number <paramref name="last"/>.</summary>
    public void Release(ulong last)
    {
        while (_waiting.TryPeek(out var next) && next.Number <= last)
        {
            _waiting.Dequeue();
            next.SetResult(next.Stamp);
        }
    }

    /// <summary>Fails all tasks that still wait.</summary>
    public void Fail(Exception exception)
    {
        while (_waiting.TryDequeue(out var next)) next.SetException(exception);
    }

    private sealed class Waiter(ulong number) : TaskCompletionSource<Stamp>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public ulong Number { get; } = number;

        public Stamp Stamp { get; set; }
    }
}

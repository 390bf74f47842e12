namespace Scuttlegen.Rooms;

/// <summary>Keeps a room of a <see cref="RoomSet{TStore}"/> open. Dispose the lease, not the store.</summary>
/// <typeparam name="TStore">The store of a room.</typeparam>
public sealed class RoomLease<TStore> : IAsyncDisposable
{
    private Func<Task>? _release;

    internal RoomLease(TStore store, Task ended, Func<Task> release) => (Store, Ended, _release) = (store, ended, release);

    /// <summary>The room's store. All leases of a room share it.</summary>
    public TStore Store { get; }

    /// <summary>
    /// Completes when the store closes. That happens in spite of this lease if the room is deleted or forgotten, or if the user signs out.
    /// Stop showing the room then.
    /// </summary>
    public Task Ended { get; }

    /// <summary>Ends the lease. The last one closes the store, and the set sends its pending updates in the background.</summary>
    public ValueTask DisposeAsync() => new(Interlocked.Exchange(ref _release, null)?.Invoke() ?? Task.CompletedTask);
}

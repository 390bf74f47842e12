namespace Scuttlegen.Rooms;

/// <content>Refreshes mirrors.</content>
public sealed partial class RoomHost<TState>
{
    /// <summary><see langword="null"/> if the host has no mirrors.</summary>
    internal MirrorWatcher<TState>? Mirrors => Parts.Mirrors is { } mirrors ? new(Parts, mirrors, Router) : null;

    /// <summary>
    /// Makes the mirrored tables equal to their queries, and waits until that is confirmed. Call it after another program has changed the
    /// database, or to wait for a change. Do not call it in a decision or an open transaction. It opens only rooms whose rows differ.
    /// </summary>
    /// <param name="room">The room's name; <see langword="null"/> for all rooms.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="InvalidOperationException">The host has no mirror.</exception>
    /// <exception cref="KeyNotFoundException">There is no such room.</exception>
    /// <exception cref="IOException">A query has failed, or a room is paused or cannot be opened. The others are refreshed.</exception>
    public async Task RefreshAsync(string? room = null, CancellationToken cancellationToken = default)
    {
        if (Mirrors is not { } mirrors)
            throw new InvalidOperationException($"The rooms of '{typeof(TState).Name}' have no mirror. Call Mirror after AddRooms.");
        if (room is not null && !await ExistsAsync(room, cancellationToken).ConfigureAwait(false)) throw RoomList.NotFound(room);
        await Task.Run(() => mirrors.RefreshAsync(room, cancellationToken), cancellationToken).ConfigureAwait(false);
    }
}

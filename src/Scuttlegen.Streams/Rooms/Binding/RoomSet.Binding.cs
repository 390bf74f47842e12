namespace Scuttlegen.Rooms;

/// <content>Shows rooms in a user interface.</content>
public sealed partial class RoomSet<TStore>
{
    /// <summary>Creates an object for data binding that keeps one room open. Choose it with <see cref="BoundRoom{T}.Name"/>.</summary>
    /// <typeparam name="T">The view model of an open room.</typeparam>
    /// <param name="create">Creates the view model each time a room has opened, on the thread of the user interface.</param>
    public BoundRoom<T> Bind<T>(Func<TStore, T> create)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(create);
        return new BoundRoom<T>(
            async (room, progress, delays, cancellationToken) =>
            {
                var lease = await OpenAsync(room, progress, delays, cancellationToken).ConfigureAwait(false);
                return new(() => create(lease.Store), lease.Ended, () => lease.DisposeAsync().AsTask());
            },
            (room, cancellationToken) => _rooms[room].WhenHeldAsync(cancellationToken),
            _indexOptions.TimeProvider);
    }
}

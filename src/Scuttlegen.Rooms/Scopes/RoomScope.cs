namespace Scuttlegen.Rooms;

/// <summary>A new scope of services for one piece of a room's work. <see cref="RoomsBuilder{TState}.PrepareScope"/> gets it.</summary>
public sealed class RoomScope
{
    internal RoomScope(string room, string? userId, IServiceProvider services) => (Room, UserId, Services) = (room, userId, services);

    /// <summary>The room's name. Before <c>Authorize</c>, a device has chosen it, and the room need not exist.</summary>
    public string Room { get; }

    /// <summary>
    /// The application's id of the action's author, before a decision or an effect. It is <see langword="null"/> for all other work, and
    /// for actions of the host itself or of a deleted user.
    /// </summary>
    public string? UserId { get; }

    /// <summary>The services of the scope. None has been resolved yet.</summary>
    public IServiceProvider Services { get; }
}

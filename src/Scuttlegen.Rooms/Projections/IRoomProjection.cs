using System.ComponentModel;

namespace Scuttlegen.Rooms;

/// <summary>
/// Mirrors the state of one open room somewhere else. The package <c>Scuttlegen.EntityFrameworkCore</c> implements it. The host makes one
/// call at a time, and may skip states.
/// </summary>
/// <typeparam name="TState">The state of a room.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRoomProjection<in TState>
{
    /// <summary>Makes the mirror equal to a state. After an exception, the host reports it and calls again.</summary>
    /// <param name="state">The confirmed state, or the last durable one if the room has no authority.</param>
    /// <param name="updates">How many updates are behind that state. Refuse fewer than were mirrored before: some were lost.</param>
    /// <param name="isResumed">Whether the operator has accepted that the room has lost updates.</param>
    /// <param name="services">A scope of the application's services, for this call alone.</param>
    /// <param name="cancellationToken">Cancelled when the room has to close.</param>
    Task WriteAsync(TState state, long updates, bool isResumed, IServiceProvider services, CancellationToken cancellationToken);

    /// <summary>Removes a deleted room from the mirror. After an exception, the host calls again. The default does nothing.</summary>
    /// <param name="services">A scope of the application's services, for this call alone.</param>
    /// <param name="cancellationToken">Cancelled when the host gives this attempt up.</param>
    Task DeleteAsync(IServiceProvider services, CancellationToken cancellationToken) => Task.CompletedTask;
}

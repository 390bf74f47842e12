namespace Scuttlegen.Rooms;

/// <summary>
/// Mirrors the state of one open room somewhere else. The package <c>Scuttlegen.EntityFrameworkCore</c> implements it. The host makes one
/// call at a time, and may skip states.
/// </summary>
/// <typeparam name="TState">The state of a room.</typeparam>
internal interface IRoomProjection<in TState>
{
    /// <summary>Makes the mirror equal to a state. After an exception, the host reports it and calls again.</summary>
    /// <param name="state">The confirmed state, or the last durable one if the room has no authority.</param>
    /// <param name="point">Where it comes from. Refuse a state that lacks updates which were mirrored before.</param>
    /// <param name="services">A scope of the application's services, for this call alone.</param>
    /// <param name="cancellationToken">Cancelled when the room has to close.</param>
    Task WriteAsync(TState state, ProjectionPoint point, IServiceProvider services, CancellationToken cancellationToken);

    /// <summary>Removes a deleted room from the mirror. After an exception, the host calls again. The default does nothing.</summary>
    /// <param name="services">A scope of the application's services, for this call alone.</param>
    /// <param name="cancellationToken">Cancelled when the host gives this attempt up.</param>
    Task DeleteAsync(IServiceProvider services, CancellationToken cancellationToken) => Task.CompletedTask;
}

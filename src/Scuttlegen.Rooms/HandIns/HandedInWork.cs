using System.Collections.Immutable;

namespace Scuttlegen.Rooms;

/// <summary>The unsent updates of a device whose user has lost a room. The room never applies them.</summary>
public sealed class HandedInWork
{
    internal HandedInWork()
    {
    }

    /// <summary>The room's name.</summary>
    public string Room { get; internal init; } = "";

    /// <summary>The id of the signed-in user: see <see cref="RoomsBuilder{TState}.IdentifyUsers"/>.</summary>
    public string UserId { get; internal init; } = "";

    /// <summary>
    /// The updates that the room has not accepted, in order. Each stamp names the device's key, and identifies an update that comes again.
    /// No guard or verifier has seen them, so treat them as the input of a form.
    /// </summary>
    public ImmutableArray<Update> Updates { get; internal init; } = [];

    /// <summary>A scope of the application's services, prepared for this room and user.</summary>
    public IServiceProvider Services { get; internal init; } = null!;

    /// <summary>Cancelled after 30 seconds, or when the connection ends.</summary>
    public CancellationToken CancellationToken { get; internal init; }
}

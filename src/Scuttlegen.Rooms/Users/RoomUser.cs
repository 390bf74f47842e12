using System.Collections.Immutable;

namespace Scuttlegen.Rooms;

/// <summary>A user who has connected to a host.</summary>
public sealed class RoomUser
{
    internal RoomUser()
    {
    }

    /// <summary>The application's id of the user: see <see cref="RoomsBuilder{TState}.IdentifyUsers"/>.</summary>
    public string Id { get; internal init; } = "";

    /// <summary>The id of the user's person in the <see cref="AccessControl"/> of each room.</summary>
    public PeerId Person { get; internal init; }

    /// <summary>The keys of the devices that are not removed, the last connected one first.</summary>
    public ImmutableArray<PeerId> Devices { get; internal init; } = [];

    /// <summary>The rooms that the user has ever entered, in ordinal order.</summary>
    public ImmutableArray<string> Rooms { get; internal init; } = [];
}

using System.Collections.Immutable;

namespace Scuttlegen.Rooms;

/// <summary>Says whether a device has returned its rooms since the host was last restored from a backup.</summary>
public sealed class DeviceReturn
{
    internal DeviceReturn()
    {
    }

    /// <summary>The device's key.</summary>
    public PeerId Key { get; internal init; }

    /// <summary>The id of its user: see <see cref="RoomsBuilder{TState}.IdentifyUsers"/>.</summary>
    public string User { get; internal init; } = "";

    /// <summary>When it last connected, as far as the restored host knows.</summary>
    public DateTimeOffset LastConnected { get; internal init; }

    /// <summary>Whether the host has stored all updates that the device held, apart from <see cref="RefusedRooms"/>.</summary>
    public bool HasReturned { get => field && Lost.IsEmpty; internal init; }

    /// <summary>Up to 1,024 rooms that the device holds, but that the backup lacks or its user may not enter.</summary>
    public ImmutableArray<string> RefusedRooms { get; internal init; } = [];

    /// <summary>
    /// The rooms that the device has deleted, as at a sign-out, and of which it had more updates than the host has. Only another device can
    /// still bring those. If the backup does not know the user in such a room, this lists the room's nonce in hexadecimal digits.
    /// </summary>
    public ImmutableArray<string> LostRooms => [.. Lost.Select(static room => room.Room)];

    internal ImmutableList<DroppedRoom> Lost { get; set; } = [];
}

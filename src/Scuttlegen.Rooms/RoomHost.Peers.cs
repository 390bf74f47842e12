using System.Collections.Immutable;

namespace Scuttlegen.Rooms;

public sealed partial class RoomHost<TState>
{
    /// <summary>The peers that are connected to a room. A closed or unknown room has none, and this call does not open it.</summary>
    /// <remarks>With several instances, only the one that has the room knows its peers.</remarks>
    /// <param name="room">The room's name.</param>
    public ImmutableArray<PeerInfo> PeersIn(string room) => Rooms.List().Find(open => open.Name == room)?.Store.Peers ?? [];
}

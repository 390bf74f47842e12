namespace Scuttlegen.Rooms;

/// <summary>The rooms that a device wants to have open or to watch, whether or not it may. Any thread may call this class.</summary>
internal sealed class StandingRequests
{
    private readonly HashSet<(RoomMessageType Type, string Room)> _requests = [];

    /// <returns>Whether the device keeps within its limits.</returns>
    public bool Note(RoomMessage message)
    {
        lock (_requests)
        {
            _ = message.Type switch
            {
                RoomMessageType.Open or RoomMessageType.Watch => _requests.Add((message.Type, message.Room)),
                RoomMessageType.Close => _requests.Remove((RoomMessageType.Open, message.Room)),
                RoomMessageType.Unwatch => _requests.Remove((RoomMessageType.Watch, message.Room)),
                _ => false,
            };
            return _requests.Count <= 4 * (RoomMessage.MaxOpen + RoomMessage.MaxWatched);
        }
    }

    public bool Contains(RoomMessage request)
    {
        lock (_requests) return _requests.Contains((request.Type, request.Room));
    }
}

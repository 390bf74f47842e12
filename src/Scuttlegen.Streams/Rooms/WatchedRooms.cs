namespace Scuttlegen.Rooms;

/// <summary>The rooms that a device follows, and their versions on the present connection.</summary>
/// <param name="gate">The lock of the connection.</param>
/// <param name="send">Sends a message if the host is connected.</param>
internal sealed class WatchedRooms(Lock gate, Action<RoomMessage> send)
{
    private readonly Dictionary<string, byte[]> _versions = [];
    private readonly HashSet<string> _asked = [];
    private HashSet<string> _named = [];
    private bool _followsList;

    public byte[]? VersionOf(string room)
    {
        lock (gate) return _versions.GetValueOrDefault(room);
    }

    /// <summary>Replaces the followed rooms.</summary>
    public void Follow(HashSet<string> named, bool followsList)
    {
        lock (gate)
        {
            foreach (var room in _named.Except(named).ToList()) Drop(room);
            if (!followsList) _versions.Keys.Except(named).ToList().ForEach(Drop);
            if (followsList != _followsList) AskForList(followsList);
            _named = named;
            _followsList = followsList;
            AskForNamed();
        }
    }

    /// <summary>Stops following a room. One of the host's list comes back with its next version.</summary>
    public void Drop(string room)
    {
        lock (gate)
        {
            _named.Remove(room);
            _versions.Remove(room);
            if (_asked.Remove(room)) send(new RoomMessage(RoomMessageType.Unwatch, room));
        }
    }

    // The following members need the lock.

    public void NoteConnected()
    {
        _versions.Clear();
        _asked.Clear();
        if (_followsList) AskForList(true);
        AskForNamed();
    }

    public void NoteVersion(string room, ReadOnlySpan<byte> version)
    {
        if (version.IsEmpty) _versions.Remove(room);
        else if (_followsList || _named.Contains(room)) _versions[room] = version.ToArray();
    }

    private void AskForList(bool follows) => send(new RoomMessage(RoomMessageType.WatchListed, Content: new[] { Convert.ToByte(follows) }));

    private void AskForNamed()
    {
        foreach (var room in _named)
        {
            if (_asked.Count < RoomMessage.MaxWatched && _asked.Add(room)) send(new RoomMessage(RoomMessageType.Watch, room));
        }
    }
}

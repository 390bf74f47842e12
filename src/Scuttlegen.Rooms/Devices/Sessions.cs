using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace Scuttlegen.Rooms;

/// <summary>The connections of a host, by user and by the rooms that they watch. All members may be called from any thread.</summary>
internal sealed class Sessions<TState>
{
    /// <summary>How many connections one user may have. Each tab of a browser is one.</summary>
    public const int MaxOfUser = 64;

    private readonly Lock _gate = new();
    private readonly Dictionary<PeerId, ImmutableList<Session<TState>>> _ofPerson = [];
    private readonly ConcurrentDictionary<string, ImmutableHashSet<Session<TState>>> _watching = [];

    public int Count => List().Count;

    /// <summary>Returns each connection once, although it is listed under all persons of its user.</summary>
    public HashSet<Session<TState>> List()
    {
        lock (_gate) return [.. _ofPerson.Values.SelectMany(static sessions => sessions)];
    }

    public ImmutableList<Session<TState>> Of(PeerId person)
    {
        lock (_gate) return _ofPerson.GetValueOrDefault(person, []);
    }

    /// <returns>Whether the user may have another connection.</returns>
    public bool TryAdd(PeerId person, Session<TState> session)
    {
        lock (_gate)
        {
            if (Of(person).Count == MaxOfUser) return false;
            _ofPerson[person] = Of(person).Add(session);
            return true;
        }
    }

    public void Remove(PeerId person, Session<TState> session)
    {
        lock (_gate)
        {
            if ((_ofPerson[person] = Of(person).Remove(session)).IsEmpty) _ofPerson.Remove(person);
        }
    }

    /// <summary>Begins or ends to tell a connection of a room's changes.</summary>
    public void Watch(string room, Session<TState> session, bool watches)
    {
        lock (_gate)
        {
            var before = _watching.GetValueOrDefault(room, []);
            if ((_watching[room] = watches ? before.Add(session) : before.Remove(session)).IsEmpty) _watching.TryRemove(room, out _);
        }
    }

    public void NoteChanged(string room)
    {
        foreach (var session in _watching.GetValueOrDefault(room, [])) session.Watches.NoteChanged(room);
    }

    /// <summary>Lets all devices connect again.</summary>
    public void EndAll()
    {
        lock (_gate)
        {
            foreach (var session in _ofPerson.Values.SelectMany(static sessions => sessions)) session.End();
        }
    }
}

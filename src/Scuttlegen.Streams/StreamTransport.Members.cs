using System.Collections.Immutable;
using Scuttlegen.Sync;

namespace Scuttlegen.Streams;

/// <content>Which peers take part in which stores, here and at the other ends, and so who reaches whom.</content>
public sealed partial class StreamTransport
{
    internal ImmutableArray<StreamLink> LinksOf(StoreId store) => _links.GetValueOrDefault(store, []);

    internal ImmutableArray<(StoreId Store, Source Peer)> PeersOf(StreamConnection connection)
    {
        lock (_gate) return [.. connection.Members.SelectMany(member => member.Value.Select(peer => (member.Key, peer)))];
    }

    /// <returns>Whether there was room.</returns>
    internal bool TryAddMember(StreamConnection connection, StoreId store, Source peer)
    {
        lock (_gate)
        {
            // A connection that has ended meanwhile reaches nobody.
            if (!_connections.Contains(connection)) return true;
            connection.Members.TryGetValue(store, out var peers);
            if (peers?.Contains(peer) == true) return true;
            if (connection.Members.Values.Sum(static peers => peers.Count) >= _options.MaxStoresPerConnection) return false;
            if (peers is null && connection.AnnouncesOnRequest) Announce(connection, LinksOf(store));
            if (peers is null) connection.Members.Add(store, peers = []);
            peers.Add(peer);
            Reroute(store, null);
            return true;
        }
    }

    /// <summary>The other side has announced all that it will. If that is nothing, it may wait for a request, too.</summary>
    internal void AnnounceIfUnasked(StreamConnection connection)
    {
        lock (_gate)
        {
            if (!connection.AnnouncesOnRequest || connection.Members.Count > 0) return;
            connection.AnnouncesOnRequest = false;
            Announce(connection, _links.Values.SelectMany(static links => links));
        }
    }

    internal void RemoveMember(StreamConnection connection, StoreId store, Source peer)
    {
        lock (_gate)
        {
            if (!connection.Members.TryGetValue(store, out var peers) || !peers.Remove(peer)) return;
            if (peers.Count == 0) connection.Members.Remove(store);
            Reroute(store, $"The one at {connection.Remote} left.");
            CloseIfSynchronised(connection);
        }
    }

    internal void Remove(StreamConnection connection, StreamEnd end)
    {
        lock (_gate)
        {
            _connections.Remove(connection);
            _newcomers.Remove(connection);
            _running.Remove(connection);
            StoreId[] stores = [.. connection.Members.Keys];
            connection.Members.Clear();
            foreach (var store in stores) Reroute(store, end.Message);
            OnMembersChanged();
        }
    }

    internal void Leave(StreamLink link)
    {
        lock (_gate)
        {
            var left = LinksOf(link.Store).Remove(link);
            _links = left.IsEmpty ? _links.Remove(link.Store) : _links.SetItem(link.Store, left);
            foreach (var connection in ConnectionsTo(link)) connection.SendControl(Packet.About(Packet.Leave, link.Store, link.Self));
            link.Reroute(Route.Nowhere, null);
            Reroute(link.Store, "The other peer of this process left.");
        }
    }

    /// <summary>
    /// If the other side takes part in other stores only, tells those stores here that have no neighbour, once for each connection.
    /// </summary>
    internal void TellIfStranger(StreamConnection connection)
    {
        lock (_gate)
        {
            if (connection.IsToldAsStranger || connection.Members.Count == 0 || _links.IsEmpty) return;
            if (connection.Members.Keys.Any(_links.ContainsKey)) return;
            connection.IsToldAsStranger = true;
            var reason = $"{connection.Remote} has connected, but takes part in other stores only: compare {nameof(StoreId)}, and the "
                + $"invitation ({nameof(Genesis)}) of both peers.";
            _logger.StrangerConnected(reason);
            foreach (var link in _links.Values.SelectMany(static links => links)) link.TellStranger(reason);
        }
    }

    /// <summary>A store here holds what a neighbour held. Connections to it that only catch up may end then.</summary>
    internal void OnReconciled(StoreId store, Source peer)
    {
        lock (_gate)
        {
            foreach (var connection in _connections)
            {
                if (connection.Tails || connection.Synchronised.Here.Contains(store)) continue;
                if (!connection.Members.TryGetValue(store, out var peers) || !peers.Contains(peer)) continue;
                connection.SendControl(Packet.About(Packet.Synchronised, store));
                OnSynchronised(connection, store, isHere: true);
            }
        }
    }

    internal void OnSynchronised(StreamConnection connection, StoreId store, bool isHere)
    {
        lock (_gate)
        {
            if (connection.Tails || !connection.Members.ContainsKey(store)) return;
            (isHere ? connection.Synchronised.Here : connection.Synchronised.There).Add(store);
            CloseIfSynchronised(connection);
        }
    }

    /// <summary>
    /// Under the lock: closes a connection that only catches up, once each store of both ends has what the other end had. Only directions
    /// in which updates pass count.
    /// </summary>
    private void CloseIfSynchronised(StreamConnection connection)
    {
        if (connection.Tails) return;
        var common = connection.Members.Keys.Where(_links.ContainsKey).ToList();
        if (common.Count == 0) return;
        if (connection.Takes && !connection.Synchronised.Here.IsSupersetOf(common)) return;
        if (connection.Gives && !connection.Synchronised.There.IsSupersetOf(common)) return;
        connection.Finish(
            new StreamEnd(StreamEndReason.Synchronised, $"Both ends of the connection to {connection.Remote} have what the other had."));
    }

    /// <summary>
    /// Under the lock: tells a new connection who takes part in what here. With default options, the other side would end the connection
    /// if that is too much. Then it learns only of the stores that it announces itself.
    /// </summary>
    private void BeginAnnouncing(StreamConnection connection)
    {
        var links = _links.Values.SelectMany(static links => links).ToList();
        connection.AnnouncesOnRequest = links.Count > StreamTransportOptions.DefaultMaxStoresPerConnection;
        if (!connection.AnnouncesOnRequest) Announce(connection, links);
    }

    private static void Announce(StreamConnection connection, IEnumerable<StreamLink> links)
    {
        foreach (var link in links.Where(connection.Serves)) connection.SendControl(Packet.About(Packet.Join, link.Store, link.Self));
    }

    /// <summary>Under the lock: finds anew how the store's neighbours are reached.</summary>
    private void Reroute(StoreId store, string? reason)
    {
        var links = LinksOf(store);
        foreach (var link in links)
            link.Reroute(Route.Find(store, ConnectionsTo(link), [.. links.Where(other => other != link)]), reason);
        OnMembersChanged();
    }

    /// <summary>Tells the links that have no neighbour why, each reason once.</summary>
    private void TellFailure(string reason, ConnectionRefusal? refusal)
    {
        lock (_gate)
        {
            (_lastFailure, _lastRefusal) = (reason, refusal ?? _lastRefusal);
            foreach (var link in _links.Values.SelectMany(static links => links)) link.TellDown(reason, refusal);
        }
    }

    private List<StreamConnection> ConnectionsTo(StreamLink link) => _connections.FindAll(connection => connection.Serves(link));
}

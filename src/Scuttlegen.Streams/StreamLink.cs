using Microsoft.Extensions.Logging;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Streams;

/// <summary>One store's membership in a <see cref="StreamTransport"/>. Sending takes no lock but that of a connection's queue.</summary>
internal sealed class StreamLink(
    StreamTransport transport, StoreId store, Source self, ITransportReceiver receiver, int maxFrameBytes, ILogger logger) : ITransportLink
{
    // Anybody may connect to a server, so the number of events about strangers is limited until there is a neighbour.
    private const int MaxStrangersTold = 16;

    private readonly HashSet<string> _reasonsTold = [];
    private readonly Lock _disposal = new();
    private volatile Route _route = Route.Nowhere;
    private volatile bool _disposed;
    private int _strangersTold;
    private ConnectionRefusal? _refusalTold;
    private Task? _disposing;

    public StoreId Store => store;

    public Source Self => self;

    public string? Room { get; } = receiver.Room;

    public GuardedReceiver Receiver { get; } = new(receiver, logger);

    public bool ReachesEveryPeer => false;

    public int MaxFrameBytes => Math.Min(maxFrameBytes, _route.MaxFrameBytes);

    public FirstAttempt FirstAttempt { get; } = new(transport.FirstAttempts);

    public bool IsConnecting => FirstAttempt.IsRunning;

    public Task WaitForFirstAttemptAsync(bool isClosing, CancellationToken cancellationToken = default) =>
        FirstAttempt.WaitAsync(isClosing, cancellationToken);

    /// <summary>Under the transport's lock: takes a new route, and tells the receiver what it means. Its methods return at once.</summary>
    public void Reroute(Route route, string? reason)
    {
        var before = _route;
        _route = route;
        if (!route.IsEmpty)
        {
            _reasonsTold.Clear();
            (_strangersTold, _refusalTold) = (0, null);
        }

        foreach (var lost in before.Neighbours.Except(route.Neighbours)) Receiver.OnNeighbourLost(lost);
        var hasNewNeighbour = route.Neighbours.Except(before.Neighbours).Any();
        if (hasNewNeighbour || route.ReplacesConnectionOf(before)) Receiver.OnConnected();
        else if (route.IsEmpty && !before.IsEmpty) TellNobodyLeft($"No neighbour is left. {reason}".TrimEnd());
        if (!route.IsEmpty) FirstAttempt.End(isConnected: true);
    }

    /// <summary>Under the transport's lock: tells each reason once, and each change of the refusal, until there is a neighbour.</summary>
    public void TellDown(string reason, ConnectionRefusal? refusal = null)
    {
        if (!_route.IsEmpty) return;
        var isNew = _reasonsTold.Count < 64 && _reasonsTold.Add(reason);
        if (refusal is { } value && value != _refusalTold) Receiver.OnRefused((_refusalTold = value).Value, reason);
        else if (isNew) Receiver.OnDisconnected(reason);
    }

    /// <summary>Under the transport's lock: reports a peer that has connected, but takes part only in other stores.</summary>
    public void TellStranger(string reason)
    {
        if (_route.IsEmpty && _strangersTold++ < MaxStrangersTold) Receiver.OnDisconnected(reason);
    }

    private void TellNobodyLeft(string reason)
    {
        if (transport.OnlyWaits) Receiver.OnAlone(reason);
        else TellDown(reason);
    }

    public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        if (cancellationToken.IsCancellationRequested) return ValueTask.FromCanceled(cancellationToken);
        var route = _route;
        foreach (var sibling in route.Siblings) sibling.Receiver.OnFrame(frame.Span);
        var hash = EchoFilter.HashOf(store, frame.Span);
        foreach (var connection in route.Broadcast)
        {
            if (!connection.Echoes.HasHeard(hash)) connection.Send(store, null, frame.Span);
        }

        if (route.OnlyAsked.Length == 0 || GossipFrame.UseOf(frame.Span) != GossipFrameUse.Greets) return default;
        foreach (var connection in route.OnlyAsked) connection.Send(store, null, frame.Span);
        return default;
    }

    public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        if (cancellationToken.IsCancellationRequested) return ValueTask.FromCanceled(cancellationToken);
        var route = _route;
        foreach (var sibling in route.Siblings)
        {
            if (sibling.Self != peer) continue;
            sibling.Receiver.OnFrame(frame.Span);
            return default;
        }

        if (!route.TryGet(peer, out var way)) return default;
        var connection = way.Giving == way.Asking ? way.Giving : GossipFrame.UseOf(frame.Span) switch
        {
            GossipFrameUse.Asks => way.Asking,
            GossipFrameUse.Tells => way.Giving,
            _ => way.Giving ?? way.Asking,
        };
        connection?.Send(store, peer, frame.Span);
        foreach (var clone in way.Clones ?? []) clone.Send(store, peer, frame.Span);
        return default;
    }

    // Most heartbeats end here, so do not take the transport's lock and search all connections for each.
    public void OnReconciled(Source peer)
    {
        if (_route.HasCatchUps) transport.OnReconciled(store, peer);
    }

    public async ValueTask FlushAsync(CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        cancellationToken.ThrowIfCancellationRequested();
        var route = _route;
        if (route.IsEmpty) throw NoNeighbour(null);

        // Whoever has gone meanwhile hears the rest from another: it is enough that one connection carried everything.
        var flushes = route.Broadcast.Select(connection => connection.FlushAsync()).ToList();
        try
        {
            await Task.WhenAll(flushes).WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (IOException exception)
        {
            if (route.Siblings.Length == 0 && !flushes.Exists(flush => flush.IsCompletedSuccessfully))
                throw NoNeighbour(exception);
        }
    }

    private TransportUnavailableException NoNeighbour(Exception? cause) =>
        new(transport.NoNeighbour, cause) { IsFailure = cause is not null || !transport.OnlyWaits };

    public ValueTask DisposeAsync()
    {
        lock (_disposal)
        {
            _disposed = true;
            return new ValueTask(_disposing ??= LeaveAsync());
        }
    }

    private async Task LeaveAsync()
    {
        // Before anything is awaited, so that a receiver that disposes its own link is recognised by its thread.
        var closing = Receiver.CloseAsync().ConfigureAwait(false);
        transport.Leave(this);
        FirstAttempt.End();
        await closing;
    }
}

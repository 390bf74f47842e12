using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Scuttlegen.Tests.Shared;

/// <summary>Hands out loopback ports for servers that start later, or stop and start again.</summary>
public static class Ports
{
    // A bound UDP socket is the lock on the TCP port of its number. All test processes see it, and it ends with its process.
    private static readonly ConcurrentBag<Socket> Locks = [];

    /// <summary>A free port that no other test gets while this process runs.</summary>
    public static int Reserve()
    {
        // These ports lie below those that systems hand out by themselves.
        foreach (var port in Enumerable.Range(10_000, 22_000).Shuffle())
        {
            if (TryBind(SocketType.Dgram, ProtocolType.Udp, port) is not { } held) continue;
            Locks.Add(held);
            using var probe = TryBind(SocketType.Stream, ProtocolType.Tcp, port);
            if (probe is not null) return port;
        }

        throw new InvalidOperationException("No loopback port is free.");
    }

    private static Socket? TryBind(SocketType type, ProtocolType protocol, int port)
    {
        var socket = new Socket(AddressFamily.InterNetwork, type, protocol);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return socket;
        }
        catch (SocketException taken) when (taken.SocketErrorCode is SocketError.AddressAlreadyInUse or SocketError.AccessDenied)
        {
            socket.Dispose();
            return null;
        }
    }
}

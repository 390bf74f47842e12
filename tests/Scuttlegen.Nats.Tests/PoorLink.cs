using System.Net;
using System.Net.Sockets;

namespace Scuttlegen.Nats.Tests;

/// <summary>Forwards connections to a server. They may be slow, and end after some bytes in either direction.</summary>
internal sealed class PoorLink : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, Ports.Reserve());
    private readonly int? _bytesPerSecond;
    private int _connections;

    public PoorLink(NatsServer server, Func<int> bytesOfNextConnection, int? bytesPerSecond = null)
    {
        _bytesPerSecond = bytesPerSecond;
        _listener.Start();
        _ = AcceptAsync(server.Port, bytesOfNextConnection);
    }

    public string Url => $"nats://{_listener.LocalEndpoint}";

    public int Connections => Volatile.Read(ref _connections);

    public void Dispose() => _listener.Dispose();

    // Disposing the listener ends this loop.
    private async Task AcceptAsync(int port, Func<int> bytesOfNextConnection)
    {
        while (true) _ = ForwardAsync(await _listener.AcceptTcpClientAsync(), port, bytesOfNextConnection());
    }

    // Any failure closes both connections, and the peer dials again.
    private async Task ForwardAsync(TcpClient accepted, int port, int bytes)
    {
        using TcpClient peer = accepted, server = new();
        Interlocked.Increment(ref _connections);
        await server.ConnectAsync(IPAddress.Loopback, port);
        peer.NoDelay = server.NoDelay = true;
        await Task.WhenAny(CopyAsync(peer.GetStream(), server.GetStream(), bytes), CopyAsync(server.GetStream(), peer.GetStream(), bytes));
    }

    private async Task CopyAsync(Stream from, Stream to, int bytes)
    {
        var buffer = new byte[4096];
        while (bytes > 0 && await from.ReadAsync(buffer.AsMemory(0, Math.Min(bytes, buffer.Length))) is > 0 and var read)
        {
            if (_bytesPerSecond is { } rate) await Task.Delay(read * 1000 / rate);
            await to.WriteAsync(buffer.AsMemory(0, read));
            bytes -= read;
        }
    }
}

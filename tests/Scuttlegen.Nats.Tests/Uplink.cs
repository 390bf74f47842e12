using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Scuttlegen.Nats.Tests;

/// <summary>Forwards the connections of a leaf node to a port of its hub, until the test cuts them.</summary>
internal sealed class Uplink : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, Ports.Reserve());
    private readonly ConcurrentQueue<Task> _connections = [];
    private volatile TaskCompletionSource _cut = new();

    public Uplink(int hubPort)
    {
        _listener.Start();
        _ = AcceptAsync(hubPort);
    }

    public string Address => $"{_listener.LocalEndpoint}";

    /// <summary>Completes when no connection is left.</summary>
    public Task CutAsync()
    {
        _cut.TrySetResult();
        return Eventually.Holds(() => _connections.All(static connection => connection.IsCompleted));
    }

    public void Restore() => _cut = new();

    public void Dispose()
    {
        _cut.TrySetResult();
        _listener.Dispose();
    }

    // Disposing the listener ends this loop.
    private async Task AcceptAsync(int hubPort)
    {
        while (true) _connections.Enqueue(ForwardAsync(await _listener.AcceptTcpClientAsync(), hubPort));
    }

    // Any failure closes both connections, and the leaf node dials again.
    private async Task ForwardAsync(TcpClient accepted, int hubPort)
    {
        using TcpClient leaf = accepted, hub = new();
        var cut = _cut.Task;
        if (cut.IsCompleted) return;
        await hub.ConnectAsync(IPAddress.Loopback, hubPort);
        await Task.WhenAny(cut, leaf.GetStream().CopyToAsync(hub.GetStream()), hub.GetStream().CopyToAsync(leaf.GetStream()));
    }
}

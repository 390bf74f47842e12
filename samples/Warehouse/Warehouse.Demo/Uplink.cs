using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Warehouse.Demo;

/// <summary>Forwards the connections of a leaf node to its hub, except while it is cut.</summary>
internal sealed class Uplink : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<Task> _connections = [];
    private volatile TaskCompletionSource _cut = new();

    public Uplink() => _listener.Start();

    public string Address => $"{_listener.LocalEndpoint}";

    public void ForwardTo(string hub) => _ = AcceptAsync(IPEndPoint.Parse(hub));

    /// <summary>Completes when no connection is left.</summary>
    public async Task CutAsync()
    {
        _cut.TrySetResult();
        await Task.WhenAll(_connections).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Restore() => _cut = new();

    public void Dispose()
    {
        _cut.TrySetResult();
        _listener.Dispose();
    }

    // Disposing the listener ends this loop.
    private async Task AcceptAsync(IPEndPoint hub)
    {
        while (true) _connections.Enqueue(ForwardAsync(await _listener.AcceptTcpClientAsync(), hub));
    }

    // Any failure closes both connections, and the leaf node dials again.
    private async Task ForwardAsync(TcpClient accepted, IPEndPoint address)
    {
        using TcpClient leaf = accepted, hub = new();
        var cut = _cut.Task;
        if (cut.IsCompleted) return;
        await hub.ConnectAsync(address);
        var (up, down) = (hub.GetStream(), leaf.GetStream());
        await Task.WhenAny(cut, down.CopyToAsync(up), up.CopyToAsync(down));
    }
}

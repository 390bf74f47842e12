using System.Net;
using System.Net.Sockets;

namespace Scuttlegen.Rooms.Tests.Instances;

/// <summary>Passes connections on to the serving instances in turn.</summary>
internal sealed class LoadBalancer : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _accepting;

    public LoadBalancer(Instance[] instances)
    {
        _listener.Start();
        _accepting = AcceptAsync(instances);
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _listener.Dispose();
        _stop.Dispose();
    }

    private async Task AcceptAsync(Instance[] instances)
    {
        for (var turn = 0; ; turn++)
        {
            var device = await _listener.AcceptTcpClientAsync(_stop.Token);
            if (Array.FindAll(instances, static instance => instance.IsServing) is [_, ..] serving)
                _ = PassAsync(device, serving[turn % serving.Length].Port);
            else device.Dispose();
        }
    }

    /// <summary>Any failure closes both ends, and the device connects again.</summary>
    private async Task PassAsync(TcpClient device, int port)
    {
        using var closing = device;
        using var instance = new TcpClient { NoDelay = device.NoDelay = true };
        await instance.ConnectAsync(IPAddress.Loopback, port, _stop.Token);
        var (outer, inner) = (device.GetStream(), instance.GetStream());
        await Task.WhenAny(outer.CopyToAsync(inner, _stop.Token), inner.CopyToAsync(outer, _stop.Token));
    }
}

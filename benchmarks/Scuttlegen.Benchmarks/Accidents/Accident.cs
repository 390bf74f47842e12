using System.Net;
using System.Net.Sockets;
using Scuttlegen.Ed25519;
using Scuttlegen.Rooms;

namespace Scuttlegen.Benchmarks.Accidents;

/// <summary>The devices that cause an accident. Their process says when it begins, and runs until it is killed.</summary>
internal static class Accident
{
    public static readonly string[] Names = ["loop", "small", "rejected", "growth", "unread", "slow", "recursion", "forbidden"];

    private static volatile bool s_hasBegun;

    public static RoomSet<DeskStore> Connect(string port)
    {
        var key = Ed25519Key.Create();
        var user = Task.FromResult<string?>($"{Guid.NewGuid()}");
        return new(DeskStore.OpenAsync, $"ws://127.0.0.1:{port}/rooms", (_, o) => o.UseEd25519(key).UseMemory(), _ => user);
    }

    public static async Task RunAsync(string name, string port)
    {
        var rooms = Connect(port);
        var store = (await rooms.OpenAsync("accident")).Store;
        if (name == "unread") await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => Connect(StartProxy(port)).OpenAsync("accident")));
        s_hasBegun = true;
        Console.WriteLine("begun");
        var large = new string('x', 20_000);
        await (name switch
        {
            "loop" or "unread" => RepeatAsync(10, new(large, ScribbleEffect.Counted)),
            "small" => RepeatAsync(1000, new("x", ScribbleEffect.Counted)),
            "rejected" => RepeatAsync(100, new("x", ScribbleEffect.Rejected)),
            "growth" => RepeatAsync(10, new(large, ScribbleEffect.Kept)),
            "slow" => RepeatAsync(1, new("x", ScribbleEffect.Slow)),
            "recursion" => RepeatAsync(1, new("x", ScribbleEffect.Endless), milliseconds: 1000),
            _ => rooms.FollowAsync(Enumerable.Range(0, 1000).Select(static number => $"gone{number}")),
        });
        await Task.Delay(Timeout.Infinite);

        async Task RepeatAsync(int count, Scribbled action, int milliseconds = 50)
        {
            using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(milliseconds));
            while (await timer.WaitForNextTickAsync())
            {
                for (var i = 0; i < count; i++) store.Dispatch(action);
            }
        }
    }

    /// <summary>Passes one connection on, and stops reading from the host when the accident begins.</summary>
    private static string StartProxy(string port)
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _ = PassOnAsync();
        return $"{((IPEndPoint)listener.LocalEndpoint).Port}";

        async Task PassOnAsync()
        {
            using var device = await listener.AcceptTcpClientAsync();
            using var host = new TcpClient { ReceiveBufferSize = 8192 };
            await host.ConnectAsync(IPEndPoint.Parse($"127.0.0.1:{port}"));
            var sending = device.GetStream().CopyToAsync(host.GetStream());
            var buffer = new byte[8192];
            while (!s_hasBegun && await host.GetStream().ReadAsync(buffer) is > 0 and var count)
                await device.GetStream().WriteAsync(buffer.AsMemory(0, count));
            await sending;
            GC.KeepAlive(listener);
        }
    }
}

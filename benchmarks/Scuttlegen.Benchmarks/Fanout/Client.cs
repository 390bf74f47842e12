using System.Diagnostics;
using System.Net.WebSockets;

namespace Scuttlegen.Benchmarks.Fanout;

/// <summary>A peer in a room, with a connection of its own.</summary>
/// <param name="Type">Types a key at a share of the text's length.</param>
/// <param name="CountKeys">Returns how many keys this peer has, including its own. With a host, only confirmed ones count.</param>
/// <param name="Watch">Adds an observer, which gets the time at which the newest key was typed.</param>
/// <param name="Leave">Closes the connection.</param>
internal sealed record Client(Action<double> Type, Func<int> CountKeys, Action<Action<long>> Watch, Func<ValueTask> Leave)
{
    // About the size of a frame with one signed key.
    private const int RelayedBytes = 240;

    public static Task<Client> ConnectAsync(string kind, string server, string room) => kind switch
    {
        "relay" or "floor" => ConnectToRelayAsync($"{server}/{room}"),
        "host" or "checkpoints" => LightDevice.ConnectAsync($"{server}/rooms", room),
        _ => ConnectToPeerAsync($"{server}/{room}"),
    };

    private static async Task<Client> ConnectToPeerAsync(string address)
    {
        var store = await TypedNoteStore.OpenAsync(o => o.UseEd25519().WithoutOwner().UseMemory().UseWebSocket(address));
        while (store.Peers.IsEmpty) await Task.Delay(10);
        return new(
            share => store.Dispatch(
                note => [new KeyTyped(note.Text.PrepareInsert((int)(note.Text.Length * share), "x"), Stopwatch.GetTimestamp())]),
            () => store.State.Text.Length,
            observer => store.Subscribe(static note => note.At, observer, EqualityComparer<long>.Default, Delivery.Immediate),
            store.DisposeAsync);
    }

    private static async Task<Client> ConnectToRelayAsync(string address)
    {
        var (socket, received, keys) = (new ClientWebSocket(), new byte[RelayedBytes], 0);
        Action<long>? observers = null;
        await socket.ConnectAsync(new Uri(address), default);
        await socket.ReceiveAsync(received, default);
        var reading = ReadAsync();
        return new(Type, () => Volatile.Read(ref keys), observer => observers += observer, LeaveAsync);

        void Type(double share)
        {
            var message = new byte[RelayedBytes];
            BitConverter.TryWriteBytes(message, Stopwatch.GetTimestamp());
            socket.SendAsync(message, WebSocketMessageType.Binary, endOfMessage: true, default).GetAwaiter().GetResult();
            Interlocked.Increment(ref keys);
        }

        async Task ReadAsync()
        {
            while (await socket.ReceiveAsync(received.AsMemory(), default) is { Count: > 0 and var count })
            {
                if (count != RelayedBytes) continue;
                observers?.Invoke(BitConverter.ToInt64(received));
                Interlocked.Increment(ref keys);
            }
        }

        async ValueTask LeaveAsync()
        {
            socket.Dispose();
            await reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}

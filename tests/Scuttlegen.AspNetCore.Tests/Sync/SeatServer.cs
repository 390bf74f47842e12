using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Ed25519;
using Scuttlegen.Encryption;
using Scuttlegen.Streams;
using Scuttlegen.Tests;
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.AspNetCore.Tests.Sync;

/// <summary>A web server in a process of its own. Its address, key and log outlast the process.</summary>
internal sealed class SeatServer : IDisposable
{
    public const string Command = "--serve-seats";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-phases-");

    // This socket never listens. It keeps other programs from getting the port while no server runs.
    private readonly Socket _reservation = Bind(new IPEndPoint(IPAddress.Loopback, 0));
    private readonly bool _isAuthority;

    public SeatServer(bool isAuthority)
    {
        _isAuthority = isAuthority;
        using var key = new FileKeyStore(Path.Combine(_folder.FullName, "server.key")).LoadOrCreate();
        Genesis = Genesis.Create(key.Peer, defaultRole: AccessRole.Writer);
    }

    /// <summary>No peer is given up for its silence, however busy the machine is.</summary>
    public static GossipOptions Gossip { get; } = new()
    {
        HeartbeatInterval = TimeSpan.FromMilliseconds(250),
        PeerTimeout = TimeSpan.FromMinutes(5),
    };

    public Genesis Genesis { get; }

    public string Address => $"ws://{_reservation.LocalEndPoint}/gossip";

    public static RoomKey RoomKeyOf(byte number) => RoomKey.Import([.. Enumerable.Repeat(number, 32)]);

    /// <summary>The server's process. It obeys the lines of its input, and ends with them.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        var (folder, address, genesis) = (arguments[0], IPEndPoint.Parse(arguments[1]), Genesis.Parse(arguments[2]));
        var (isAuthority, answer, version) = (bool.Parse(arguments[3]), Parse(arguments[4]), Parse(arguments[5]));
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(address));
        builder.WebHost.UseSockets(static sockets => sockets.CreateBoundListenSocket = Bind);
        builder.Services.AddGossip();
        await using var application = builder.Build();
        application.Use((context, next) =>
            Volatile.Read(ref answer) is not 0 and var status ? Task.FromResult(context.Response.StatusCode = status) : next());
        application.MapGossip().AllowAnonymous();

        using var keys = new RoomKeyRing(RoomKeyOf(1), RoomKeyOf(2));
        await using var muted = new MutedTransport(application.Services.GetRequiredService<StreamTransport>());
        await using Store<Seats> store = (isAuthority, version) switch
        {
            (false, 1) => await SeatStore.OpenAsync(Configure),
            (true, 1) => await ConfirmedSeatStore.OpenAsync(Configure),
            (false, _) => await NextSeatStore.OpenAsync(Configure),
            (true, _) => await NextConfirmedSeatStore.OpenAsync(Configure),
        };
        await application.StartAsync();
        Console.WriteLine("listening");

        while (await Console.In.ReadLineAsync() is { } line)
        {
            switch (line.Split(' '))
            {
                case ["unmute"]: muted.Unmute(); break;
                case ["answer", var status]: Volatile.Write(ref answer, Parse(status)); break;
                case ["rotate"]: keys.Rotate(RoomKeyOf(2)); break;
                case ["take", var seat]: await store.DispatchAsync([new SeatTaken(Parse(seat))]); break;
                case ["require"]: await store.DispatchAsync([new MinimumVersionRaised(2)]); break;
                default: throw new InvalidOperationException($"'{line}' is no command.");
            }

            Console.WriteLine($"done: {line}");
        }

        return 0;

        StoreOptions Configure(StoreOptions options) =>
            (options with { Genesis = genesis, IsAuthority = isAuthority, Gossip = Gossip })
            .UseEd25519(Path.Combine(folder, "server.key")).UseSqlite(Path.Combine(folder, "server.db"))
            .UseRoomKeys(keys).UseTransport(muted);
    }

    /// <summary>Starts a process, which is <see cref="MutedTransport">muted</see> at first.</summary>
    /// <param name="answer">The server answers all requests with this status, unless it is 0.</param>
    /// <param name="version">The version of the application.</param>
    public SampleProcess Start(int answer = 0, int version = 1) => SampleProcess.Start(
        "dotnet",
        typeof(SeatServer).Assembly.Location,
        Command,
        _folder.FullName,
        $"{_reservation.LocalEndPoint}",
        $"{Genesis}",
        $"{_isAuthority}",
        $"{answer}",
        $"{version}");

    public void Dispose()
    {
        _reservation.Dispose();
        _folder.Delete(recursive: true);
    }

    private static int Parse(string number) => int.Parse(number, CultureInfo.InvariantCulture);

    private static Socket Bind(EndPoint address)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
        socket.Bind(address);
        return socket;
    }
}

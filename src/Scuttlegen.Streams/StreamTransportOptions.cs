using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Net.WebSockets;
using Microsoft.Extensions.Logging;
using Scuttlegen.Wire;

namespace Scuttlegen.Streams;

/// <summary>
/// Says where a <see cref="StreamTransport"/> listens, which addresses it dials, and how much it accepts. By default, it neither listens
/// nor dials.
/// </summary>
public sealed record StreamTransportOptions
{
    /// <summary>
    /// Where to accept TCP connections. <see cref="IPAddress.IPv6Any"/> accepts them over IPv4 and IPv6, <see cref="IPAddress.Any"/> only
    /// over IPv4. Port 0 takes any free port: see <see cref="StreamTransport.ListensOn"/>. Default <see langword="null"/>: nowhere.
    /// </summary>
    public IPEndPoint? Listen { get; init; }

    /// <summary>
    /// The addresses to dial: <see cref="IPEndPoint"/>, <see cref="DnsEndPoint"/> or <see cref="WebSocketEndPoint"/>. A lost connection is
    /// made again. An address that turns out to be this transport itself is not dialled again, so all peers can have the same list. At most
    /// <see cref="MaxConnections"/> addresses. Default: none.
    /// </summary>
    public ImmutableArray<EndPoint> Dial { get; init; } = [];

    /// <summary>How accepted connections are used. Default: both ways, for as long as they last, without encryption.</summary>
    public StreamConnectionOptions Accepted { get; init; } = new();

    /// <summary>How dialled connections are used. Default: both ways, for as long as they last, without encryption.</summary>
    public StreamConnectionOptions Dialled { get; init; } = new();

    /// <summary>
    /// Called before each attempt to open a WebSocket (<see cref="WebSocketEndPoint"/>), for example to set cookies, headers or a proxy. A
    /// browser does not let pages set these; it sends its cookies itself. A <c>RoomSet</c> also calls it for each request for a file.
    /// For tokens, see <see cref="WebSocketEndPoint.AccessTokenProvider"/>. Default <see langword="null"/>: nothing is changed.
    /// </summary>
    public Action<ClientWebSocketOptions>? ConfigureWebSocket { get; init; }

    /// <summary>
    /// Sends the requests for WebSockets, and those of a <c>RoomSet</c> for files. Set headers, cookies and proxies on it, not in
    /// <see cref="ConfigureWebSocket"/>. The caller disposes it. A browser's WebSockets do not use it. Default <see langword="null"/>.
    /// </summary>
    public HttpClient? HttpClient { get; init; }

    /// <summary>
    /// How long to wait before the transport tries again to dial or to listen. The wait doubles with each attempt, up to
    /// <see cref="ReconnectDelayMax"/>. It starts over after a connection that lasted as long as that. The real wait is random, between
    /// half of this time and all of it, so that not all neighbours of a restarted peer return at once. Default 100 ms; 1 ms to 1 day.
    /// </summary>
    public TimeSpan ReconnectDelayMin { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The longest wait between two attempts. The transport never gives up. Default 5 s; at least <see cref="ReconnectDelayMin"/>, at most
    /// 1 day.
    /// </summary>
    public TimeSpan ReconnectDelayMax { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long one attempt to dial may take. Default 10 s; 1 ms to 1 day.</summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long the other side may take to say who it is, <see cref="StreamConnectionOptions.Wrap"/> included. Default 10 s; 1 ms to 1 day.
    /// </summary>
    public TimeSpan HandshakeTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How often the transport sends a ping if there is nothing else to send. It must be much shorter than <see cref="IdleTimeout"/> at the
    /// other side. Default 10 s; 1 ms to 1 day.
    /// </summary>
    public TimeSpan KeepAliveInterval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// After how long without a byte from the other side a connection counts as lost, and is closed. Default 30 s; more than
    /// <see cref="KeepAliveInterval"/>, at most 1 day.
    /// </summary>
    public TimeSpan IdleTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How many bytes may wait to be sent over one connection. Beyond that, frames are dropped for this neighbour only. The neighbour is
    /// told, and asks for the updates in them again. A single frame is always accepted, whatever its size. Default 8 MiB; 4 KiB to 1 GiB.
    /// </summary>
    public int SendQueueBytes { get; init; } = 8 * 1024 * 1024;

    /// <summary>
    /// The longest frame that this side accepts, in bytes. A connection needs about this much memory for reading. The other side is told,
    /// and sends no longer frames; if it does, the connection ends. Default 1 MiB; 36 KiB to 17 MiB.
    /// </summary>
    public int MaxFrameBytes { get; init; } = 1024 * 1024;

    /// <summary>
    /// How many connections there may be at a time, accepted and dialled together. The addresses in <see cref="Dial"/> always have a place.
    /// If another peer comes when there is no room, the transport names neighbours to it (<see cref="Referrals"/>), and closes the
    /// connection. Default 256; at least 1.
    /// </summary>
    public int MaxConnections { get; init; } = 256;

    /// <summary>
    /// Whether this transport takes part in referrals over TCP. If it does, it tells its neighbours on which port it listens. If it has no
    /// room for a newcomer (<see cref="MaxConnections"/>), it gives the newcomer the addresses of up to 8 neighbours that listen. And if it
    /// is such a newcomer itself, it connects to one of them, or to several if one does not take part in all its stores. Then it uses
    /// <see cref="Dialled"/> as for any other address. Default <see langword="true"/>.
    /// </summary>
    public bool Referrals { get; init; } = true;

    /// <summary>
    /// How many memberships (a peer in a store) the other side of one connection may announce. One more ends the connection. Default 1,024;
    /// at least 1. A transport that has more than 1,024 itself announces only those in stores that the other side has announced.
    /// </summary>
    public int MaxStoresPerConnection { get; init; } = DefaultMaxStoresPerConnection;

    internal const int DefaultMaxStoresPerConnection = 1024;

    /// <summary>
    /// The clock and timers. Default: those of the store; <see cref="TimeProvider.System"/> if several stores share the transport.
    /// </summary>
    public TimeProvider TimeProvider { get; init; } = TimeProvider.System;

    /// <summary>Where the transport logs. Default: where the store logs; the standard error stream if it is shared.</summary>
    public ILoggerFactory LoggerFactory { get; init; } = new StoreOptions().LoggerFactory;

    /// <summary>Set only by a simulation, whose network then takes the place of sockets.</summary>
    internal Func<CancellationToken, Task<Stream>>? Connect { get; init; }

    /// <summary>Checks every option.</summary>
    /// <exception cref="ArgumentException">
    /// An option has an invalid value; <see cref="ArgumentException.ParamName"/> is its name.
    /// </exception>
    internal void Validate()
    {
        Check(Accepted is not null, nameof(Accepted), "options", "null");
        Check(Dialled is not null, nameof(Dialled), "options", "null");
        Check(TimeProvider is not null, nameof(TimeProvider), "a clock", "null");
        Check(LoggerFactory is not null, nameof(LoggerFactory), "a logger factory", "null");
        Accepted!.Validate(nameof(Accepted));
        Dialled!.Validate(nameof(Dialled));
        CheckTime(ReconnectDelayMin, nameof(ReconnectDelayMin));
        CheckTime(ReconnectDelayMax, nameof(ReconnectDelayMax));
        Check(
            ReconnectDelayMax >= ReconnectDelayMin,
            nameof(ReconnectDelayMax),
            $"a time of at least {nameof(ReconnectDelayMin)} ({ReconnectDelayMin:c})",
            ReconnectDelayMax);
        CheckTime(ConnectTimeout, nameof(ConnectTimeout));
        CheckTime(HandshakeTimeout, nameof(HandshakeTimeout));
        CheckTime(KeepAliveInterval, nameof(KeepAliveInterval));
        CheckTime(IdleTimeout, nameof(IdleTimeout));
        Check(
            IdleTimeout > KeepAliveInterval,
            nameof(IdleTimeout),
            $"a time above {nameof(KeepAliveInterval)} ({KeepAliveInterval:c})",
            IdleTimeout);
        Check(SendQueueBytes is >= 4096 and <= 1 << 30, nameof(SendQueueBytes), "4,096 to 1,073,741,824 bytes", SendQueueBytes);
        Check(
            MaxFrameBytes is >= WireLimits.MinFrameBytes and <= WireLimits.MaxFrameBytes,
            nameof(MaxFrameBytes),
            string.Create(CultureInfo.InvariantCulture, $"{WireLimits.MinFrameBytes:N0} to {WireLimits.MaxFrameBytes:N0} bytes"),
            MaxFrameBytes);
        Check(MaxConnections >= 1, nameof(MaxConnections), "a number from 1", MaxConnections);
        Check(MaxStoresPerConnection >= 1, nameof(MaxStoresPerConnection), "a number from 1", MaxStoresPerConnection);
        Check(!Dial.IsDefault && !Dial.Contains(null!), nameof(Dial), "addresses", "null");
        if (OperatingSystem.IsBrowser() && (Listen is not null || Dial.Any(static address => address is not WebSocketEndPoint)))
        {
            throw new ArgumentException(
                "A page in a browser cannot listen, and cannot open TCP connections. Dial the address of a WebSocket instead, such as "
                + "wss://notes.example/gossip, with UseWebSocket.",
                Listen is null ? nameof(Dial) : nameof(Listen));
        }

        Check(Dial.Length <= MaxConnections, nameof(Dial), $"at most {nameof(MaxConnections)} ({MaxConnections}) addresses", Dial.Length);
    }

    private static void CheckTime(TimeSpan value, string option) =>
        Check(value >= TimeSpan.FromMilliseconds(1) && value <= TimeSpan.FromDays(1), option, "a time from 1 ms to 1 day", value);

    private static void Check<T>(bool valid, string option, string takes, T was)
    {
        if (!valid)
            throw new ArgumentException(string.Create(CultureInfo.InvariantCulture, $"{option} takes {takes}; it was {was}."), option);
    }
}

using Scuttlegen.Rooms;
using Scuttlegen.Streams;

namespace Scuttlegen;

/// <summary>Configures <see cref="StoreOptions"/> to gossip over TCP connections, WebSockets or other streams.</summary>
public static class StreamStoreOptionsExtensions
{
    /// <summary>
    /// Exchanges updates with other peers over TCP or WebSockets, with connections of the store's own. Other peers connect to
    /// <paramref name="listen"/>, and this peer connects to the addresses in <paramref name="dial"/>. These need not be reachable: the
    /// store opens at once, and connects in the background. Connections are neither encrypted nor authenticated, unless
    /// <paramref name="configure"/> sets <see cref="StreamConnectionOptions.Wrap"/> or an address begins with <c>wss</c>.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="listen">
    /// The IP address and port of this machine to listen on: <c>[::]:7400</c> for everybody, <c>0.0.0.0:7400</c> for IPv4 alone,
    /// <c>127.0.0.1:7400</c> for programs on this machine. Names such as <c>localhost</c> are refused. Default <see langword="null"/>: does
    /// not listen.
    /// </param>
    /// <param name="dial">
    /// Addresses to dial, such as <c>peer.example:7400</c>, or of WebSockets, such as <c>wss://notes.example/gossip</c>. Default
    /// <see langword="null"/>: none.
    /// </param>
    /// <param name="configure">
    /// Changes further options. Called here, to check them, and when the store opens. Default <see langword="null"/>: none.
    /// </param>
    /// <exception cref="ArgumentException">
    /// An option is invalid; <see cref="ArgumentException.ParamName"/> and the message name it.
    /// </exception>
    public static StoreOptions UseTcp(
        this StoreOptions options,
        string? listen = null,
        IEnumerable<string>? dial = null,
        Func<StreamTransportOptions, StreamTransportOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        var tcp = new StreamTransportOptions
        {
            Listen = listen is null ? null : TcpAddress.ParseIP(listen, nameof(listen)),
            Dial = [.. (dial ?? []).Select(static address => TcpAddress.ParseDialled(address, nameof(dial)))],
        };
        return UseOwnTransport(options, tcp, configure);
    }

    /// <summary>
    /// Exchanges updates with other peers over connections that several stores may share. The caller disposes them after the stores.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="shared">The transport.</param>
    public static StoreOptions UseTcp(this StoreOptions options, StreamTransport shared) => options.UseTransport(shared);

    /// <summary>
    /// Exchanges updates with a server over a WebSocket, from a program or from a page in a browser. The server need not be reachable: the
    /// store opens at once, connects in the background, and connects again whenever the connection is lost.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="address">
    /// Where the server has <c>MapGossip</c>, such as <c>wss://notes.example/gossip</c>. <c>https</c> stands for <c>wss</c>, and
    /// <c>http</c> for <c>ws</c>, which is not encrypted.
    /// </param>
    /// <param name="accessToken">
    /// Gets a bearer token before each attempt to connect: see <see cref="WebSocketEndPoint.AccessTokenProvider"/>. Default
    /// <see langword="null"/>: none.
    /// </param>
    /// <param name="configure">
    /// Changes further options. Called here, to check them, and when the store opens. Default <see langword="null"/>: none.
    /// </param>
    /// <exception cref="ArgumentException">
    /// The address or an option is invalid; <see cref="ArgumentException.ParamName"/> and the message name it.
    /// </exception>
    public static StoreOptions UseWebSocket(
        this StoreOptions options,
        string address,
        Func<CancellationToken, Task<string?>>? accessToken = null,
        Func<StreamTransportOptions, StreamTransportOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(address);
        accessToken = CallbackContext.Bind(accessToken);
        var server = new WebSocketEndPoint(TcpAddress.ParseWebSocket(address, nameof(address))) { AccessTokenProvider = accessToken };
        return UseOwnTransport(options, new StreamTransportOptions { Dial = [server] }, configure);
    }

    /// <summary>
    /// Uploads and fetches attachments at a room of a host, for a store that connects there with <see cref="UseWebSocket"/>. The stores of
    /// a <c>RoomSet</c> do not need this.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="address">The address of the room, as for <see cref="UseWebSocket"/>.</param>
    /// <param name="accessToken">Gets a bearer token before each request. A browser sends its cookies without it.</param>
    /// <exception cref="ArgumentException">The address is invalid.</exception>
    public static StoreOptions UseAttachmentHost(
        this StoreOptions options, string address, Func<CancellationToken, Task<string?>>? accessToken = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(address);
        var room = TcpAddress.ParseWebSocket(address, nameof(address));
#pragma warning disable CA2000 // Without options of its own, it uses the connections that all stores share.
        var client = new AttachmentClient(room, CallbackContext.Bind(accessToken), configure: null, options.TimeProvider);
#pragma warning restore CA2000
        return options with { AttachmentServer = client.ForRoom(name: null) };
    }

    private static StoreOptions UseOwnTransport(
        StoreOptions options, StreamTransportOptions streams, Func<StreamTransportOptions, StreamTransportOptions>? configure)
    {
        // Checked here, where the mistake is, and not when the store opens.
        Configure(options).Validate();
        return options.UseTransport(o => new StreamTransport(Configure(o)));

        StreamTransportOptions Configure(StoreOptions o)
        {
            var given = streams with { TimeProvider = o.TimeProvider, LoggerFactory = o.LoggerFactory };
            return configure is null ? given : configure(given) ?? throw new ArgumentException(
                "configure takes a function that returns options; it returned null.", nameof(configure));
        }
    }
}

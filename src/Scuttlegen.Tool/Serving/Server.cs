using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Scuttlegen.AspNetCore;
using Scuttlegen.Ed25519;
using Scuttlegen.Nats;
using Scuttlegen.Streams;

namespace Scuttlegen.Tool.Serving;

/// <summary>Peers without state for any number of stores and rooms. They share one key and the connections.</summary>
internal sealed class Server : IAsyncDisposable
{
    private const string GossipPath = "/gossip";

    private readonly List<IAsyncDisposable> _parts = [];
    private readonly List<RoomKeys> _roomKeys = [];

    private Server(PeerId peer) => Peer = peer;

    /// <summary>The peer whose key the server has.</summary>
    public PeerId Peer { get; }

    /// <summary>Where it listens for TCP connections; <see langword="null"/> if it does not.</summary>
    public IPEndPoint? ListensOn { get; private set; }

    /// <summary>The address to dial for WebSockets; <see langword="null"/> if it takes none.</summary>
    public Uri? WebSocket { get; private set; }

    /// <summary>Where other programs ask for health and metrics; <see langword="null"/> for nowhere.</summary>
    public Uri? Monitor { get; private set; }

    /// <summary>What it keeps, in the order of the options. Grows while the stores are being opened.</summary>
    public ImmutableArray<(KeptStore Options, StoreKeeper Keeper, string File)> Stores { get; private set; } = [];

    /// <summary>Opens all logs and connections.</summary>
    /// <exception cref="IOException">An address cannot be listened on, or a file cannot be opened.</exception>
    /// <exception cref="UsageException">An option is wrong.</exception>
    /// <exception cref="ArgumentException">An option is wrong.</exception>
    public static async Task<Server> StartAsync(ServeOptions options, EventLog log, CancellationToken cancellationToken)
    {
        options.Validate();
        var transport = ReadAddresses(options) with { LoggerFactory = log };
        var stores = options.Stores.Select(store => (Options: store, Genesis: Check(store, log))).ToList();
        PrivateFiles.CreateFolder(options.Data);
        var keyFile = options.Key ?? Path.Combine(options.Data, "keeper.key");
        var server = new Server(PeerOf(keyFile));
        try
        {
            if (options.Monitor is { } monitor)
                await server.AddMonitorAsync(monitor, stores.Count, log, cancellationToken).ConfigureAwait(false);
            var media = await server.ConnectAsync(options, transport, log, cancellationToken).ConfigureAwait(false);
            foreach (var (store, genesis) in stores)
            {
                var file = store.File ?? Path.Combine(options.Data, FileNameOf(store, genesis));
                var roomKeys = ReadRoomKeys(store);
                server._roomKeys.Add(roomKeys);
                var keeper = await StoreKeeper.OpenAsync(store.Name, Configure, cancellationToken).ConfigureAwait(false);
                server._parts.Add(keeper);
                server.Stores = server.Stores.Add((store, keeper, file));

                StoreOptions Configure(StoreOptions o)
                {
                    o = roomKeys.Configure(Describe(o, store, genesis, log)).UseSqlite(file).UseTransports(media);
                    return store.Unsigned ? o.AllowUnsigned() : o.UseEd25519(keyFile);
                }
            }

            return server;
        }
        catch
        {
            await server.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Closes the stores first, so that all of them can say goodbye, and then the connections.</summary>
    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_parts.OfType<StoreKeeper>().Select(static keeper => keeper.DisposeAsync().AsTask())).ConfigureAwait(false);
        foreach (var part in _parts.Where(static part => part is not StoreKeeper).Reverse())
            await part.DisposeAsync().ConfigureAwait(false);
        foreach (var key in _roomKeys) key.Dispose();
    }

    /// <summary>Begins before the stores are open, so that a long opening does not look like a failure.</summary>
    private async Task AddMonitorAsync(string address, int stores, EventLog log, CancellationToken cancellationToken)
    {
        var site = await WebServer
            .StartAsync(
                "--monitor",
                address,
                MonitoringPages.AddServices,
                pages => MonitoringPages.AddPages(pages, stores, () => Stores),
                log,
                cancellationToken)
            .ConfigureAwait(false);
        _parts.Add(site);
        Monitor = site.Address;
    }

    private async Task<Func<StoreOptions, StoreOptions>[]> ConnectAsync(
        ServeOptions options, StreamTransportOptions transport, EventLog log, CancellationToken cancellationToken)
    {
        var streams = new StreamTransport(transport);
        _parts.Add(streams);
        streams.Start();
        ListensOn = streams.ListensOn;
        if (transport.Listen is { } address && ListensOn is null) throw FindObstacle(address);
        if (options.WebSocket is { } webSocket)
        {
            var endpoint = new GossipEndpointOptions
            {
                AllowedOrigins = options.Origins,
                FindTransport = _ => ValueTask.FromResult<StreamTransport?>(streams),
            };
            var site = await WebServer
                .StartAsync(
                    "--websocket", webSocket, static _ => { }, pages => pages.MapGossip(GossipPath, endpoint).AllowAnonymous(), log,
                    cancellationToken)
                .ConfigureAwait(false);
            _parts.Add(site);
            WebSocket = new UriBuilder(site.Address) { Scheme = Uri.UriSchemeWs, Path = GossipPath }.Uri;
        }

        if (options.Nats is not { } url) return [o => o.UseTcp(streams)];
        var nats = new NatsTransport(options.ToNatsOptions(url) with
        {
            ConfigureClient = client => client with { InboxPrefix = options.NatsInbox },
            LoggerFactory = log,
        });
        _parts.Add(nats);
        return [o => o.UseTcp(streams), o => o.UseNats(nats)];
    }

    private static StreamTransportOptions ReadAddresses(ServeOptions options)
    {
        // The extension method reads the addresses, and says what is wrong with them.
        StreamTransportOptions? read = null;
        _ = new StoreOptions().UseTcp(options.Listen == ServeOptions.Nowhere ? null : options.Listen, options.Dial, tcp => read = tcp);

        // Another server with the same rooms announces them all.
        return read! with { MaxStoresPerConnection = read.MaxStoresPerConnection + options.Stores.Length };
    }

    /// <summary>Finds out why an address cannot be listened on.</summary>
    private static IOException FindObstacle(IPEndPoint address)
    {
        var reason = "it was in use a moment ago";
        try
        {
            using var listener = new TcpListener(address);
            listener.Start();
        }
        catch (SocketException refused)
        {
            reason = refused.Message;
        }

        return new IOException(
            $"Cannot listen on {address}: {reason}. Choose another address with --listen, or stop the program that has this one.");
    }

    /// <summary>Checks a store before any is opened, so that a mistake in one of many is found at once and named.</summary>
    /// <returns>Its genesis, if it has one.</returns>
    private static Genesis? Check(KeptStore store, EventLog log)
    {
        try
        {
            if (store.Name.Length == 0) throw new UsageException("The name is empty. It is that of the store's type.");
            LookalikeNames.Warn(store, log);
            ReadRoomKeys(store).Dispose();
            var genesis = store.Genesis is null ? null : GenesisArgument.Read(store.Genesis);
            Describe(new StoreOptions(), store, genesis, log).Validate();
            return genesis;
        }
        catch (Exception wrong) when (wrong is UsageException or ArgumentException)
        {
            throw new UsageException($"Store '{store.Title}': {wrong.Message}", wrong);
        }
    }

    private static StoreOptions Describe(StoreOptions options, KeptStore store, Genesis? genesis, EventLog log) => options with
    {
        Room = store.Room,
        Genesis = genesis,
        PeerName = "scuttlegen serve",
        KeepsHistory = store.KeepsHistory,
        MaxClockLead = store.MaxClockLead,
        Blocked = store.Blocked,
        Quotas = store.Quotas,
        LoggerFactory = log.For(store.Title),
    };

    private static PeerId PeerOf(string keyFile)
    {
        using var key = new FileKeyStore(keyFile).LoadOrCreate();
        return key.Peer;
    }

    /// <summary>A name that people recognise, and that no other store, room or genesis has.</summary>
    private static string FileNameOf(KeptStore store, Genesis? genesis)
    {
        var id = genesis is null ? StoreId.Create(store.Name, store.Room) : StoreId.Create(store.Name, store.Room, genesis);
        var name = string.Concat(store.Title.Select(static c => char.IsAsciiLetterOrDigit(c) ? c : '-').Take(40));
        return $"{name}-{id.ToString()[..8]}.db";
    }

    private static RoomKeys ReadRoomKeys(KeptStore store) => RoomKeys.Read(store.RoomKey is null ? [] : [store.RoomKey]);
}

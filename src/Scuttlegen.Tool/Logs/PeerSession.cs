using System.Diagnostics;
using System.Net.Sockets;
using System.Net.WebSockets;
using Scuttlegen.Ed25519;
using Scuttlegen.Streams;
using Scuttlegen.Tool.Peers;

namespace Scuttlegen.Tool.Logs;

/// <summary>Exchanges updates with one running peer.</summary>
internal static class PeerSession
{
    // The other peer says which stores it has after its greeting, all in a row. So if it has named some, the others follow at once.
    private static readonly TimeSpan PatienceForFirst = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PatienceForOthers = TimeSpan.FromSeconds(1);

    // An open store sends heartbeats, also while it has nothing else to send.
    private static readonly TimeSpan PatienceForFrames = TimeSpan.FromSeconds(15);

    /// <summary>Copies the log of a running peer into a new file. Other peers do not notice.</summary>
    /// <exception cref="IOException">The peer cannot be reached, or does not have this store.</exception>
    public static async Task FetchAsync(
        RunningPeer peer, StoreSettings settings, RoomKeys keys, string path, Action<double> report, CancellationToken cancellationToken)
    {
        var address = peer.Address;
        using var key = Ed25519Key.Create();
        var connection = peer.Connect();
        await using var _ = connection.ConfigureAwait(false);
        var keeper = await StoreKeeper.OpenAsync(settings.RequireStore(), Configure, cancellationToken).ConfigureAwait(false);
        await using var __ = keeper.ConfigureAwait(false);
        string? refused = null;
        using var events = keeper.SubscribeToEvents(happened => refused = (happened as FrameRefused)?.Message ?? refused);
        await connection.SynchroniseAsync(keeper, StreamDirection.TakeOnly, report, cancellationToken).ConfigureAwait(false);
        if (keeper.Statistics is { Updates: 0, UpdatesCut: 0, FramesRefused: > 0 })
        {
            throw new IOException(
                $"Nothing that the peer at {address} sent could be used. {refused} "
                + (settings.Unsigned
                    ? "If its updates have signatures, leave out --unsigned."
                    : "If its updates have no signatures, add --unsigned."));
        }

        StoreOptions Configure(StoreOptions options)
        {
            options = connection.Configure(keys.Configure(settings.Configure(options))).UseSqlite(path);

            // The copy has to show all that the peer holds, also updates with a future date.
            options = options with { MaxClockLead = settings.MaxClockLead ?? ulong.MaxValue };
            return settings.Unsigned ? options.AllowUnsigned() : options.UseEd25519(key);
        }
    }

    /// <summary>Connects a store with another peer, until each has all that it takes from the other.</summary>
    /// <param name="transport">The transport of the store.</param>
    /// <param name="store">The store.</param>
    /// <param name="address">The other peer.</param>
    /// <param name="direction">Whether to take updates, to give them, or both.</param>
    /// <param name="report">Gets the share of the other peer's updates that have arrived.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <param name="patience">How long the peer's store may be silent. Default: 15 s.</param>
    /// <exception cref="IOException">
    /// The peer cannot be reached, does not have this store, has gone away too early, or does not answer.
    /// </exception>
    public static async Task SynchroniseAsync(
        StreamTransport transport,
        IGossipStore store,
        string address,
        StreamDirection direction,
        Action<double> report,
        CancellationToken cancellationToken,
        TimeSpan? patience = null)
    {
        var stream = await ConnectAsync(address, cancellationToken).ConfigureAwait(false);
        var connection = transport.AddConnection(stream, new StreamConnectionOptions { Tail = false, Direction = direction }, address);
        await using var _ = connection.ConfigureAwait(false);
        var (silent, frames, longest) = (Stopwatch.StartNew(), 0L, patience ?? PatienceForFrames);
        for (var (waited, isThere) = (Stopwatch.StartNew(), false); !connection.Closed.IsCompleted;)
        {
            await Task.WhenAny(connection.Closed, Task.Delay(100, cancellationToken)).ConfigureAwait(false);
            cancellationToken.ThrowIfCancellationRequested();
            if (store.Statistics is { UpdatesMissing: > 0 and var missing, Updates: var held }) report((double)held / (held + missing));
            if (connection.GetStatistics().FramesReceived is var received && received > frames)
            {
                frames = received;
                silent.Restart();
            }

            if (silent.Elapsed > longest)
            {
                throw new IOException(
                    $"The store of the peer at {address} has sent nothing for {longest.TotalSeconds} s. Perhaps it has stopped, "
                    + "because its disk is full: look at the log messages of that peer.");
            }

            var peers = connection.Peers;
            isThere |= peers.Any(peer => peer.Store == store.StoreId);
            if (isThere
                || connection.Closed.IsCompleted
                || waited.Elapsed < (peers.IsEmpty ? PatienceForFirst : PatienceForOthers))
                continue;
            throw new IOException(
                $"The peer at {address} does not have store {store.StoreId}. "
                + (peers.IsEmpty ? "" : $"It has {string.Join(", ", peers.Select(static peer => peer.Store).Distinct())}. ")
                + "Check --store, --room and --genesis.");
        }

        var end = await connection.Closed.ConfigureAwait(false);
        if (end.Reason != StreamEndReason.Synchronised)
            throw new IOException($"The connection ended before everything was exchanged: {end.Message}");
    }

    private static async Task<Stream> ConnectAsync(string address, CancellationToken cancellationToken)
    {
        // The extension method reads the address, and says what is wrong with it.
        StreamTransportOptions? read = null;
        _ = new StoreOptions().UseTcp(dial: [address], configure: tcp => read = tcp);
        try
        {
            if (read!.Dial[0] is WebSocketEndPoint site)
            {
                var client = new ClientWebSocket();
                await client.ConnectAsync(site.Address, cancellationToken).ConfigureAwait(false);
                return WebSocketStream.Create(client, WebSocketMessageType.Binary, closeTimeout: TimeSpan.FromSeconds(1));
            }

            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            await socket.ConnectAsync(read.Dial[0], cancellationToken).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch (Exception refused) when (refused is SocketException or WebSocketException)
        {
            throw new IOException($"The peer at {address} cannot be reached: {refused.Message}", refused);
        }
    }
}

using Scuttlegen.Nats;
using Scuttlegen.Tool.Logs;
using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Peers;

/// <summary>A peer whose heartbeat was heard on NATS. Users choose one with an address such as <c>nats://hub:4222#site-b</c>.</summary>
internal sealed record NatsPeer(NatsTransportOptions Options, Source Source, HeartbeatMessage Heartbeat, TimeSpan Patience)
    : RunningPeer($"{Describe(Options)}#{Heartbeat.Name ?? Source.ToString("S", null)}")
{
    // A short name such as 'b' must not choose another peer by its id.
    private const int ShortestId = 8;

    /// <summary>Tells processes apart, even if one runs on a copy of the other's disk.</summary>
    public (Source, ulong?) Process => (Source, Heartbeat.Session);

    public string ShortId => Source.ToString("S", null);

    /// <summary>Plain <c>ws</c> and <c>wss</c> are the schemes of peers that listen themselves.</summary>
    public static bool IsAddress(string? text) =>
        text?.TrimStart().ToUpperInvariant().Split("://") is ["NATS" or "TLS" or "NATS+WS" or "NATS+WSS", _, ..];

    /// <summary>The address of the last server, without a user or password.</summary>
    public static string Describe(NatsTransportOptions options) => options.Url[(options.Url.LastIndexOf('@') + 1)..];

    /// <summary>Finds the peers that an address chooses: at least one, and all if it has no name.</summary>
    /// <exception cref="IOException">The server cannot be used, or no such peer was heard.</exception>
    public static async Task<List<NatsPeer>> FindAllAsync(StoreSettings settings, string address, CancellationToken cancellationToken)
    {
        var (parts, store) = (address.Split('#', 2), settings.RequireStoreId());
        if (parts is [_, var rest] && rest.Contains('@', StringComparison.Ordinal))
            throw new UsageException("Write '#' in a password as %23, and '@' in the name of a peer as %40.");
        var name = parts.Length == 2 ? Uri.UnescapeDataString(parts[1]) : null;
        var options = settings.Access.ToOptions(parts[0].Replace("nats+ws", "ws", StringComparison.OrdinalIgnoreCase));
        var heard = await RoomListener.ListenAsync(options, settings, name, cancellationToken).ConfigureAwait(false);
        if (heard.FindAll(peer => name is null || peer.IsCalled(name)) is [_, ..] chosen) return chosen;
        throw new IOException(heard.Count > 0
            ? $"No peer '{name}' was heard at {Describe(options)}, only {Describe(heard)}."
            : $"No peer of store {store} was heard at {Describe(options)}. "
                + "Check --store, --room, --genesis and --nats-prefix, or listen longer with --nats-wait.");
    }

    /// <exception cref="UsageException">The address fits several peers.</exception>
    public static async Task<RunningPeer> FindAsync(StoreSettings settings, string address, CancellationToken cancellationToken)
    {
        var found = await FindAllAsync(settings, address, cancellationToken).ConfigureAwait(false);
        return found is [var only]
            ? only
            : throw new UsageException($"The address fits several peers: {Describe(found)}. End it with '#' and one name or id.");
    }

    public override NatsPeerConnection Connect() => new(this);

    private static string Describe(List<NatsPeer> peers) =>
        string.Join(", ", peers.Select(static peer => $"{peer.Heartbeat.Name ?? "unnamed"} ({peer.ShortId})"));

    private bool IsCalled(string name) => name == Heartbeat.Name || name == ShortId
        || (name.Length >= ShortestId && Source.ToString().StartsWith(name, StringComparison.OrdinalIgnoreCase));
}

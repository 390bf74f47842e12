using System.ComponentModel;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Tool.Peers;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Logs;

/// <summary>Which log a command reads: a file that no store has open, or the log of a running peer.</summary>
internal class LogSettings : StoreSettings
{
    private Task<RunningPeer>? _found;

    [CommandArgument(0, "[LOG]")]
    [Description("The file of the log, such as board.db. No store may have it open. Or a peer on NATS, as for --peer.")]
    public string? Argument { get; init; }

    [CommandOption("--peer <ADDRESS>")]
    [Description(
        "Reads the log of a running peer instead: its TCP address (127.0.0.1:7400) or that of its WebSockets "
        + "(wss://notes.example/gossip), or a NATS server with its name or id (nats://127.0.0.1:4222#site-b). Needs --store.")]
    public string? PeerOption { get; init; }

    /// <summary>The file, if one was named.</summary>
    public string? Log => PeerOption is null && NatsPeer.IsAddress(Argument) ? null : Argument;

    /// <summary>The address of the running peer, if one was named. It may hold a password.</summary>
    public string? Peer => PeerOption ?? (Log is null ? Argument : null);

    /// <summary>Looks for <see cref="Peer"/> once, so that all steps of a command use the same peer.</summary>
    public Task<RunningPeer> FindPeerAsync(CancellationToken cancellationToken) => _found ??= FindPeerAsync(Peer!, cancellationToken);

    public Task<RunningPeer> FindPeerAsync(string address, CancellationToken cancellationToken)
    {
        if (NatsPeer.IsAddress(address)) return NatsPeer.FindAsync(this, address, cancellationToken);
        return Access == default || NatsPeer.IsAddress(Argument)
            ? Task.FromResult(new RunningPeer(address))
            : throw new UsageException("The options for NATS need an address with nats://, tls://, nats+ws:// or nats+wss://.");
    }
}

/// <summary>Which updates a command prints, and how.</summary>
internal class UpdateSettings : LogSettings
{
    [CommandOption("--contract <FILE>")]
    [Description("The application's WireContract.Shipped.txt, by which the members of actions get their names. Can be repeated.")]
    public string[] Contracts { get; init; } = [];

    [CommandOption("--kind <KIND>")]
    [Description("Only updates of this kind. Can be repeated.")]
    public string[] Kinds { get; init; } = [];

    [CommandOption("--author <PEER>")]
    [Description("Only updates of this peer: its id, or the beginning of it. Can be repeated.")]
    public string[] Authors { get; init; } = [];

    /// <summary>Whether the options select an update.</summary>
    public bool Selects(LoggedUpdate update) =>
        (Kinds.Length == 0 || Kinds.Contains(update.Kind))
        && (Authors.Length == 0 || Authors.Any(author =>
            update.Stamp.Source.Peer.ToString().StartsWith(author, StringComparison.OrdinalIgnoreCase)));
}

/// <summary>Says which store is meant, and how to read it from running peers.</summary>
internal class StoreSettings : NatsSettings
{
    [CommandOption("--store <NAME>")]
    [Description("The name of the store: that of its type, unless [[GossipStore(Name = …)]] gives another one.")]
    public string? Store { get; init; }

    [CommandOption("--room <NAME>")]
    [Description("The room of the store.")]
    public string? Room { get; init; }

    [CommandOption("--genesis <TEXT|FILE>")]
    [Description("The invitation to a store that has an owner.")]
    public string? Genesis { get; init; }

    [CommandOption("--unsigned")]
    [Description("The peers of the store sign nothing (AllowUnsigned).")]
    public bool Unsigned { get; init; }

    [CommandOption("--max-clock-lead <NUMBER>")]
    [Description("The MaxClockLead of the store's peers, if the application has raised it.")]
    public ulong? MaxClockLead { get; init; }

    [CommandOption("--room-key <FILE>")]
    [Description("A file with the key of an encrypted room, in 64 hexadecimal digits. Can be repeated: an import encrypts with the first.")]
    public string[] RoomKeyFiles { get; init; } = [];

    [CommandOption("--json")]
    [Description("Prints JSON.")]
    public bool Json { get; init; }

    [CommandOption("--nats-wait <SECONDS>")]
    [Description("How long to listen for the heartbeats of peers on NATS. Default: 3, and up to a minute if they are rare.")]
    public int? NatsWait { get; init; }

    [CommandOption("--nats-timeout <SECONDS>")]
    [Description("How long to wait for an answer over NATS. Default: 15.")]
    public int NatsTimeout { get; init; } = 15;

    /// <summary>The name of the store.</summary>
    /// <exception cref="UsageException">It was not given.</exception>
    public string RequireStore() => Store ?? throw new UsageException("Name the store, as in --store BoardStore.");

    /// <summary>The id of the store and room.</summary>
    /// <exception cref="UsageException">The store was not named, or the genesis cannot be read.</exception>
    public StoreId RequireStoreId() => Genesis is null
        ? StoreId.Create(RequireStore(), Room ?? "")
        : StoreId.Create(RequireStore(), Room ?? "", GenesisArgument.Read(Genesis));

    /// <summary>Sets the options that all peers of the store share.</summary>
    public StoreOptions Configure(StoreOptions options) => options with
    {
        Room = Room ?? "",
        Genesis = Genesis is null ? null : GenesisArgument.Read(Genesis),
        MaxClockLead = MaxClockLead ?? options.MaxClockLead,
        PeerName = "scuttlegen log",
        LoggerFactory = NullLoggerFactory.Instance,
    };
}

using System.Collections.Immutable;
using System.ComponentModel;
using Scuttlegen.Nats;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Serving;

/// <summary>The command line of <see cref="ServeCommand"/>.</summary>
internal sealed class ServeSettings : NatsSettings
{
    [CommandArgument(0, "[STORE]")]
    [Description("The name of a store to keep: that of its type, unless [[GossipStore(Name = …)]] gives another one.")]
    public string? Store { get; init; }

    [CommandOption("-c|--config <FILE>")]
    [Description(
        "A JSON file with these options, for any number of stores and rooms. Options of the command line come before those in the file.")]
    public string? Config { get; init; }

    [CommandOption("--room <NAME>")]
    [Description("The room of the store.")]
    public string? Room { get; init; }

    [CommandOption("--genesis <TEXT|FILE>")]
    [Description("The invitation to a store that has an owner.")]
    public string? Genesis { get; init; }

    [CommandOption("--unsigned")]
    [Description("The peers of the store sign nothing (AllowUnsigned).")]
    public bool Unsigned { get; init; }

    [CommandOption("--author <PEER>")]
    [Description("Keeps only what these peers write. Can be repeated. Default: everybody.")]
    public string[] Authors { get; init; } = [];

    [CommandOption("--keeps-history")]
    [Description("Keeps the updates that others delete after the log was cut.")]
    public bool KeepsHistory { get; init; }

    [CommandOption("--data <FOLDER>")]
    [Description("The folder for logs and the key. Default: scuttlegen-data.")]
    public string? Data { get; init; }

    [CommandOption("--key <FILE>")]
    [Description("The signing key of this peer. It is created if it is missing. Default: keeper.key in the folder for data.")]
    public string? Key { get; init; }

    [CommandOption("--listen <ADDRESS>")]
    [Description("Where to listen for TCP connections, or 'none'. Default: 127.0.0.1:7400, which only this machine reaches.")]
    public string? Listen { get; init; }

    [CommandOption("--websocket <ADDRESS>")]
    [Description("Where to listen for WebSockets: 127.0.0.1:7480 takes connections at ws://127.0.0.1:7480/gossip. Default: nowhere.")]
    public string? WebSocket { get; init; }

    [CommandOption("--origin <ORIGIN>")]
    [Description("A site whose pages may connect over WebSockets, such as https://notes.example. Can be repeated.")]
    public string[] Origins { get; init; } = [];

    [CommandOption("--dial <ADDRESS>")]
    [Description("Another peer to connect to, over TCP (peer.example:7400) or WebSockets (wss://notes.example/gossip). Can be repeated.")]
    public string[] Dial { get; init; } = [];

    [CommandOption("--nats <URL>")]
    [Description("A NATS server to connect to, such as nats://127.0.0.1:4222.")]
    public string? Nats { get; init; }

    [CommandOption("--nats-archive")]
    [Description("Also keeps the updates in JetStream of that server, and gets those that other peers have left there.")]
    public bool NatsArchive { get; init; }

    [CommandOption("--monitor <ADDRESS>")]
    [Description("Where other programs get /health and /metrics (for Prometheus), such as 127.0.0.1:7490. Default: nowhere.")]
    public string? Monitor { get; init; }

    [CommandOption("--json")]
    [Description("Prints what happens as JSON Lines.")]
    public bool Json { get; init; }

    /// <summary>Joins the configuration file and the command line.</summary>
    /// <exception cref="UsageException">There is nothing to keep, or the file cannot be read.</exception>
    public ServeOptions ToOptions()
    {
        var options = Config is null ? new ServeOptions() : ServeOptions.Read(Config);
        if (Store is null && (Room is not null || Genesis is not null || Unsigned || Authors.Length > 0 || KeepsHistory))
        {
            throw new UsageException(
                "--room, --genesis, --unsigned, --author and --keeps-history belong to a store: "
                + "name it, as in 'scuttlegen serve BoardStore --room kitchen'. "
                + "For stores in a configuration file, set them there.");
        }

        options = options with
        {
            Data = Data ?? options.Data,
            Key = Key ?? options.Key,
            Listen = Listen ?? options.Listen,
            WebSocket = WebSocket ?? options.WebSocket,
            Origins = Origins.Length > 0 ? [.. Origins] : options.Origins,
            Dial = Dial.Length > 0 ? [.. Dial] : options.Dial,
            Nats = Nats ?? options.Nats,
            NatsNKey = NatsNKey ?? (NatsCredentials is null ? options.NatsNKey : null),
            NatsCredentials = NatsCredentials ?? (NatsNKey is null ? options.NatsCredentials : null),
            NatsCa = NatsCa ?? options.NatsCa,
            NatsCert = NatsCert ?? options.NatsCert,
            NatsKey = NatsKey ?? options.NatsKey,
            NatsPrefix = NatsPrefix ?? options.NatsPrefix,
            NatsArchive = options.NatsArchive ?? (NatsArchive ? new NatsArchiveOptions() : null),
            Monitor = Monitor ?? options.Monitor,
            Stores = Store is null ? options.Stores : options.Stores.Add(ToStore(Store)),
        };
        Access.RequireFiles();
        if (Access != default && options.Nats is null) throw new UsageException("The options for NATS need a server: add --nats URL.");
        if (options.Stores.IsDefaultOrEmpty)
            throw new UsageException("Name a store, as in 'scuttlegen serve BoardStore', or a configuration file with --config.");
        if (options.Stores.GroupBy(static store => (store.Name, store.Room, store.Genesis)).FirstOrDefault(static same => same.Count() > 1)
            is { } twice)
        {
            throw new UsageException($"The store {twice.First().Title} is there twice. Keep one of the two.");
        }

        return options;
    }

    private KeptStore ToStore(string name) => new()
    {
        Name = name,
        Room = Room ?? "",
        Genesis = Genesis,
        Unsigned = Unsigned,
        KeepsHistory = KeepsHistory,
        Quotas = new Quotas { Authors = Authors.Length == 0 ? null : Authors.Select(ParsePeer).ToImmutableHashSet() },
    };

    private static PeerId ParsePeer(string text) => PeerId.TryParse(text, null, out var peer)
        ? peer
        : throw new UsageException(
            $"--author takes the id of a peer, 64 hexadecimal digits, not '{text}'. 'scuttlegen keys show' prints it.");
}

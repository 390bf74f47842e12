using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Scuttlegen.Nats;

namespace Scuttlegen.Tool.Serving;

/// <summary>What <c>scuttlegen serve</c> does: the content of a configuration file, changed by the command line.</summary>
internal sealed record ServeOptions
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        AllowTrailingCommas = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    /// <summary>The address on which it listens if nobody says anything else: only programs on this machine reach it.</summary>
    public const string DefaultListen = "127.0.0.1:7400";

    /// <summary>Instead of an address: does not listen.</summary>
    public const string Nowhere = "none";

    /// <summary>The folder for logs and the key.</summary>
    public string Data { get; init; } = "scuttlegen-data";

    /// <summary>The file of the signing key; <see langword="null"/> for a file in <see cref="Data"/>.</summary>
    public string? Key { get; init; }

    /// <summary>Where to listen for TCP connections, or <see cref="Nowhere"/>.</summary>
    public string Listen { get; init; } = DefaultListen;

    /// <summary>Where to listen for WebSockets; <see langword="null"/> for nowhere.</summary>
    public string? WebSocket { get; init; }

    /// <summary>Where to answer other programs that ask for health and metrics; <see langword="null"/> for nowhere.</summary>
    public string? Monitor { get; init; }

    /// <summary>The sites whose pages may connect over WebSockets.</summary>
    public ImmutableArray<string> Origins { get; init; } = [];

    /// <summary>Other peers to dial.</summary>
    public ImmutableArray<string> Dial { get; init; } = [];

    /// <summary>A NATS server; <see langword="null"/> for none.</summary>
    public string? Nats { get; init; }

    /// <summary>A file with credentials for that server.</summary>
    public string? NatsCredentials { get; init; }

    /// <summary>A file with the NKey seed for that server.</summary>
    public string? NatsNKey { get; init; }

    /// <summary>A file with the authority of that server's certificate.</summary>
    public string? NatsCa { get; init; }

    /// <summary>A file with the client certificate.</summary>
    public string? NatsCert { get; init; }

    /// <summary>A file with the key of the client certificate.</summary>
    public string? NatsKey { get; init; }

    /// <summary>The prefix of the stores' subjects.</summary>
    public string? NatsPrefix { get; init; }

    /// <summary>The prefix of the subjects on which that server answers. No other user should be allowed to read them.</summary>
    public string NatsInbox { get; init; } = "_INBOX";

    /// <summary>How that server keeps the updates in JetStream; <see langword="null"/> if it keeps none.</summary>
    public NatsArchiveOptions? NatsArchive { get; init; }

    /// <summary>The stores and rooms to keep.</summary>
    public ImmutableArray<KeptStore> Stores { get; init; } = [];

    /// <summary>Reads a configuration file. Relative paths in it are relative to its folder.</summary>
    /// <exception cref="UsageException">The file cannot be read. The message says where it is wrong.</exception>
    public static ServeOptions Read(string path)
    {
        var text = Encoding.UTF8.GetBytes(TextFile.ReadAll(path, "The configuration file", TextFile.LargeFile));
        new ConfigurationCheck(path, text).Run(Json.GetTypeInfo<ServeOptions>());
        return JsonSerializer.Deserialize<ServeOptions>(text, Json)!.RelativeTo(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    /// <summary>Checks what can be checked before anything is opened.</summary>
    /// <exception cref="UsageException">An option is wrong. The message names it.</exception>
    public void Validate()
    {
        if (NatsCredentials is not null && !File.Exists(NatsCredentials))
            throw new UsageException($"There is no file '{NatsCredentials}' with NATS credentials.");
        if (NatsInbox.Split('.').Any(static token => token.Length == 0 || token.Any(static c => c is '*' or '>' or <= ' ')))
            throw new UsageException($"natsInbox takes a subject without wildcards or blanks, such as '_INBOX.relay', not '{NatsInbox}'.");
        if (NatsArchive is not null && Nats is null)
            throw new UsageException("The archive needs a NATS server. Name it, as in --nats nats://127.0.0.1:4222.");

        // The extension method checks the address and the archive, and says what is wrong with them.
        if (Nats is not null) _ = new StoreOptions().UseNats(Nats, _ => ToNatsOptions(Nats));
        foreach (var origin in Origins)
        {
            // Browsers send exactly this form, so another one would match no page.
            if (origin == "*" || (Uri.TryCreate(origin, UriKind.Absolute, out var site)
                && string.Equals(site.GetLeftPart(UriPartial.Authority), origin, StringComparison.OrdinalIgnoreCase)))
                continue;
            throw new UsageException(
                $"An origin is a scheme and a host, without a path or a slash at the end, such as https://notes.example, not '{origin}'.");
        }
    }

    /// <inheritdoc cref="NatsAccess.ToOptions"/>
    public NatsTransportOptions ToNatsOptions(string servers) =>
        new NatsAccess(NatsNKey, NatsCredentials, NatsCa, NatsCert, NatsKey, NatsPrefix).ToOptions(servers) with { Archive = NatsArchive };

    private ServeOptions RelativeTo(string folder) => this with
    {
        Data = Path.Combine(folder, Data),
        Key = Key is null ? null : Path.Combine(folder, Key),
        NatsCredentials = NatsCredentials is null ? null : Path.Combine(folder, NatsCredentials),
        NatsNKey = NatsNKey is null ? null : Path.Combine(folder, NatsNKey),
        NatsCa = NatsCa is null ? null : Path.Combine(folder, NatsCa),
        NatsCert = NatsCert is null ? null : Path.Combine(folder, NatsCert),
        NatsKey = NatsKey is null ? null : Path.Combine(folder, NatsKey),
        Stores = [.. Stores.Select(store => store with
        {
            File = store.File is null ? null : Path.Combine(folder, store.File),
            RoomKey = store.RoomKey is null ? null : Path.Combine(folder, store.RoomKey),
            Genesis = store.Genesis is null || GenesisArgument.IsText(store.Genesis) ? store.Genesis : Path.Combine(folder, store.Genesis),
        })],
    };
}

/// <summary>One store and room that a server keeps.</summary>
internal sealed record KeptStore
{
    /// <summary>The name of the store.</summary>
    public required string Name { get; init; }

    /// <inheritdoc cref="StoreOptions.Room"/>
    public string Room { get; init; } = "";

    /// <summary>The text of the store's genesis, or a file that holds it; <see langword="null"/> if the store has no owner.</summary>
    public string? Genesis { get; init; }

    /// <summary>The log; <see langword="null"/> for a file in the folder for data.</summary>
    public string? File { get; init; }

    /// <summary>Whether the peers of the store sign nothing.</summary>
    public bool Unsigned { get; init; }

    /// <summary>A file with the room's key; <see langword="null"/> if there is none, or the server shall not read the updates.</summary>
    public string? RoomKey { get; init; }

    /// <inheritdoc cref="StoreOptions.KeepsHistory"/>
    public bool KeepsHistory { get; init; }

    /// <inheritdoc cref="StoreOptions.MaxClockLead"/>
    public ulong MaxClockLead { get; init; } = new StoreOptions().MaxClockLead;

    /// <inheritdoc cref="StoreOptions.Blocked"/>
    public ImmutableHashSet<PeerId> Blocked { get; init; } = [];

    /// <inheritdoc cref="StoreOptions.Quotas"/>
    public Quotas Quotas { get; init; } = new();

    /// <summary>The name of the store and its room, for people.</summary>
    [JsonIgnore]
    public string Title => Room.Length == 0 ? Name : $"{Name}/{Room}";
}

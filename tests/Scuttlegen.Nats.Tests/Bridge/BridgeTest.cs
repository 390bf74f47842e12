using System.Text.Json;
using System.Text.Json.Serialization;
using NATS.Client.Core;
using Scuttlegen.Nats.Bridge;

namespace Scuttlegen.Nats.Tests.Bridge;

/// <summary>A server, and a client that is not a peer.</summary>
public abstract class BridgeTest : IAsyncLifetime
{
    private protected const string Everything = """{ publish: ">", subscribe: ">" }""";
    private protected const string Five = """{"amount":5}""";

    private protected static CancellationToken Stop => TestContext.Current.CancellationToken;

    private protected static NatsBridgeOptions<Ledger> Offer { get; } = new NatsBridgeOptions<Ledger>("ledger.north", LedgerJson.Default)
        .WithValue("total", static ledger => ledger.Value)
        .WithCommand<Added>("add")
        .WithCommand<Noted>("note")
        .WithCommand<Failed>("fail")
        .WithCommand<Added>("divide", static (ledger, by) => new Added((ledger.Value / by.Amount) - ledger.Value));

    private protected NatsServer Server { get; private set; } = null!;

    private protected NatsConnection Client { get; private set; } = null!;

    private protected LogRecorder Log { get; } = new();

    public async ValueTask InitializeAsync()
    {
        Server = await NatsServer.StartAsync($$"""
            authorization { users: [ { user: peer, password: test, permissions: {{Everything}} }, { user: till, password: test } ] }
            """);
        Client = new NatsConnection(new NatsOpts
        {
            Url = Server.Url,
            AuthOpts = new() { Username = "till", Password = "test" },
            RequestTimeout = TimeSpan.FromSeconds(30),
            CommandTimeout = TimeSpan.FromSeconds(30),
            ConnectTimeout = TimeSpan.FromSeconds(30),
            ReconnectWaitMin = TimeSpan.FromMilliseconds(20),
        });
    }

    public async ValueTask DisposeAsync()
    {
        await Client.DisposeAsync();
        await Server.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    private protected StoreOptions Connect(StoreOptions options) => options.AllowUnsigned().UseNats(Server.Url, static nats => nats with
    {
        Authentication = new() { Username = "peer", Password = "test" },
        ReconnectDelayMin = TimeSpan.FromMilliseconds(5),
        ReconnectDelayMax = TimeSpan.FromMilliseconds(20),
    });

    /// <summary>Opens a store, and waits until its bridge listens.</summary>
    private protected async Task<LedgerStore> OpenAsync(
        IFeedStorage? disk = null, TimeProvider? clock = null, NatsBridgeOptions<Ledger>? offer = null, LedgerTable? table = null)
    {
        var store = await LedgerStore.OpenAsync(
            o => Connect(o).UseNatsBridge(offer ?? Offer) with
            {
                StorageFactory = _ => disk ?? new InMemoryFeedStorage(),
                LoggerFactory = Log,
                TimeProvider = clock ?? TimeProvider.System,
            },
            table ?? new LedgerTable { HashesStates = true });
        await ListensAsync();
        return store;
    }

    private protected Task ListensAsync() => NatsServer.UntilAsync(async () => await Server.CountSubscriptionsAsync("$SRV.") == 9);

    private protected async Task<JsonElement> AskAsync(string subject, string body = "", string? id = null)
    {
        var headers = id is null ? null : new NatsHeaders { ["Nats-Msg-Id"] = id };
        var reply = await Client.RequestAsync<string, string>($"ledger.north.{subject}", body, headers, cancellationToken: Stop);
        return JsonElement.Parse(reply.Data!);
    }

    /// <returns>The error, or "new" or "repeated".</returns>
    private protected async Task<string?> SendAsync(string? id, string command = "add", string body = Five)
    {
        var reply = await AskAsync($"do.{command}", body, id);
        if (reply.TryGetProperty("error", out var error)) return error.GetString();
        return reply.GetProperty("repeated").GetBoolean() ? "repeated" : "new";
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(Added))]
[JsonSerializable(typeof(Noted))]
[JsonSerializable(typeof(Failed))]
internal sealed partial class LedgerJson : JsonSerializerContext;

using System.Text.Json.Serialization;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using OpenTelemetry.Metrics;
using Scuttlegen;
using Scuttlegen.AspNetCore;
using Scuttlegen.Crdt.Json;
using Shopping;

var builder = WebApplication.CreateSlimBuilder(args);
var settings = new Settings(builder.Configuration);
var data = settings.Data;
Directory.CreateDirectory($"{data}/log");

builder.Services.AddShoppingStore((_, o) =>
{
    o = o with
    {
        PeerName = settings.Site,
        Cuts = settings.Cuts,
        Backups = settings.ReadBackups(),
        Gossip = settings.ReadGossip(o.Gossip),
        Build = new ApplicationBuild("shopping", typeof(Program).Assembly.GetName().Version?.ToString(3)),
    };
    o = o
        .UseSqlite($"{data}/log/site.db")       // keeps the log in a file
        .UseEd25519($"{data}/site.key")         // signs its updates; backups do not contain the key
        .UseNatsFrom(builder.Configuration);    // ConnectionStrings:nats, and Nats in appsettings.json

    // The invitation names the owner, who may compact and erase.
    return settings.Genesis is { } genesis ? o with { Genesis = genesis } : o.UseInvitation(settings.FindInvitation(), settings.IsNew);
});

// These paths answer while the store opens. Other requests get 503 until then.
builder.Services.OpenStoresInBackground("/alive", "/ready", "/health", "/metrics");
var readiness = new StoreCheckOptions
{
    RequiresFirstSync = true,
    RequiresWriteAccess = true,
    RestoreTimeout = TimeSpan.FromMinutes(2),       // a restored backup first tries to catch up
    ArchiveGracePeriod = TimeSpan.FromSeconds(20),  // a cluster may be electing a leader
};
builder.Services.AddHealthChecks()
    .AddStoreCheck<ShoppingStore>("ready", options: readiness)
    .AddStoreCheck<ShoppingStore>("synced", options: readiness with { SyncTimeout = settings.SyncTimeout });
builder.Services.AddScuttlegenInstrumentation();
builder.Services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter("System.Runtime").AddPrometheusExporter());
builder.Services.ConfigureHttpJsonOptions(json => json.SerializerOptions.TypeInfoResolver = ApiJson.Default);

var app = builder.Build();
app.Logger.LogInformation("The log and the signing key are in {Data}.", data);
app.MapPrometheusScrapingEndpoint();
app.MapGet("/", () => """
    A shopping list, shared over NATS.

    GET    /items           what to buy
    PUT    /items/{name}    add an item
    DELETE /items/{name}    buy an item
    GET    /amounts         how many of each
    POST   /amounts/{name}  add one more
    GET    /purchases       how many bought

    GET    /alive           liveness probe
    GET    /ready           readiness probe
    GET    /health          sync problems
    GET    /metrics         for Prometheus

    """);

// Use /health for alarms only: an offline site still works, and a restart does not bring its uplink back.
// Use /ready for readiness probes, and /alive for liveness probes: it fails only if a restart can help.
app.MapHealthChecks("/health", new()
{
    ResponseWriter = ExplainAsync,
    Predicate = check => check.Name != "ready",
    ResultStatusCodes = { [HealthStatus.Degraded] = 503 },
});
app.MapHealthChecks("/ready", new() { ResponseWriter = ExplainAsync, Predicate = check => check.Name == "ready" });
app.MapGet("/alive", IResult () => app.Services.GetRegisteredStores().All(IsAlive)
    ? Results.Text("Healthy")
    : Results.Text("Unhealthy", statusCode: 503));

// Add authorization before you open these to others.
// Declare return types: the generator of endpoints cannot see the generated members of the store.
app.MapGet("/items", string[] (ShoppingStore store) => [.. store.State.Items.Keys]);
app.MapPut("/items/{name}", Task<IResult> (string name) => WriteAsync(new ItemAdded(name)));
app.MapDelete("/items/{name}", Task<IResult> (string name) => WriteAsync(new ItemBought(name)));
app.MapGet("/amounts", IReadOnlyDictionary<string, int> (ShoppingStore store) => store.State.Items);
app.MapPost("/amounts/{name}", Task<IResult> (string name) => WriteAsync(new ItemIncreased(name)));
app.MapGet("/purchases", long (ShoppingStore store) => (long)store.State.Purchases.Value);
app.Run();

// A refusal gets 400 or 409, or 403 if this peer has no role. A mistake in the code gets 500.
// A late update of another peer can still overturn a success.
async Task<IResult> WriteAsync(IGossipAction action)
{
    var store = app.Services.GetRequiredService<ShoppingStore>();
    return await store.TryDispatchAsync(action) is { } refusal ? refusal.ToProblem(store) : Results.Ok();
}

static bool IsAlive(RegisteredStore registered) => registered.Store?.Health is null or { Fault: null, Halt: null };

// The reasons name peers, addresses and files, so do not offer the probes to the public.
static Task ExplainAsync(HttpContext http, HealthReport report)
{
    var reasons = report.Entries.Values.Where(check => check.Status != HealthStatus.Healthy).Select(check => check.Description);
    http.Response.ContentType = "text/plain";
    return http.Response.WriteAsync(string.Join('\n', reasons.Prepend($"{report.Status}")));
}

// Native AOT needs to know each type that an endpoint reads or returns. A bridge takes its converters from here.
[JsonSourceGenerationOptions(System.Text.Json.JsonSerializerDefaults.Web, Converters = [typeof(CrdtValueJsonConverter)])]
[JsonSerializable(typeof(Microsoft.AspNetCore.Mvc.ProblemDetails))]
[JsonSerializable(typeof(long))]
[JsonSerializable(typeof(string[]))]
[JsonSerializable(typeof(IReadOnlyDictionary<string, int>))]
internal sealed partial class ApiJson : JsonSerializerContext;

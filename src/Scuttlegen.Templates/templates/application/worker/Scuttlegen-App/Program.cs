using System.Text.Json.Serialization;
using OpenTelemetry.Metrics;
using Scuttlegen;
using Scuttlegen.AspNetCore;
using Shopping;

var builder = WebApplication.CreateSlimBuilder(args);
var site = builder.Configuration["Site"] ?? Environment.MachineName;
var data = builder.Configuration["Data"] ?? "data";
var genesis = builder.Configuration["Genesis"] is { Length: > 0 } text ? Genesis.Parse(text) : null;
var build = new ApplicationBuild("shopping", typeof(Program).Assembly.GetName().Version?.ToString(3));
var syncTimeout = TimeSpan.FromSeconds(builder.Configuration.GetValue("SyncTimeoutSeconds", 120.0));
Directory.CreateDirectory($"{data}/log");

// An update is pending until the archive has it, even if a peer nearby has it.
builder.Services.AddShoppingStore((_, o) =>
    (o with { PeerName = site, Genesis = genesis, Build = build, SyncRequiresArchive = true })
    .UseSqlite($"{data}/log/site.db")       // keeps the log in a file
    .UseEd25519($"{data}/site.key")         // signs its updates; keep it out of the log's backups
    .UseNatsFrom(builder.Configuration));   // ConnectionStrings:nats, and Nats in appsettings.json
builder.Services.AddHealthChecks()
    .AddStoreCheck<ShoppingStore>("ready")
    .AddStoreCheck<ShoppingStore>("synced", options: new() { SyncTimeout = syncTimeout });
builder.Services.AddScuttlegenInstrumentation();
builder.Services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddPrometheusExporter());
builder.Services.ConfigureHttpJsonOptions(json => json.SerializerOptions.TypeInfoResolver = ApiJson.Default);

var app = builder.Build();
app.MapPrometheusScrapingEndpoint();

// Use /health for alarms only: an offline site still works, and a restart does not bring its uplink back.
// Use /ready for readiness probes, and /alive for liveness probes: it fails only if a restart can help.
app.MapHealthChecks("/health");
app.MapHealthChecks("/ready", new() { Predicate = check => check.Name == "ready" });
app.MapGet("/alive", IResult (ShoppingStore store) =>
    store.Health is { Fault: null, Halt: null } ? Results.Text("Healthy") : Results.Text("Unhealthy", statusCode: 503));

// Add authorization before you open these to others.
// Declare return types: the generator of endpoints cannot see the generated members of the store.
app.MapGet("/items", string[] (ShoppingStore store) => [.. store.State.Items]);
app.MapPut("/items/{name}", Task<IResult> (string name) => WriteAsync(new ItemAdded(name)));
app.MapDelete("/items/{name}", Task<IResult> (string name) => WriteAsync(new ItemBought(name)));
app.Run();

// Answers 422 if a guard refuses the action, for example because this instance has no role.
async Task<IResult> WriteAsync(IGossipAction action)
{
    var store = app.Services.GetRequiredService<ShoppingStore>();
    if (!store.CanDispatch([action], out var cause)) return Results.Text(cause.ToString(), statusCode: 422);
    await store.DispatchAsync([action]);
    return Results.Ok();
}

// Native AOT needs to know each type that an endpoint reads or returns.
[JsonSourceGenerationOptions(System.Text.Json.JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(string[]))]
internal sealed partial class ApiJson : JsonSerializerContext;

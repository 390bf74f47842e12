using OpenTelemetry.Metrics;
using Scuttlegen;
using Scuttlegen.AspNetCore;
using Warehouse;

var builder = WebApplication.CreateSlimBuilder(args);
var site = builder.Configuration["Site"] ?? Environment.MachineName;
var data = builder.Configuration["Data"] ?? "data";
var syncTimeout = TimeSpan.FromSeconds(builder.Configuration.GetValue("SyncTimeoutSeconds", 120.0));
Directory.CreateDirectory($"{data}/log");

// An update is pending until the archive has it, even if a peer nearby has it.
builder.Services.AddStockStore((_, o) => (o with { PeerName = site })
    .UseSqlite($"{data}/log/site.db")       // keeps the log in a file
    .UseEd25519($"{data}/site.key")         // signs its updates; keep it out of the log's backups
    .WithoutOwner()                         // no site is above the others, so none may compact or erase
    .UseNatsFrom(builder.Configuration));   // ConnectionStrings:nats, and Nats in appsettings.json
builder.Services.AddHealthChecks()
    .AddStoreCheck<StockStore>("alive", options: new() { RequiresFirstSync = false })
    .AddStoreCheck<StockStore>("synced", options: new() { SyncTimeout = syncTimeout });
builder.Services.AddScuttlegenInstrumentation();
builder.Services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddPrometheusExporter());

var app = builder.Build();
app.MapPrometheusScrapingEndpoint();

// Use /health for alarms only: an offline site still works, and a restart does not bring its uplink back.
// Use /alive for liveness and readiness probes.
app.MapHealthChecks("/health");
app.MapHealthChecks("/alive", new() { Predicate = check => check.Name == "alive" });

// Add authorization before you open these to others.
app.MapGet("/stock", (StockStore store) => store.State.Describe());
app.MapPost("/ship/{parcels}", (uint parcels, StockStore store) => WriteAsync(store, new ParcelsShipped(parcels)));
app.MapPost("/carrier/{name}", (string name, StockStore store) => WriteAsync(store, new CarrierChosen(name)));
app.MapPost("/hold/{lot}", (string lot, StockStore store) => WriteAsync(store, new LotHeld(lot)));
app.MapPost("/release/{lot}", (string lot, StockStore store) => WriteAsync(store, new LotReleased(store.State.OnHold.Observe(lot))));
await app.RunAsync();

// A refusal gets 400, 403 or 409. A late update of another site can still overturn a success.
static async Task<IResult> WriteAsync(StockStore store, IGossipAction action) =>
    await store.TryDispatchAsync(action) is { } refusal ? refusal.ToProblem(store) : Results.Ok();

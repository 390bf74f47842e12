using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.EntityFrameworkCore;
using Npgsql;
using OpenTelemetry.Metrics;
using Scuttlegen;
using Scuttlegen.AspNetCore;
using Scuttlegen.Rooms;
using Scuttlegen.Streams;
using ServerPeer.Table;

namespace ServerPeer;

/// <summary>Puts the service together.</summary>
internal static class Server
{
    public static WebApplication Create(string[] args)
    {
        var builder = WebApplication.CreateBuilder(args);
        var peer = builder.Configuration.GetSection("Peer").Get<PeerOptions>() ?? new PeerOptions();
        var folder = Directory.CreateDirectory(Path.Combine(builder.Environment.ContentRootPath, peer.Folder)).FullName;

        AddStores(builder.Services, peer, folder);
        builder.Services.AddHostedService(services => ActivatorUtilities.CreateInstance<JsonLinesFiles>(services, peer));
        AddTable(builder.Services, builder.Configuration.GetConnectionString("PostgreSql"), Path.Combine(folder, "table.db"));
        builder.Services.AddHostedService<Caretaker>();
        builder.Services.AddRazorComponents();
        builder.Services.AddHealthChecks()
            .AddStoreCheck<BookingStore>()
            .AddStoreCheck<BookingStore>(Caretaker.Name, serviceKey: Caretaker.Name);
        builder.Services.AddScuttlegenInstrumentation();
        builder.Services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddPrometheusExporter());

        var app = builder.Build();
        app.UseAntiforgery();
        app.MapGossip().AllowAnonymous();
        app.MapHealthChecks("/health", new() { ResponseWriter = HealthAnswer.WriteAsync });
        app.MapPrometheusScrapingEndpoint(); // at /metrics
        app.MapGet("/", () => new RazorComponentResult<StatusPage>());
        app.MapPost("/bookings", BookAsync);
        app.MapGet("/log.jsonl", (BookingStore store) => Results.Stream(
            output => JsonLines.ExportAsync(store.History, output), "application/jsonl", "log.jsonl"));
        return app;
    }

    /// <summary>The server and its bot are two peers. The server passes on what it gets from any side to all others.</summary>
    private static void AddStores(IServiceCollection services, PeerOptions peer, string folder)
    {
        var inside = new InMemoryNetwork();
        services.AddGossip();
        services.AddBookingStore((provider, o) =>
        {
            List<Func<StoreOptions, StoreOptions>> media =
            [
                o => o.UseTransport(inside.Connect()),
                o => o.UseTcp(provider.GetRequiredService<StreamTransport>()), // the WebSockets of MapGossip
            ];
            if (peer.Listen is not null || peer.Dial.Length > 0) media.Add(o => o.UseTcp(peer.Listen, peer.Dial));
            if (peer.Nats is { } url) media.Add(o => o.UseNats(url));
            return Keep(o, "server").UseTransports([.. media]).UseProjections<Schedule>(provider);
        });
        services.AddKeyedBookingStore(Caretaker.Name, (_, o) => Keep(o, Caretaker.Name).UseTransport(inside.Connect()));

        StoreOptions Keep(StoreOptions options, string name) =>
            options.UseEd25519(Path.Combine(folder, $"{name}.key")).WithoutOwner()
                .UseSqlite(Path.Combine(folder, $"{name}.db")) with { PeerName = name };
    }

    private static void AddTable(IServiceCollection services, string? postgreSql, string file)
    {
        if (!string.IsNullOrEmpty(postgreSql)) CheckConnection(postgreSql);
        services.AddDbContext<TableContext>(options =>
        {
            if (string.IsNullOrEmpty(postgreSql)) options.UseSqlite($"Data Source={file}");
            else options.UseNpgsql(postgreSql);
        });
        services.AddProjection(
            TableContext.Check,
            (TableContext database) => database.Bookings,
            (Schedule schedule) => schedule.Bookings.Values,
            prepare: (database, cancellationToken) => database.PrepareAsync(cancellationToken));
    }

    /// <summary>A text that is no connection string would never work, unlike a server that cannot be reached now.</summary>
    private static void CheckConnection(string postgreSql)
    {
        try
        {
            _ = new NpgsqlConnectionStringBuilder(postgreSql);
        }
        catch (ArgumentException invalid)
        {
            throw new ArgumentException(
                $"ConnectionStrings:PostgreSql has the wrong form: {invalid.Message} Example: Host=127.0.0.1;Database=rooms;Username=alice",
                invalid);
        }
    }

    private static async Task<IResult> BookAsync(
        BookingStore store, [FromForm] string room, [FromForm] DateOnly day, [FromForm] int hour, [FromForm] string title)
    {
        var action = new RoomBooked(Guid.NewGuid(), room, day, hour, title);

        // A late update of another peer can still take the slot.
        return await store.TryDispatchAsync(action) is { } refusal ? refusal.ToProblem(store) : Results.Redirect("/");
    }
}

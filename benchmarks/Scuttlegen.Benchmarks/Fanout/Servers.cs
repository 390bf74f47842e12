using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net.WebSockets;
using System.Security.Claims;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.AspNetCore;
using Scuttlegen.Rooms;
using Scuttlegen.Streams;

namespace Scuttlegen.Benchmarks.Fanout;

/// <summary>The servers on Kestrel, with its default settings. Each prints its port, and its allocated bytes on request.</summary>
internal static class Servers
{
    public static async Task RunAsync(string kind, string folder)
    {
        var builder = WebApplication.CreateSlimBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        builder.Logging.ClearProviders();
        var app = kind switch
        {
            "relay" => CreateRelay(builder, folder: null),
            "floor" => CreateRelay(builder, folder),
            "memory" => CreatePeer(builder, folder: null),
            "sqlite" => CreatePeer(builder, folder),
            _ => CreateHost(builder, folder, hasCheckpoints: kind == "checkpoints"),
        };
        app.Urls.Add("http://127.0.0.1:0");
        await app.StartAsync();
        Console.WriteLine(new Uri(app.Urls.Single()).Port);
        await Task.Factory.StartNew(Report, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        static void Report()
        {
            while (Console.ReadLine() is not null) Console.WriteLine(GC.GetTotalAllocatedBytes());
        }
    }

    /// <summary>Passes each message on to the others in its room. With a folder, a <see cref="Notary"/> confirms it first.</summary>
    private static WebApplication CreateRelay(WebApplicationBuilder builder, string? folder)
    {
        var (app, rooms) = (builder.Build(), new ConcurrentDictionary<string, ImmutableArray<WebSocket>>());
        app.UseWebSockets();
        app.Map("/{room}", async (string room, HttpContext context) =>
        {
            using var socket = await context.WebSockets.AcceptWebSocketAsync();
            rooms.AddOrUpdate(room, [socket], (_, others) => others.Add(socket));
            using var notary = folder is null ? null : new Notary(folder);
            var buffer = new byte[4096].AsMemory();

            // This tells the client that it is in the room.
            await socket.SendAsync(buffer[..1], WebSocketMessageType.Binary, endOfMessage: true, default);
            while (await socket.ReceiveAsync(buffer, default) is { Count: > 0 and var count })
            {
                if (notary?.Confirm(buffer.Span[..count]) is { } confirmation)
                    await socket.SendAsync(confirmation.AsMemory(), WebSocketMessageType.Binary, endOfMessage: true, default);
                foreach (var other in rooms[room])
                {
                    if (other != socket) await other.SendAsync(buffer[..count], WebSocketMessageType.Binary, endOfMessage: true, default);
                }
            }
        });
        return app;
    }

    private static WebApplication CreatePeer(WebApplicationBuilder builder, string? folder)
    {
        var (app, rooms) = (builder.Build(), new ConcurrentDictionary<string, Lazy<Task<StreamTransport>>>());
        app.MapGossip("/{room}", new GossipEndpointOptions
        {
            FindTransport = async context =>
                await rooms.GetOrAdd((string)context.Request.RouteValues["room"]!, room => new(() => OpenAsync(room))).Value,
        });
        return app;

        async Task<StreamTransport> OpenAsync(string room)
        {
            var transport = new StreamTransport(new StreamTransportOptions { MaxConnections = 2000 });
            await TypedNoteStore.OpenAsync(
                o => (folder is null ? o.UseMemory() : o.UseSqlite(Path.Combine(folder, $"{room}.db")))
                    .UseEd25519().WithoutOwner().UseTcp(transport));
            return transport;
        }
    }

    private static WebApplication CreateHost(WebApplicationBuilder builder, string folder, bool hasCheckpoints)
    {
        builder.Services
            .AddRooms<HostedNoteStore, HostedNote>(HostedNoteStore.OpenAsync, o => o.UseEd25519(Path.Combine(folder, "host.key")))
            .UseSqliteFolder(Path.Combine(folder, "rooms"))
            .Configure(o => o with { Checkpoints = hasCheckpoints })
            .Authorize(static async (_, room, services) =>
            {
                var host = services.GetRequiredService<RoomHost<HostedNote>>();
                if (!await host.ExistsAsync(room)) await host.CreateAsync(room);
                return new RoomAccess(AccessRole.Writer, "Typist");
            });
        var app = builder.Build();

        // The token is the user's name.
        app.Use((context, next) =>
        {
            context.User = new(new ClaimsIdentity([new Claim("sub", context.Request.Headers.Authorization.ToString())], "Benchmark"));
            return next(context);
        });
        app.MapRooms<HostedNote>("/rooms");
        return app;
    }
}

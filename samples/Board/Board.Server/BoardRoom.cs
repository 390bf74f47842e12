using System.Security.Claims;
using Scuttlegen;
using Scuttlegen.AspNetCore;
using Scuttlegen.Rooms;
using Scuttlegen.Streams;

namespace Board.Server;

/// <summary>
/// Makes the board the only room of a host, which keeps its log and its pictures. A host usually signs people in and gives them roles.
/// Here the board's owners give roles to keys, so pages and terminals gossip with the room's store directly.
/// </summary>
internal sealed class BoardRoom(Genesis invitation)
{
    private const string Name = "board";

    private StreamTransport _gossip = null!;

    /// <summary>Opens the room's store for the host.</summary>
    public async ValueTask<BoardStore> OpenAsync(Func<StoreOptions, StoreOptions> configure, CancellationToken cancellationToken)
    {
        // Room and genesis are part of all that people have signed, so they stay what they were before the board had a host.
        var store = await BoardStore.OpenAsync(
            o => configure(o).UseTcp(_gossip) with { Room = "", Genesis = invitation }, cancellationToken);
        FirstSteps.Take(store);
        return store;
    }

    /// <summary>Creates the room, or imports the log that version 0.2 has kept, and maps the room's endpoints.</summary>
    public async Task StartAsync(WebApplication app, string earlierLog)
    {
        var rooms = app.Services.GetRequiredService<RoomHost<BoardState>>();
        _gossip = app.Services.GetRequiredService<StreamTransport>();
        await (File.Exists(earlierLog) ? rooms.ImportAsync(Name, earlierLog, invitation) : rooms.CreateAsync(Name));
        await rooms.ReadAsync(Name);
        app.MapGossip(options: new() { FindTransport = ConnectAsync }).AllowAnonymous();

        // Only for files. The host would make a user who reaches its own WebSocket a writer of the board.
        app.UseWhen(context => context.Request.Path.StartsWithSegments($"/rooms/{Name}/files"), files => files.Use(SignInAsVisitor));
        app.MapRooms<BoardState>("/rooms");

        // Reading opens the room again if it has failed, as after a full disk.
        async ValueTask<StreamTransport?> ConnectAsync(HttpContext context)
        {
            await rooms.ReadAsync(Name, context.RequestAborted);
            return _gossip;
        }
    }

    private static Task SignInAsVisitor(HttpContext context, RequestDelegate next)
    {
        context.User = new ClaimsPrincipal(new ClaimsIdentity([new Claim("sub", "visitor")], authenticationType: "Anybody"));
        return next(context);
    }
}

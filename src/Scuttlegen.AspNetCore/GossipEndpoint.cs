using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;

namespace Scuttlegen.AspNetCore;

/// <summary>Answers one request after the other: each becomes a connection of the transport, and lasts as long as that.</summary>
internal sealed class GossipEndpoint(
    Func<HttpContext, ValueTask<StreamTransport?>> findTransport,
    GossipEndpointOptions options,
    IServiceProvider services,
    ILogger<GossipEndpoint> logger)
{
    private readonly WebSocketGate _gate = new(
        "This address is for Scuttlegen stores, which connect to it with a WebSocket.",
        options.AllowedOrigins,
        options.CloseOnAuthenticationExpiration,
        services,
        logger);

    private volatile bool _isChecked;

    public bool UsesSharedTransport => options.FindTransport is null;

    public Task AnswerAsync(HttpContext context)
    {
        // An application without AddGossip was not checked at its start.
        if (!_isChecked) GossipAccess.Check(services);
        _isChecked = true;
        return _gate.AdmitAsync(context, ServeAsync);
    }

    private async Task ServeAsync(HttpContext context, Admission admission)
    {
        if (await findTransport(context).ConfigureAwait(false) is not { } transport)
        {
            await WebSocketGate.RefuseAsync(context, StatusCodes.Status404NotFound, "There is no such room.").ConfigureAwait(false);
            return;
        }

        using var socket = await context.WebSockets.AcceptWebSocketAsync().ConfigureAwait(false);
        var stream = socket.ToStream();
        StreamConnection connection;
        try
        {
            connection = transport.AddConnection(stream, ConnectionFor(context), admission.Remote);
        }
        catch (InvalidOperationException exception)
        {
            // There are too many connections, or the application is stopping.
            logger.ConnectionNotAccepted(exception.Message);
            await stream.DisposeAsync().ConfigureAwait(false);
            return;
        }

        var ending = admission.Ended.Register(() => _ = connection.DisposeAsync().AsTask());
        await using (ending.ConfigureAwait(false)) await connection.Closed.ConfigureAwait(false);
    }

    /// <summary>A path with <c>{room}</c> reaches only that room. If the part is optional and left out, that is the default room.</summary>
    private StreamConnectionOptions ConnectionFor(HttpContext context)
    {
        var namesRoom = (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.GetParameter("room") is not null;
        if (!namesRoom || !UsesSharedTransport) return options.Connection;
        return options.Connection with { Room = context.GetRouteValue("room") as string ?? "" };
    }
}

using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using Scuttlegen.AspNetCore;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>Turns the requests of signed-in users into sessions.</summary>
internal sealed class RoomsEndpoint<TState>(RoomHost<TState> host, ImmutableArray<string> allowedOrigins, IServiceProvider services)
{
    private readonly WebSocketGate _gate = new(
        "This address is for a RoomSet of Scuttlegen, which connects to it with a WebSocket.",
        allowedOrigins,
        closesOnExpiry: true,
        services,
        host.Parts.Logger);

    public Task AnswerAsync(HttpContext context)
    {
        if (SignedInUser.Of(context) is { } user) return _gate.AdmitAsync(context, (_, admission) => ServeAsync(context, admission, user));
        if (SignedInUser.IsSignedIn(context.User)) host.Parts.Logger.UserWithoutId();
        return WebSocketGate.RefuseAsync(context, StatusCodes.Status401Unauthorized, "Sign in first.");
    }

    private async Task ServeAsync(HttpContext context, Admission admission, SignedInUser user)
    {
        user = user with { SignedInAt = user.SignedInAt ?? await SignInTimes.FindInSchemesAsync(context).ConfigureAwait(false) };
        var session = new Session<TState>(host, user, admission.Remote);
        try
        {
            if (!host.Sessions.TryAdd(user.Person, session))
            {
                await WebSocketGate.RefuseAsync(context, StatusCodes.Status429TooManyRequests, "You have too many connections.")
                    .ConfigureAwait(false);
                return;
            }

            var socket = await context.WebSockets.AcceptWebSocketAsync().ConfigureAwait(false);
            var hostName = new UriBuilder("ws", context.Request.Host.Host).Uri.IdnHost;
            await session.RunAsync(socket.ToStream(), hostName, admission.Ended).ConfigureAwait(false);
        }
        finally
        {
            await session.DisposeAsync().ConfigureAwait(false);
            host.Sessions.Remove(user.Person, session);
        }
    }
}

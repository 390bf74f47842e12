using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Scuttlegen.AspNetCore;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>Connects ordinary stores to rooms without access control. Each WebSocket takes part in the room that its path names.</summary>
internal sealed class PeersEndpoint<TState>(RoomHost<TState> host, ImmutableArray<string> allowedOrigins, IServiceProvider services)
{
    public const string Parameter = "room";

    private readonly HostParts<TState> _parts = host.Parts;
    private readonly WebSocketGate _gate = new(
        "This address is for Scuttlegen stores, which connect to it with a WebSocket.",
        [.. allowedOrigins, .. host.Parts.Options.ListOrigins()],
        closesOnExpiry: true,
        services,
        host.Parts.Logger);

    public Task AnswerAsync(HttpContext context) => _gate.AdmitAsync(context, AdmitAsync);

    private async Task AdmitAsync(HttpContext context, Admission admission)
    {
        var room = context.GetRouteValue(Parameter) as string ?? "";
        var transport = new StreamTransport(new() { Referrals = false, TimeProvider = _parts.Time, LoggerFactory = _parts.Loggers });
        var budgeted = _parts.Sending.Add(transport);
        await using var releasing = budgeted.ConfigureAwait(false);
        await using var closing = transport.ConfigureAwait(false);
        var dropped = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Decision? decision;
        ISeat? seat = null;
        try
        {
            decision = RoomMessage.IsName(room) ? await AuthorizeAsync(context, room, admission.Ended).ConfigureAwait(false) : null;
            if (decision?.Access is not null && await host.Rooms.ExistsAsync(room).ConfigureAwait(false))
            {
                seat = await host.Router.EnterAsync(room, key: null, decision, budgeted, () => dropped.TrySetResult(), admission.Ended)
                    .ConfigureAwait(false);
            }
        }
        catch (Exception failure)
        {
            // Authorize is the application's code, and may throw anything. The peer is not told what.
            if (!admission.Ended.IsCancellationRequested) _parts.Logger.RoomNotEntered(failure, room, admission.Remote);
            await WebSocketGate.RefuseAsync(context, StatusCodes.Status503ServiceUnavailable, "The host cannot open the room now.")
                .ConfigureAwait(false);
            return;
        }

        // A forbidden room looks like one that does not exist.
        if (seat is null)
        {
            await WebSocketGate.RefuseAsync(context, StatusCodes.Status404NotFound, "There is no such room.").ConfigureAwait(false);
            return;
        }

        await using var leaving = seat.ConfigureAwait(false);
        var socket = await context.WebSockets.AcceptWebSocketAsync().ConfigureAwait(false);

        // A socket that outlived its request would throw on a timer's thread when its closing times out, and end the process.
        context.Response.RegisterForDispose(socket);
        var closed = transport.AddConnection(socket.ToStream(), remote: admission.Remote).Closed;

        using var end = CancellationTokenSource.CreateLinkedTokenSource(admission.Ended);
        var watching = WatchAccessAsync(context, room, decision!.Access!.Role, end.Token);
        await Task.WhenAny(closed, dropped.Task, watching).ConfigureAwait(false);
        await end.CancelAsync().ConfigureAwait(false);
        await watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Completes when the user's role has changed. The connection then ends, and the peer asks again.</summary>
    private async Task WatchAccessAsync(HttpContext context, string room, AccessRole? role, CancellationToken end)
    {
        using var timer = new PeriodicTimer(HostParts<TState>.RecheckInterval, _parts.Time);
        while (await timer.WaitForNextTickAsync(end).ConfigureAwait(false))
        {
            try
            {
                if ((await AuthorizeAsync(context, room, end).ConfigureAwait(false)).Access?.Role != role) return;
            }
            catch (Exception failure) when (!end.IsCancellationRequested)
            {
                _parts.Logger.AccessNotChecked(failure, room);
            }
        }
    }

    private Task<Decision> AuthorizeAsync(HttpContext context, string room, CancellationToken cancellationToken) =>
        _parts.AuthorizeAsync(new SignedInUser(default, context.User), room, cancellationToken);
}

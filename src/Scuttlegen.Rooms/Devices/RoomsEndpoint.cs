using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.AspNetCore;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>Turns the requests of signed-in users into sessions.</summary>
internal sealed class RoomsEndpoint<TState>(RoomHost<TState> host, ImmutableArray<string> allowedOrigins, IServiceProvider services)
{
    private readonly RoomKind<TState>[] _kinds = [.. services.GetServices<RoomKind<TState>>()];
    private readonly WebSocketGate _gate = new(
        "This address is for a RoomSet of Scuttlegen, which connects to it with a WebSocket.",
        [.. allowedOrigins, .. host.Parts.Options.ListOrigins()],
        closesOnExpiry: true,
        services,
        host.Parts.Logger);

    public async Task AnswerAsync(HttpContext context)
    {
        var user = await host.Parts.Users.ReadAsync(context).ConfigureAwait(false);
        if (user is null && SignedInUser.IsSignedIn(context.User)) host.Parts.Logger.UserWithoutId();
        var identity = IdentityCheck.For(context.User, context.RequestServices);
        if (user is null || (identity is not null && !await HoldsAsync(identity, user, TimeSpan.Zero).ConfigureAwait(false)))
            await WebSocketGate.RefuseAsync(context, StatusCodes.Status401Unauthorized, "Sign in first.").ConfigureAwait(false);
        else
            await _gate.AdmitAsync(context, (_, admission) => AdmitAsync(context, admission, user, identity)).ConfigureAwait(false);
    }

    private async Task AdmitAsync(HttpContext context, Admission admission, SignedInUser user, IdentityCheck? identity)
    {
        try
        {
            user = await host.Parts.Users.ResolveAsync(user).ConfigureAwait(false);
        }
        catch (IOException failure)
        {
            // The session resolves the user again before it accepts the device. It can also tell the device what fails.
            host.Parts.Logger.SessionFailed(failure, admission.Remote);
        }

        using var served = new CancellationTokenSource();
        var watching = identity is null ? Task.CompletedTask : WatchAsync(identity, user, admission, served.Token);
        try
        {
            await ServeAsync(context, admission, user).ConfigureAwait(false);
        }
        finally
        {
            await served.CancelAsync().ConfigureAwait(false);
            await watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Ends a connection when Identity would refuse its cookie, or give it other claims.</summary>
    private async Task WatchAsync(IdentityCheck identity, SignedInUser user, Admission admission, CancellationToken stop)
    {
        var time = host.Parts.Time;
        var start = time.GetUtcNow();
        using var timer = new PeriodicTimer(HostParts<TState>.RecheckInterval, time);
        while (await timer.WaitForNextTickAsync(stop).ConfigureAwait(false))
        {
            try
            {
                if (!await HoldsAsync(identity, user, time.GetUtcNow() - start).WaitAsync(stop).ConfigureAwait(false)) admission.End();
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                host.Parts.Logger.StampNotChecked(failure, admission.Remote);
            }
        }
    }

    // The request's own scope would answer from its cache.
    private async Task<bool> HoldsAsync(IdentityCheck identity, SignedInUser user, TimeSpan age)
    {
        var holds = false;
        await host.Parts.InScopeAsync(async scope => holds = await identity.HoldsAsync(user, age, scope).ConfigureAwait(false))
            .ConfigureAwait(false);
        return holds;
    }

    private async Task ServeAsync(HttpContext context, Admission admission, SignedInUser user)
    {
        var session = new Session<TState>(host, user, admission.Remote) { Kinds = [.. _kinds.Select(static kind => kind.Name)] };
        List<Task> others = [];
        try
        {
            if (!user.Persons.All(person => host.Sessions.TryAdd(person, session)))
            {
                await WebSocketGate.RefuseAsync(context, StatusCodes.Status429TooManyRequests, "You have too many connections.")
                    .ConfigureAwait(false);
                return;
            }

            var socket = await context.WebSockets.AcceptWebSocketAsync().ConfigureAwait(false);

            // A socket that outlived its request would throw on a timer's thread when its closing times out, and end the process.
            context.Response.RegisterForDispose(socket);
            var hostName = new UriBuilder("ws", context.Request.Host.Host).Uri.IdnHost;
            foreach (var kind in _kinds)
                others.Add(await kind.StartAsync(context, admission, session.Transport, hostName).ConfigureAwait(false));
            await session.RunAsync(socket.ToStream(), hostName, admission.Ended).ConfigureAwait(false);
        }
        finally
        {
            admission.End();
            await Task.WhenAll(others).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await session.DisposeAsync().ConfigureAwait(false);
            foreach (var person in user.Persons) host.Sessions.Remove(person, session);
        }

        await Task.WhenAll(others).ConfigureAwait(false);
    }
}

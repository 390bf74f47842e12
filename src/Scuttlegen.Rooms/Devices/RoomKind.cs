using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.AspNetCore;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>The rooms of another host, which are served on the connections of the rooms of <typeparamref name="TOwner"/>.</summary>
internal abstract class RoomKind<TOwner>(string name)
{
    public string Name => name;

    public abstract void MapFilesAt(IEndpointRouteBuilder routes);

    /// <summary>Reads the request, and starts a session on its connection.</summary>
    /// <returns>The running session. It ends with the admission, and the admission ends with it.</returns>
    public abstract Task<Task> StartAsync(HttpContext context, Admission admission, StreamTransport connection, string hostName);
}

/// <inheritdoc/>
internal sealed class RoomKind<TOwner, TState>(string name) : RoomKind<TOwner>(name)
{
    public override void MapFilesAt(IEndpointRouteBuilder routes) =>
        new FilesEndpoint<TState>(routes.ServiceProvider.GetRequiredService<RoomHost<TState>>()).MapAt(routes, $"_{Name}/{{room}}/files");

    public override async Task<Task> StartAsync(HttpContext context, Admission admission, StreamTransport connection, string hostName)
    {
        var host = context.RequestServices.GetRequiredService<RoomHost<TState>>();
        if (await host.Parts.Users.ReadAsync(context).ConfigureAwait(false) is { } presented) return RunAsync();
        host.Parts.Logger.UserWithoutId();
        return Task.CompletedTask;

        async Task RunAsync()
        {
            try
            {
                // After a refusal, the other kinds go on for a while. Then the device connects again, perhaps with another sign-in.
                if (await TryServeAsync().ConfigureAwait(false)) return;
                await Task.Delay(TimeSpan.FromSeconds(30), host.Parts.Time, admission.Ended)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            finally
            {
                admission.End();
            }
        }

        async Task<bool> TryServeAsync()
        {
            SignedInUser user;
            try
            {
                user = await host.Parts.Users.ResolveAsync(presented).ConfigureAwait(false);
            }
            catch (IOException failure)
            {
                host.Parts.Logger.SessionFailed(failure, admission.Remote);
                return false;
            }

            var session = new Session<TState>(host, user, admission.Remote, connection);
            try
            {
                return user.Persons.All(person => host.Sessions.TryAdd(person, session))
                    && await session.RunAsKindAsync(Name, hostName, admission.Ended).ConfigureAwait(false);
            }
            finally
            {
                await session.DisposeAsync().ConfigureAwait(false);
                foreach (var person in user.Persons) host.Sessions.Remove(person, session);
            }
        }
    }
}

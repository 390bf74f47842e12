using System.Collections.Concurrent;
using System.Security.Claims;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Rooms;

/// <summary>
/// Asks <c>Authorize</c> and <c>ListRooms</c>. They get the user's claims but never a request, so that a connection and a recheck give the
/// same answer. Services that expect a request then find no tenant, so the log names the hooks that can set it.
/// </summary>
internal sealed class UserQuestions<TState>(RoomSettings<TState> settings, RoomScopes scopes, IServiceProvider services, ILogger logger)
{
    // ListRooms has no room to pass to PrepareScope.
    private readonly RoomScopes _withoutRoom = new(services, prepare: null);
    private readonly bool _mayReadRequest = services.GetService<IHttpContextAccessor>() is not null;
    private readonly ConcurrentDictionary<string, bool> _explained = [];

    public void WarnOfMissingHooks()
    {
        if (!_mayReadRequest) return;
        var hasRoomWork = !settings.Duties.IsEmpty || settings is not { Effects: [], Projections: [], KeptFiles: [], TakeWork: null };
        List<string> missing = [];
        if (settings.PrepareUserScope is null && (settings.ListRooms is not null || !scopes.ArePrepared))
            missing.Add("PrepareUserScope for Authorize and ListRooms");
        if (hasRoomWork && !scopes.ArePrepared) missing.Add("PrepareScope for the work of rooms");
        if (missing is not []) logger.ScopesNotPrepared(typeof(TState).Name, string.Join(", and ", missing));
    }

    public async Task<RoomAccess?> AuthorizeAsync(ClaimsPrincipal user, string room)
    {
        var access = await scopes.RunAsync(room, userId: null, scope => AskAsync(user, scope, () => settings.Authorize!(user, room, scope)))
            .ConfigureAwait(false);
        if (access is null) ExplainRefusal(nameof(settings.Authorize));
        return access;
    }

    /// <summary>Returns up to <paramref name="count"/> different names.</summary>
    public async Task<List<string>> ListRoomsAsync(ClaimsPrincipal user, int count)
    {
        var list = settings.ListRooms ?? throw new InvalidOperationException("Call ListRooms after AddRooms.");
        var names = await _withoutRoom.RunAsync("", userId: null, scope => AskAsync(user, scope, () => ReadAsync(scope)))
            .ConfigureAwait(false);
        if (names is []) ExplainRefusal(nameof(settings.ListRooms));
        return names;

        // The result may be a query, which runs only when it is read.
        async Task<List<string>> ReadAsync(IServiceProvider scope) =>
            [.. (await list(user, scope).ConfigureAwait(false)).Distinct().Take(count)];
    }

    private Task<T> AskAsync<T>(ClaimsPrincipal user, IServiceProvider scope, Func<Task<T>> ask) => settings.PrepareUserScope is { } prepare
        ? RoomScopes.RunInHookAsync(static how => $"The hook of PrepareUserScope {how}.", next => prepare(user, scope, next), ask)
        : ask();

    /// <summary>Most refusals are meant. The host cannot see whether an application reads an <c>AsyncLocal</c> of its own.</summary>
    private void ExplainRefusal(string callback)
    {
        if (settings.PrepareUserScope is not null || !_explained.TryAdd(callback, true)) return;
        if (_mayReadRequest) logger.RefusedWithoutRequest(callback, typeof(TState).Name);
        else logger.RefusedWithoutAmbientValues(callback, typeof(TState).Name);
    }
}

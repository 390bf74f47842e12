using System.Collections.Concurrent;
using System.Security.Claims;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Users;

/// <summary><c>Authorize</c> and <c>ListRooms</c> of an application whose services take their tenant from the request.</summary>
public sealed class UserScopeTests : IAsyncDisposable
{
    private const string AtStart = "set these with PrepareUserScope", Room = "ann-mill";

    private readonly Company _company = new();
    private readonly ConcurrentQueue<string> _seen = [];

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_hook_gives_both_functions_the_tenant_of_the_user_on_connections_and_rechecks(bool preparesRooms)
    {
        await StartAsync(hasAccessor: true, preparesRooms, static rooms => rooms.PrepareUserScope(static async (user, services, next) =>
        {
            await Task.Yield();
            services.GetRequiredService<Tenant>().Id = user.FindFirstValue("sub");
            await next();
        }));
        await using var ann = _company.Device("ann");
        await using var bob = _company.Device("bob");

        await ann.FollowListedAsync(Soon);
        await Waiting.UntilAsync(async () => await ann.ListAsync(Soon) is [_]);
        await ann.OpenAsync(Room, Soon);
        await Assert.ThrowsAsync<UnauthorizedAccessException>(async () => await bob.OpenAsync(Room, Soon));
        Assert.Equal(["ann authorize ann", "ann list ann", "bob authorize bob"], _seen.Distinct().Order());

        _seen.Clear();
        await _company.Host.RecheckUserAsync("ann", Soon);
        await Waiting.UntilAsync(() => _seen.Contains("ann authorize ann") && _seen.Contains("ann list ann"));
        Assert.Equal(0, _company.Log.Count(LogLevel.Warning, "Scope"));
    }

    [Theory]
    [InlineData(true, LogLevel.Warning)]
    [InlineData(false, LogLevel.Information)]
    public async Task Without_the_hook_the_first_refusal_and_the_first_empty_list_name_it(bool hasAccessor, LogLevel level)
    {
        await StartAsync(hasAccessor, preparesRooms: false);
        await using var ann = _company.Device("ann");
        await using var bob = _company.Device("bob");

        await ann.FollowListedAsync(Soon);
        await Assert.ThrowsAsync<UnauthorizedAccessException>(async () => await ann.OpenAsync(Room, Soon));
        await Assert.ThrowsAsync<UnauthorizedAccessException>(async () => await bob.OpenAsync(Room, Soon));

        await Waiting.UntilAsync(() => _company.Log.Count(level, "ListRooms of 'Site' has given a user no room") == 1);
        Assert.Equal(1, _company.Log.Count(level, "Authorize of 'Site' has given a user no room"));
        Assert.Equal(hasAccessor ? 3 : 0, _company.Log.Count(LogLevel.Warning, "PrepareUserScope"));
    }

    [Fact]
    public async Task The_hook_for_rooms_is_not_called_for_the_list_and_does_not_end_the_warning()
    {
        await StartAsync(hasAccessor: true, preparesRooms: true);
        await using var ann = _company.Device("ann");

        await ann.FollowListedAsync(Soon);

        await Waiting.UntilAsync(() => !_seen.IsEmpty);
        Assert.Equal("ann list nobody", _seen.First());
        Assert.Equal(1, _company.Log.Count(LogLevel.Warning, AtStart));
    }

    private Task<Company> StartAsync(bool hasAccessor, bool preparesRooms, Action<RoomsBuilder<Site>>? configure = null)
    {
        _company.Configure = (rooms, services) =>
        {
            if (hasAccessor) services.AddHttpContextAccessor();
            services.AddScoped(static all => new Tenant { Id = all.GetService<IHttpContextAccessor>()?.HttpContext?.TraceIdentifier });
            rooms.Authorize((user, room, scope) =>
                    Task.FromResult(Find("authorize", user, scope).Contains(room) ? new RoomAccess(AccessRole.Writer, "A rep") : null))
                .ListRooms((user, scope) => Task.FromResult(Find("list", user, scope)));
            if (preparesRooms) rooms.PrepareScope(PrepareRoom);
            configure?.Invoke(rooms);
        };
        return _company.StartAsync(Room);

        static Task PrepareRoom(RoomScope scope, Func<Task> next)
        {
            scope.Services.GetRequiredService<Tenant>().Id = scope.Room.Split('-')[0];
            return next();
        }
    }

    /// <summary>Runs only when it is read, as a query does.</summary>
    private IEnumerable<string> Find(string work, ClaimsPrincipal user, IServiceProvider services)
    {
        var tenant = services.GetRequiredService<Tenant>().Id;
        _seen.Enqueue($"{user.FindFirstValue("sub")} {work} {tenant ?? "nobody"}");
        if (tenant == "ann") yield return Room;
    }

    private sealed class Tenant
    {
        public string? Id { get; set; }
    }
}

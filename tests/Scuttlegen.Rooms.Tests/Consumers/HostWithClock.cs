using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Scuttlegen.Rooms.Tests.Consumers;

/// <summary>Tests of a host with one room. Its clock stands still, so no pause ends and no room closes by itself.</summary>
public abstract class HostWithClock : IAsyncDisposable
{
    protected const string Room = "harbour";

    private protected Company Company { get; } = new();

    protected static CancellationToken Soon => Company.Soon;

    protected FakeTimeProvider Time { get; } = new(DateTimeOffset.UtcNow);

    protected RoomHost<Site> Host => Company.Host;

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return Company.DisposeAsync();
    }

    /// <summary>Starts the host, in place of a running one.</summary>
    protected async Task DeployAsync(Action<RoomsBuilder<Site>>? configure = null)
    {
        await Company.StopAsync();
        Company.Configure = (rooms, services) =>
        {
            services.AddSingleton<TimeProvider>(Time);
            configure?.Invoke(rooms);
        };
        await Company.StartAsync(Room);
    }

    protected async Task AcceptAsync(params IGossipAction[] actions)
    {
        foreach (var action in actions) Assert.Null(await Host.DispatchAsync(Room, action, Soon));
    }

    protected async Task<Store<Site>> OpenStoreAsync()
    {
        using var use = await Host.Rooms.UseAsync(Room, isVisit: true, Soon);
        return use.Room.Store;
    }

    protected Task WhenDoneAsync() => Waiting.UntilAsync(() => Host.Rooms.List() is [{ IsDone: true }]);

    protected async Task<StuckWork> WhenStuckAsync(string? cause = null)
    {
        StuckWork? found = null;
        await Waiting.UntilAsync(async () => (found = (await Host.ListStuckAsync(Soon)).SingleOrDefault(Fits)) is not null);
        return found!;

        bool Fits(StuckWork work) => cause is null || work.Cause == cause;
    }

    protected async Task AssertHealthAsync(string status) =>
        Assert.StartsWith(status, await Company.CheckHealthAsync(), StringComparison.Ordinal);
}

using Microsoft.Extensions.Logging;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Accidents;

/// <summary>The authority stores since when it waits for updates, also if the storage fails for a while.</summary>
public sealed class StoredWaitTests : IAsyncDisposable
{
    private readonly Room _room = new();
    private readonly RunningClock _clock = new();
    private readonly LogRecorder _log = new();
    private readonly SideStorage _storage = new(Room.Peer(Room.Server));

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private int Failures => _log.Count(LogLevel.Warning, "The authority's waits");

    public ValueTask DisposeAsync()
    {
        _log.Dispose();
        return _storage.DisposeAsync();
    }

    [Fact]
    public async Task A_failed_write_is_repeated()
    {
        await using var server = await FailOnceAsync();

        _storage.FailsAfter = int.MaxValue;
        await PassMinuteAsync(server);

        await Eventually.Holds(() => _storage.ReadValueAsync("order/waits", Cancel).AsTask().Result is not null);
    }

    [Fact]
    public async Task Closing_repeats_a_failed_write_only_once()
    {
        var server = await FailOnceAsync();

        await server.DisposeAsync();

        Assert.Equal(2, Failures);
    }

    /// <summary>Opens an authority that waits for an update of a blocked author, and has failed to store that wait.</summary>
    private async Task<TheatreStore> FailOnceAsync()
    {
        await using var ann = await TheatreStore.OpenAsync(_room.Join(2), Cancel);
        await using var bob = await TheatreStore.OpenAsync(_room.Join(3), Cancel);
        ann.Dispatch(new Booked(1, "Ann"));
        await Eventually.Holds(() => bob.State.Hall.Seats.Count == 1);
        await bob.DispatchAsync(new Renamed(1, "Bob"), Cancel);

        var join = _room.Join(Room.Server, _storage);
        var server = await TheatreStore.OpenAsync(
            options => join(options) with { Blocked = [Room.Peer(2)], TimeProvider = _clock, LoggerFactory = _log }, Cancel);
        await Eventually.Holds(() => server.Driver.Access.Read(static replica => replica.Order!.Waits!.ToBytes().Length > 0));
        _storage.FailsAfter = 0;
        await PassMinuteAsync(server);
        await Eventually.Holds(() => Failures == 1);
        return server;
    }

    private Task PassMinuteAsync(TheatreStore server)
    {
        _clock.Jump(TimeSpan.FromMinutes(1));
        return server.Driver.WhenStoredAsync(CancellationToken.None);
    }
}

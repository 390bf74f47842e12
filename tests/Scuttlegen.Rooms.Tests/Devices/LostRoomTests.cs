using Microsoft.Extensions.Time.Testing;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class LostRoomTests : IAsyncDisposable
{
    private readonly Company _company = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Theory, Slow]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Unsent_work_in_refused_rooms_does_not_hold_up_other_rooms(bool authorizeThrows)
    {
        string[] lost = [.. Enumerable.Range(0, 17).Select(static i => $"lost{i}")], all = [.. lost, "own"];
        await _company.StartAsync(all);
        await using (var before = _company.Device("ann-laptop"))
        {
            var leases = await Task.WhenAll(all.Select(room => before.OpenAsync(room, Soon)));
            await _company.StopAsync();
            foreach (var lease in leases) lease.Store.Dispatch(new Found("rust"));
        }

        foreach (var room in lost) _company.Access[("ann", room)] = () => authorizeThrows ? throw new TimeoutException() : null;
        await _company.StartAsync();

        // The set's own clock stands still, so it never runs out of patience.
        _company.ConfigureDevices = static o => o.Room.Length == 0 ? o with { TimeProvider = new FakeTimeProvider() } : o;
        await using var ann = _company.Device("ann-laptop", configure: static o => o with { TimeProvider = TimeProvider.System });
        await Waiting.UntilAsync(async () => (await ann.ListAsync(Soon)).Contains(("own", 0, 0)));
        Assert.Equal("rust by ann", (await _company.Host.ReadAsync("own", Soon)).ToString());
    }

    [Fact]
    public async Task A_room_opens_before_the_host_has_checked_the_followed_ones()
    {
        var isOpen = new TaskCompletionSource();
        _company.Configure = (rooms, _) => rooms.Authorize(async (_, room, _) =>
        {
            if (room == "own") isOpen.TrySetResult();
            if (!room.StartsWith("lost", StringComparison.Ordinal)) return new RoomAccess(AccessRole.Writer, "ann");

            // All of these slow checks together would take longer than the test waits.
            await isOpen.Task.WaitAsync(TimeSpan.FromMilliseconds(200)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return null;
        });
        await _company.StartAsync("first", "own");
        await using var ann = _company.Device("ann-laptop");
        await ann.OpenAsync("first", Soon);
        await ann.FollowAsync(Enumerable.Range(0, 1000).Select(static i => $"lost{i}"), Soon);
        Assert.Null(await (await ann.OpenAsync("own", Soon)).Store.DecideAsync(new Found("rust")));
    }
}

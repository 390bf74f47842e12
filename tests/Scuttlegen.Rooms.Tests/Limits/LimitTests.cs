using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Limits;

public sealed class LimitTests : IAsyncDisposable
{
    private readonly Company _company = new();
    private readonly RunningClock _clock = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task A_person_over_the_rate_waits_on_all_devices_and_loses_nothing()
    {
        await StartAsync(new() { BytesPerSecondPerPerson = 10 });
        await using RoomSet<SiteStore> laptop = _company.Device("ann-laptop"), phone = _company.Device("ann-phone");
        await using var bob = _company.Device("bob-phone");
        Assert.Null(await (await laptop.OpenAsync("mill", Soon)).Store.DecideAsync(new Dropped(new('x', 20_000))));

        var waiting = (await phone.OpenAsync("dock", Soon)).Store.DecideAsync(new Found("rust"));
        await Waiting.UntilAsync(() => waiting.IsCompleted || _company.Log.Count(LogLevel.Warning, "BytesPerSecondPerPerson") > 0);
        Assert.Null(await (await bob.OpenAsync("dock", Soon)).Store.DecideAsync(new Found("leak")));
        Assert.False(waiting.IsCompleted);

        _clock.Jump(TimeSpan.FromHours(1));
        Assert.Null(await waiting);
    }

    [Fact]
    public async Task A_full_room_says_so_lets_people_in_and_can_shrink()
    {
        await StartAsync(new() { MaxStateBytes = 10_000 });
        await using RoomSet<SiteStore> ann = _company.Device("ann-laptop"), bob = _company.Device("bob-phone");
        var store = (await ann.OpenAsync("mill", Soon)).Store;
        var text = new string('x', 3000);
        var verdicts = await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => store.DecideAsync(new Found(text))));
        Assert.All(verdicts[..4], Assert.Null);
        Assert.All(verdicts[4..], static cause => Assert.Contains("the room is full", cause!.Message, StringComparison.Ordinal));
        await _company.HealthSaysAsync("mill: It is full");
        await Waiting.UntilAsync(() => store.Sync.Status.Cause == Sync.SyncCause.RoomFull);

        await _company.StopAsync();
        await _company.StartAsync();
        var other = (await bob.OpenAsync("mill", Soon)).Store;
        await Waiting.UntilAsync(() => other.State.Access.IsDevice(other.Source.Peer));
        Assert.NotNull(await other.DecideAsync(new Found("rust")));
        Assert.Null(await other.DecideAsync(new Dropped(text)));
        Assert.Null(await other.DecideAsync(new Found("rust")));
        await _company.HealthSaysAsync("Healthy");
    }

    private Task<Company> StartAsync(RoomHostOptions options)
    {
        _company.Configure = (rooms, services) =>
        {
            services.AddSingleton<TimeProvider>(_clock);
            rooms.Configure(_ => options);
        };
        return _company.StartAsync("mill", "dock");
    }
}

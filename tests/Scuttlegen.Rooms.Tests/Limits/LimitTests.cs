using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Sync;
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

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public async Task Only_the_device_that_a_rate_holds_back_shows_that(bool hasAuthority, bool isQuota)
    {
        _company.HasAuthority = hasAuthority;
        if (isQuota) _company.ConfigureRooms = static o => o with { Quotas = new() { BytesPerSecond = 10 } };
        await StartAsync(isQuota ? new() : new() { BytesPerSecondPerPerson = 10 });
        await (hasAuthority ? RunAsync<SiteStore>(SiteStore.OpenAsync) : RunAsync<PlainSiteStore>(PlainSiteStore.OpenAsync));

        async Task RunAsync<TStore>(Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> open)
            where TStore : Store<Site>
        {
            await using RoomSet<TStore> laptop = _company.Device(open, "ann-laptop"), phone = _company.Device(open, "bob-phone");
            var (ann, bob) = ((await laptop.OpenAsync("mill", Soon)).Store, (await phone.OpenAsync("mill", Soon)).Store);
            await ExceedRateAsync(ann);
            Assert.Equal((SyncPhase.Stalled, 1), (ann.Sync.Status.Phase, ann.Sync.Status.PendingCount));

            var heard = bob.Sync.Status.LastContact;
            await Waiting.UntilAsync(() => bob.Sync.Status.LastContact > heard);
            bob.Dispatch([new Found("leak")]);
            Assert.Equal(SyncCause.None, bob.Sync.Status.Cause);

            _clock.Jump(TimeSpan.FromHours(1));
            await ann.Sync.WhenUpToDateAsync(Soon);
            Assert.Equal(SyncCause.None, ann.Sync.Status.Cause);
        }
    }

    [Fact]
    public async Task A_sign_out_waits_for_throttled_work()
    {
        await StartAsync(new() { BytesPerSecondPerPerson = 10 });
        await using var ann = _company.Device("ann-laptop");
        var store = (await ann.OpenAsync("mill", Soon)).Store;
        await ExceedRateAsync(store);
        var signingOut = ann.SignOutAsync(UnsentWork.Send, Soon);
        await HearTwoHeartbeatsAsync(store, () => signingOut.IsCompleted);
        _clock.Jump(TimeSpan.FromHours(1));
        Assert.True(await signingOut);
        Assert.Equal("rust by ann", (await _company.Host.ReadAsync("mill", Soon)).ToString());
    }

    [Fact]
    public async Task A_closed_room_stays_in_sync_while_it_is_throttled()
    {
        await StartAsync(new() { BytesPerSecondPerPerson = 10 });
        var stores = new ConcurrentQueue<SiteStore>();
        await using var ann = _company.Device<SiteStore>(OpenAsync, "ann-laptop");
        await using (var lease = await ann.OpenAsync("mill", Soon)) await ExceedRateAsync(lease.Store);
        await Waiting.UntilAsync(() => stores.ToArray() is [_, { Sync.Status.Cause: SyncCause.Throttled }]);
        var background = stores.Last();
        await HearTwoHeartbeatsAsync(background, () => background.Sync.Status.Phase == SyncPhase.Offline);
        Assert.Equal(SyncCause.Throttled, background.Sync.Status.Cause);

        async ValueTask<SiteStore> OpenAsync(Func<StoreOptions, StoreOptions> configure, CancellationToken cancellationToken)
        {
            var store = await SiteStore.OpenAsync(configure, cancellationToken);
            stores.Enqueue(store);
            return store;
        }
    }

    [Fact]
    public void The_reserve_serves_a_person_who_writes_alone_until_it_is_used_up()
    {
        var time = new FakeTimeProvider();
        var rates = new WriteRates(bytesPerSecond: 1, reserveBytesPerDay: 1000, time);
        PeerId ann = SignedInUser.PersonOf("", "ann"), bob = SignedInUser.PersonOf("", "bob");
        rates.Take(ann, 200);
        rates.Take(ann, 900);
        Assert.Equal(TimeSpan.Zero, rates.FindWait(ann));

        // Bytes from the reserve do not lengthen the wait.
        rates.Take(bob, 1);
        Assert.Equal(TimeSpan.FromSeconds(80), rates.FindWait(ann));
        time.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal(TimeSpan.Zero, rates.FindWait(ann));
        rates.Take(ann, 101);
        Assert.Equal(TimeSpan.FromSeconds(75), rates.FindWait(ann));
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
        await Waiting.UntilAsync(() => store.Sync.Status.Cause == SyncCause.RoomFull);

        await _company.StopAsync();
        await _company.StartAsync();
        var other = (await bob.OpenAsync("mill", Soon)).Store;
        await Waiting.UntilAsync(() => other.State.Access.IsDevice(other.Source.Peer));
        Assert.NotNull(await other.DecideAsync(new Found("rust")));
        Assert.Null(await other.DecideAsync(new Dropped(text)));
        Assert.Null(await other.DecideAsync(new Found("rust")));
        await _company.HealthSaysAsync("Healthy");
    }

    private static async Task ExceedRateAsync(Store<Site> store)
    {
        store.Dispatch([new Dropped(new('x', 20_000))]);
        await store.Sync.WhenUpToDateAsync(Soon);
        store.Dispatch([new Found("rust")]);
        await Waiting.UntilAsync(() => store.Sync.Status.Cause == SyncCause.Throttled, () => store.Sync.Status.ToString());
    }

    /// <summary>Waits for long enough that a device would have given up a room that is stalled for another cause.</summary>
    private static Task HearTwoHeartbeatsAsync(SiteStore store, Func<bool> hasGivenUp)
    {
        var until = store.Sync.Status.LastContact + TimeSpan.FromSeconds(1.5);
        return Waiting.UntilAsync(() => hasGivenUp() || store.Sync.Status.LastContact > until);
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

using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Accidents;

public sealed class AuthorityClockTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_server_that_may_not_confirm_takes_back_the_stamps_of_its_wrong_clock()
    {
        var (room, clock) = (new Room(), new RunningClock { DaysAhead = 365 });
        await using var server = await DriveStore.OpenAsync(room.Join(Room.Server), Cancel);
        await using var standby = await DriveStore.OpenAsync(
            options => room.Join(2)(options) with { IsAuthority = true, TimeProvider = clock }, Cancel);
        await standby.DispatchAsync(new Moved("x", "y"), Cancel);

        clock.DaysAhead = 0;
        await Eventually.Holds(() => server.ConfirmedState.Last == "y/x");
    }

    [Theory]
    [InlineData(0, -2)]
    [InlineData(31, 0)]
    public async Task A_device_without_signatures_takes_a_cut_that_is_far_ahead_of_its_clock(int serverDaysAhead, int phoneDaysAhead)
    {
        var room = new Room();
        await using var server = await DriveStore.OpenAsync(Unsigned(isAuthority: true, serverDaysAhead), Cancel);
        await server.Sync.WhenConfirmedAsync(server.Dispatch(new Moved("x", "y")), Cancel);
        Assert.NotNull(await server.CutAsync(Room.Everything, Cancel));

        await using var phone = await DriveStore.OpenAsync(Unsigned(isAuthority: false, phoneDaysAhead), Cancel);
        await Eventually.Holds(() => phone.ConfirmedState.Last == "y/x");
        Assert.Null(await phone.Sync.WhenConfirmedAsync(phone.Dispatch(new Created()), Cancel));

        Func<StoreOptions, StoreOptions> Unsigned(bool isAuthority, int daysAhead) => options =>
            options.AllowUnsigned().UseTransport(room.Network.Connect()) with
            {
                IsAuthority = isAuthority,
                TimeProvider = new RunningClock { DaysAhead = daysAhead },
            };
    }
}

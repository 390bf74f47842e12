using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests;

public sealed class ForgottenRejectionTests
{
    private readonly Room _room = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Erasing_cuts_keep_a_rejection_until_its_author_has_the_snapshot()
    {
        await using var server = await TheatreStore.OpenAsync(_room.Join(Room.Server), Cancel);
        await using var device = await TheatreStore.OpenAsync(_room.Join(2), Cancel);
        await device.Sync.WhenConfirmedAsync(device.Dispatch(new Booked(1, "Ann")), Cancel);
        var taken = device.Dispatch(new Booked(1, "Bob"));
        Assert.NotNull(await device.Sync.WhenConfirmedAsync(taken, Cancel));
        await BookAndEraseAsync(server, seat: 2);
        await BookAndEraseAsync(server, seat: 3);
        Assert.NotNull(await server.Sync.WhenConfirmedAsync(taken, Cancel));

        await Eventually.Holds(() => device.Driver.Access.Read(static replica => replica.Cut?.Record.Number) == 2);
        await BookAndEraseAsync(device, seat: 4);
        Assert.Empty(server.Driver.Access.Read(static replica => replica.Order!.Start.Covered.Rejections));
        Assert.NotNull(await device.Sync.WhenConfirmedAsync(taken, Cancel));

        async Task BookAndEraseAsync(TheatreStore author, int seat)
        {
            await author.Sync.WhenConfirmedAsync(author.Dispatch(new Booked(seat, "Cy")), Cancel);
            Assert.NotNull(await server.CutAsync(Room.Everything with { Remember = TimeSpan.Zero }, Cancel));
        }
    }
}

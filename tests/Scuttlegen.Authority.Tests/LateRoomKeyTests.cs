using Scuttlegen.Authority.Tests.Accidents;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests;

public sealed class LateRoomKeyTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_standby_awaits_no_verdict_on_a_confirmation_once_it_has_the_room_key()
    {
        var room = new Room { IsEncrypted = true };
        await using var server = await DriveStore.OpenAsync(room.Join(Room.Server), Cancel);
        Assert.Null(await server.Sync.WhenConfirmedAsync(server.Dispatch(new Moved("x", "y")), Cancel));
        using var cipher = new TestCipher(seed: 2, 2);
        var join = room.Join(Room.Server, isAuthority: false);
        await using var standby = await DriveStore.OpenAsync(o => join(o) with { RoomCipherFactory = _ => cipher }, Cancel);

        // It cannot tell the confirmation from the update.
        await WhenPendingAsync(2);
        cipher.Add(1);

        await Room.ConfirmedAsync(1, standby);
        await WhenPendingAsync(0);

        Task WhenPendingAsync(int count) =>
            Eventually.Holds(() => standby.Sync.Status.PendingCount == count, () => $"{standby.Sync.Status.PendingCount} are pending");
    }
}

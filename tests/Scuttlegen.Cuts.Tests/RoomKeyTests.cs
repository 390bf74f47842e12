using System.Text;
using Scuttlegen.Tests;

namespace Scuttlegen.Cuts.Tests;

/// <summary>Cuts in a room with a key.</summary>
public sealed class RoomKeyTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static ValueTask<PadStore> OpenAsync(InMemoryNetwork? network, TestCipher cipher, IFeedStorage? disk = null) =>
        Pads.OpenAsync(network, disk, o => o.UseRoomCipher(_ => cipher));

    [Fact]
    public async Task A_peer_without_the_key_goes_on_and_adopts_the_cut_when_it_gets_the_key()
    {
        var network = new InMemoryNetwork();
        var disk = new InMemoryFeedStorage();
        await using var owner = await OpenAsync(network, new TestCipher(1, 1, 2), disk);
        var keys = new TestCipher(2, 2);
        await using var guest = await OpenAsync(network, keys);
        var events = Pads.Listen(guest);
        owner.Dispatch(new LineAdded("between us"));
        await owner.CutAsync(Pads.Everything, Cancel);
        Assert.Equal(-1, (await disk.ReadCutAsync(Cancel))!.Snapshot.Span.IndexOf(Encoding.UTF8.GetBytes("between us")));
        await Eventually.Holds(() => events().OfType<CutNotReadable>().Any());
        Assert.Contains("room key", events().OfType<CutNotReadable>().First().Message, StringComparison.Ordinal);

        guest.Dispatch(new LineAdded("from the guest"));
        await Eventually.Holds(() => owner.State.Lines.Count == 2);
        Assert.Equal(["from the guest"], guest.State.Lines);
        Assert.Equal(events().OfType<CutNotReadable>().Single(), guest.Health.UnreadableCut);
        Assert.Null(guest.Health.UpgradeNeeded);

        keys.Add(1);
        await Pads.AgreeAsync(owner, guest);
        Assert.Null(guest.Health.UnreadableCut);
        Assert.Equal(["between us", "from the guest"], guest.State.Lines);
    }

    [Fact]
    public async Task A_peer_that_lacks_a_key_does_not_cut()
    {
        var network = new InMemoryNetwork();
        await using var owner = await OpenAsync(network, new TestCipher(1, 1));
        await using var guest = await OpenAsync(network, new TestCipher(2, 2));
        guest.Dispatch(new LineAdded("locked"));
        await Eventually.Holds(() => owner.Statistics.BatchesUndecryptable == 1);
        var refused = await Assert.ThrowsAsync<CutRefusedException>(() => owner.CutAsync(Pads.Everything, Cancel).AsTask());
        Assert.Contains("key", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>Its first updates are deleted, and it cannot read the snapshot. New updates must not take their sequences.</summary>
    [Fact]
    public async Task A_peer_that_lost_its_key_after_a_cut_can_still_write()
    {
        var network = new InMemoryNetwork();
        var disk = new InMemoryFeedStorage();
        await using var owner = await OpenAsync(network, new TestCipher(1, 1, 2));
        await using (var guest = await OpenAsync(network, new TestCipher(2, 1), disk))
        {
            guest.Dispatch(new LineAdded("a"));
            guest.Dispatch(new LineAdded("b"));
            await Pads.AgreeAsync(owner, guest);
            await owner.CutAsync(Pads.Forgetting, Cancel);
            await Pads.AgreeAsync(owner, guest);
            await guest.DispatchAsync(new LineAdded("c"), Cancel);
            await Pads.AgreeAsync(owner, guest);
        }

        var events = Pads.Listen(owner);
        var keys = new TestCipher(3, 2);
        await using var back = await OpenAsync(network, keys, disk);
        await back.DispatchAsync(new LineAdded("d"), Cancel);
        await Eventually.Holds(() => owner.State.Lines.Count == 4);
        keys.Add(1);
        await Pads.AgreeAsync(owner, back);

        // It could not read the snapshot, but its stored batch "c" told it how late it is in the order.
        Assert.Equal(["a", "b", "c", "d"], owner.State.Lines);
        Assert.DoesNotContain(events(), static happened => happened is ForkDetected);
    }
}

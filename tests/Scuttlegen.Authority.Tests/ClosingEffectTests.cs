using Scuttlegen.Authority.Tests.Accidents;
using Scuttlegen.Hosting;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests;

/// <summary>A host lists the unfinished effects of a room after closing it. A build without them relies on that list.</summary>
public sealed class ClosingEffectTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_effect_is_behind_in_the_turn_that_stores_a_verdict_because_that_may_be_the_last_turn()
    {
        await using var storage = new SideStorage(Room.Peer(Room.Server));
        var join = new Room().Join(Room.Server, storage);
        FinalLog<Drive>? log = null;
        var hosting = new StoreHosting<Drive>(opened => log = opened) { Effects = ["mail"] };
        await using var server = await DriveStore.OpenAsync(o => join(o) with { Hosting = hosting }, Cancel);
        var lease = log!.Leases["mail"];
        Assert.Null(log.FindOldestAfter(lease));
        var behindSince = new TaskCompletionSource<DateTimeOffset?>(TaskCreationOptions.RunContinuationsAsynchronously);
        storage.Appending = () =>
        {
            if (log.HasUnshown) behindSince.TrySetResult(log.FindOldestAfter(lease));
            return Task.CompletedTask;
        };

        server.Dispatch(new Moved("x", "y"));

        Assert.NotNull(await behindSince.Task.WaitAsync(Cancel));
    }
}

using Scuttlegen.Tests;

namespace Scuttlegen.Cuts.Tests;

/// <summary>Logs that an application's own storage has written for a release in which it did not have to keep cuts.</summary>
public sealed class OldDiskTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_peer_that_cut_the_log_reads_all_of_it_again()
    {
        var disk = new OldDisk();
        await using (var pad = await Pads.OpenAsync(null, disk))
        {
            pad.Dispatch(new LineAdded("a"));
            await pad.CutAsync(Pads.Forgetting, Cancel);
            await pad.DispatchAsync(new LineAdded("b"), Cancel);
        }

        disk.KeepsCuts = true;
        await using var reopened = await Pads.OpenAsync(null, disk);
        Assert.Equal(["a", "b"], reopened.State.Lines);
        Assert.Equal(2, reopened.History.Count);
    }

    [Fact]
    public async Task A_peer_that_began_with_a_snapshot_fetches_it_again_once_its_cut_is_marked_as_lost()
    {
        var network = new InMemoryNetwork();
        var disk = new OldDisk();
        await using var owner = await Pads.OpenAsync(network);
        owner.Dispatch(new LineAdded("a"));
        await owner.CutAsync(Pads.Everything, Cancel);
        await using (var guest = await Pads.OpenAsync(network, disk))
        {
            await Pads.AgreeAsync(owner, guest);
            owner.Dispatch(new LineAdded("b"));
            await Pads.AgreeAsync(owner, guest);
            await guest.DispatchAsync(new LineAdded("c"), Cancel);
            await Pads.AgreeAsync(owner, guest);
        }

        disk.KeepsCuts = true;
        var refusal = await Assert.ThrowsAsync<InvalidDataException>(async () => await Pads.OpenAsync(null, disk));
        Assert.Contains("does not follow any stored batch", refusal.Message, StringComparison.Ordinal);

        // The step of the changelog.
        await disk.WriteCutAsync(new StoredCut(default, default, []), new Dictionary<Source, ulong>(), Cancel);
        await using (var offline = await Pads.OpenAsync(null, disk)) await offline.DispatchAsync(new LineAdded("d"), Cancel);
        await using (var back = await Pads.OpenAsync(network, disk)) await Pads.AgreeAsync(owner, back);

        await using var alone = await Pads.OpenAsync(null, disk);
        Assert.Equal(["a", "b", "c", "d"], alone.State.Lines);
        Assert.Null(alone.Health.MissingCut);
    }

    private sealed class OldDisk : ForwardingStorage
    {
        public bool KeepsCuts { get; set; }

        public override ValueTask WriteCutAsync(
            StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default) =>
            KeepsCuts ? Inner.WriteCutAsync(cut, forgotten, cancellationToken) : default;
    }
}

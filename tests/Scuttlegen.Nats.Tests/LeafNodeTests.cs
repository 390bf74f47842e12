using Scuttlegen.Sync;

namespace Scuttlegen.Nats.Tests;

/// <summary>Sites beside leaf nodes, with their archive on a hub of three servers.</summary>
public sealed class LeafNodeTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact, Slow]
    public async Task Sites_go_on_while_their_uplinks_are_cut_and_meet_through_the_archive()
    {
        int[] ports = [Ports.Reserve(), Ports.Reserve(), Ports.Reserve()];
        using Uplink toNorth = new(ports[0]), toSouth = new(ports[1]);

        // A leaf node must learn no address that would lead around its uplink.
        await using var hub = await Archives.Cluster.StartAsync(i => $$"""
            jetstream { store_dir: ".", domain: hub }
            leafnodes { listen: "127.0.0.1:{{ports[i]}}", no_advertise: true, advertise: "{{(i == 0 ? toNorth : toSouth).Address}}" }
            """);
        await using var northLeaf = await StartLeafAsync(toNorth);
        await using var southLeaf = await StartLeafAsync(toSouth);
        await using var north = await OpenAsync(northLeaf);
        await SyncAsync(north);
        await using var south = await OpenAsync(southLeaf);
        await SyncAsync(south);

        await CutAndWriteAsync(toNorth, north);
        await CutAndWriteAsync(toSouth, south);

        // This peer has never reached the hub.
        await using var neighbour = await OpenAsync(northLeaf);
        await Eventually.Holds(() => neighbour.State.Notes.Count == 1 && neighbour.Health.ArchiveFailure is not null);
        Assert.Equal(ArchiveProblem.Unreachable, neighbour.Health.ArchiveFailure?.Problem);
        Assert.Equal((SyncPhase.Offline, 1), (north.Sync.Status.Phase, north.Sync.Status.PendingCount));

        // At first, only one uplink is there at a time.
        toNorth.Restore();
        await SyncAsync(north);
        await CutAndWriteAsync(toNorth, north);
        toSouth.Restore();
        await SyncAsync(south);
        Assert.Equal(2, south.State.Notes.Count);

        toNorth.Restore();
        await Eventually.Holds(() => south.State.Notes.Count == 3 && north.State.SameAs(south.State));
    }

    private static Task<NatsServer> StartLeafAsync(Uplink uplink) =>
        NatsServer.StartAsync($$"""leafnodes { remotes: [ { url: "nats://{{uplink.Address}}" } ] }""");

    private static ValueTask<LedgerStore> OpenAsync(NatsServer leaf) =>
        Archives.OpenAsync(leaf.Url, new NatsArchiveOptions { Domain = "hub", Replicas = 3 });

    private static Task SyncAsync(LedgerStore site) => site.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);

    private static async Task CutAndWriteAsync(Uplink uplink, LedgerStore site)
    {
        await uplink.CutAsync();
        site.Dispatch(new Noted("without an uplink"));
        await Eventually.Holds(() => site.Sync.Status.Phase == SyncPhase.Offline && site.Health.ArchiveFailure is not null);
        Assert.Equal(ArchiveProblem.Unreachable, site.Health.ArchiveFailure?.Problem);
    }
}

using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>Peers and devices of the last release run their own code beside this version, as in a rolling upgrade.</summary>
[FewCases]
public sealed class LastReleaseTests
{
    /// <summary>Each peer writes while the other one is away, so each gets a late update.</summary>
    [Fact]
    public async Task A_peer_of_the_last_release_syncs_with_this_version()
    {
        await using var room = new ApplicationPeers();
        var released = await room.OpenAsync(2, isOfLastRelease: true);
        await released.DispatchAsync(Job("early"));
        await room.CloseAsync((object)released);
        var present = await room.OpenAsync(1);
        foreach (var title in new[] { "a", "b", "c" }) await present.DispatchAsync(Job(title));

        released = await room.OpenAsync(2, isOfLastRelease: true);
        await room.MeetAsync(cut: 0, updates: 4);
        await released.DispatchAsync(Job("from the release"));
        await room.MeetAsync(cut: 0, updates: 5);
        await present.DispatchAsync(Job("from this version"));
        await room.MeetAsync(cut: 0, updates: 6);

        Assert.IsNotType<ApplicationPeer>((object)released);
        foreach (var peer in new[] { present, released })
        {
            IReadOnlyList<string> titles = peer.Titles, events = peer.Events;
            Assert.Equal(["from this version", "from the release", "c", "b"], titles.Take(4));
            Assert.Equal(["a", "early"], titles.Skip(4).Order(StringComparer.Ordinal));
            Assert.DoesNotContain(events, static happened => happened.StartsWith("FrameRefused Un", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task Updates_rejections_cuts_and_files_pass_between_this_host_and_devices_of_the_last_release()
    {
        await using var peers = new SitePeers(database: null);
        var host = await peers.StartHostAsync();
        await SiteBackup.WorkAsync(host, step => RunAsync("ann", SiteBackup.WorkingDevice, step));
        host.IsReachable = true;
        await RunAsync("ann", SiteBackup.WorkingDevice, "sync");

        // A new device has to fetch the snapshot and the files.
        var joined = await RunAsync("ben", 3, "sync");
        var hosted = await host.DescribeAsync();
        Assert.Contains("harbour findings: Rust, Mould, Dent, Pending", hosted);
        Assert.Equal(4, hosted.Count(static line => line.Contains(" photo: ", StringComparison.Ordinal)));
        Assert.Empty(hosted.Except(joined));

        var shown = await RunAsync("ann", SiteBackup.WorkingDevice, "sync");
        Assert.Empty(hosted.Except(shown));
        Assert.Contains("harbour has a cut: True", shown);
        Assert.Equal(["harbour counts: 0 pending, 2 rejected", "mill counts: 0 pending, 2 rejected"], shown[..2]);

        async Task<string[]> RunAsync(string user, int number, string step)
        {
            var device = LastRelease.Create<SqliteSiteDevice>(host.Address, user, number, peers.Folder, TimeProvider.System);
            await using var closing = (IAsyncDisposable)device;
            await device.RunAsync(step);
            return step == "sync" ? await device.DescribeAsync() : Array.Empty<string>();
        }
    }

    private static string Job(string title) => $$"""JobAdded {"Title":"{{title}}","Urgency":5}""";
}

using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>A host and its devices run different releases, over sockets.</summary>
[FewCases]
public sealed class ReleasedDeviceTests
{
    /// <summary>The versions of the host and of the device. <see langword="null"/> is this version.</summary>
    public static TheoryData<string?, string?> Pairs =>
        new(SitePeers.Versions.SelectMany(static version => new (string?, string?)[] { (version, null), (null, version) }));

    [Theory]
    [MemberData(nameof(Pairs))]
    public async Task Updates_rejections_cuts_and_files_pass_between_the_versions(string? ofHost, string? ofDevice)
    {
        await using var peers = new SitePeers(database: null);
        var host = await peers.StartHostAsync(ofHost);
        await SiteBackup.WorkAsync((object)host, step => peers.RunDeviceAsync(ofDevice, step));
        host.IsReachable = true;
        await peers.RunDeviceAsync(ofDevice, "sync");

        // A new device has to fetch the snapshot and the files.
        var joining = peers.OpenDevice(ofDevice, "ben", 3);
        await joining.RunAsync("sync");
        string[] hosted = await host.DescribeAsync();
        Assert.Contains("harbour findings: Rust, Mould, Dent, Pending", hosted);
        Assert.Equal(4, hosted.Count(static line => line.Contains(" photo: ", StringComparison.Ordinal)));
        Assert.Empty(hosted.Except((string[])await joining.DescribeAsync()));

        var author = peers.OpenDevice(ofDevice);
        await author.RunAsync("sync");
        string[] shown = await author.DescribeAsync();
        Assert.Empty(hosted.Except(shown));
        Assert.Contains("harbour has a cut: True", shown);
        Assert.Equal(["harbour counts: 0 pending, 2 rejected", "mill counts: 0 pending, 2 rejected"], shown[..2]);
    }

    [Theory]
    [MemberData(nameof(Pairs))]
    public async Task A_device_that_changes_its_version_keeps_its_work_and_sends_it(string? before, string? after)
    {
        await using var peers = new SitePeers(database: null);
        SiteHost host = await peers.StartHostAsync(null);
        await SiteBackup.WorkAsync(host, step => peers.RunDeviceAsync(before, step));
        var earlier = peers.OpenDevice(before);
        string[] expected = await earlier.DescribeAsync();
        await earlier.DisposeAsync();

        var later = peers.OpenDevice(after);
        Assert.Equal(expected, (string[])await later.DescribeAsync());
        host.IsReachable = true;
        await later.RunAsync("sync");
        Assert.Empty((await host.DescribeAsync()).Except(expected));
    }

    [Fact]
    public async Task A_device_that_follows_more_rooms_than_its_host_allows_stays_connected()
    {
        await using var peers = new SitePeers(database: null);
        string address = (await peers.StartHostAsync("0.3.0")).Address;
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        var connects = 0;
        await using var device = new Rooms.RoomSet<SiteStore>(
            SiteStore.OpenAsync,
            address,
            (_, o) => o.UseEd25519(Path.Combine(peers.Folder, "device.key")),
            _ => Task.FromResult(++connects == 1 ? "ann" : null));
        await device.FollowAsync(Enumerable.Range(0, 20_000).Select(static i => $"r{i}"), patience.Token);
        await (await device.OpenAsync("harbour", patience.Token)).Store.Sync.WhenUpToDateAsync(patience.Token);
        Assert.Equal(1, connects);
    }

    [Theory]
    [MemberData(nameof(Pairs))]
    public async Task Devices_of_both_versions_see_each_other(string? ofHost, string? ofDevice)
    {
        await using var peers = new SitePeers(database: null);
        await peers.StartHostAsync(ofHost);
        var ann = peers.OpenDevice(ofDevice);
        var ben = peers.OpenDevice(ofHost, "ben", 3);
        await ann.ShowPositionAsync(Site.EncryptedRoom, "roof");
        await ben.ShowPositionAsync(Site.EncryptedRoom, "cellar");
        await Waiting.UntilAsync(
            () => (string[])ann.OtherPositions is ["cellar"] && (string[])ben.OtherPositions is ["roof"], () => "Both see the other.");
    }

    [Theory]
    [MemberData(nameof(Pairs))]
    public async Task A_device_fetches_a_room_that_it_follows_and_learns_of_its_removal(string? ofHost, string? ofDevice)
    {
        await using var peers = new SitePeers(database: null);
        var host = await peers.StartHostAsync(ofHost);
        var device = peers.OpenDevice(ofDevice);
        await device.FollowAsync(Site.PlainRoom);
        await UntilAsync(async () => (string[])await device.ListAsync() is [_]);
        await device.SyncAsync(Site.PlainRoom);
        Assert.True((bool)await host.RemoveDeviceAsync(SiteBackup.WorkingDevice));
        await UntilAsync(async () => (string)await device.GetPhaseAsync(Site.PlainRoom) == nameof(Sync.SyncPhase.LockedOut));
    }

    [Fact]
    public async Task A_released_device_follows_a_host_with_checkpoints_and_the_host_can_be_rolled_back()
    {
        await using var peers = new SitePeers(database: null) { HasCheckpoints = true };
        foreach (var version in new[] { null, "0.3.0", null })
        {
            var host = await peers.StartHostAsync(version);
            dynamic[] devices = [peers.OpenDevice("0.3.0"), peers.OpenDevice(null, "ben", 3)];
            foreach (var device in devices) await device.RunAsync("work");
            string[] expected = [.. (string[])await host.DescribeAsync(), "harbour has a cut: True", "mill has a cut: True"];
            foreach (var device in devices)
            {
                await UntilAsync(async () => !expected.Except((string[])await device.DescribeAsync()).Any());
                await device.RunAsync("sync");
            }
        }
    }

    private static async Task UntilAsync(Func<Task<bool>> condition)
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(5));
        while (!await condition()) await timer.WaitForNextTickAsync(patience.Token);
    }
}

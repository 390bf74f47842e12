using System.Collections.Concurrent;
using System.IO.Compression;
using ReleaseProgram;
using ServerPeer.Tests;

namespace Scuttlegen.Releases.Tests;

/// <summary>This version uses what a released host has stored beside a database, and takes turns with that host.</summary>
[FewCases]
public sealed class ReleasedDepotTests(PostgreSqlServer server)
{
    public static TheoryData<string, string> Backups =>
        Release.With(new[] { DepotBackup.OfFolder, DepotBackup.OfPostgres }.Select(static name => (name, name + ".zip")));

    /// <summary>Two versions in either order. <see langword="null"/> is this version.</summary>
    public static TheoryData<string?, string?> Pairs =>
        new(DepotPeers.Versions.SelectMany(static version => new (string?, string?)[] { (version, null), (null, version) }));

    [Theory]
    [MemberData(nameof(Backups))]
    public Task A_backup_opens_as_it_was_and_its_work_is_finished_as_the_release_finished_it(string version, string backup) =>
        CheckBackupAsync(new Release(version).PathOf(backup));

    /// <summary>The next release must be able to write its backup, with a program that was written for an earlier one.</summary>
    [Fact, Slow]
    public async Task A_backup_of_this_version_opens_too()
    {
        await using var scratch = new DepotPeers(database: null);
        var path = Path.Combine(scratch.Folder, DepotBackup.OfFolder);
        await DepotBackup.WriteAsync(path, database: null);
        await CheckBackupAsync(path);
    }

    [Theory]
    [MemberData(nameof(Backups))]
    public async Task A_deleted_room_a_deleted_user_and_replaced_claims_stay_in_force(string version, string backup)
    {
        await using var peers = await RestoreAsync(new Release(version).PathOf(backup));
        DepotHost host = await peers.StartHostAsync(null);
        host.IsReachable = false;
        await host.ResumeAsync();

        DepotDevice absent = peers.OpenDevice(null, "ben", DepotBackup.AbsentDevice);
        Assert.Equal([Depot.DeletedRoom], await absent.ListAsync());
        host.IsReachable = true;
        await DepotBackup.UntilAsync(async () => await absent.ListAsync() is [], static () => "Ben's device deletes the room.");
        foreach (var (user, number) in new[] { ("cleo", DepotBackup.DeletedDevice), ("dan", DepotBackup.DismissedDevice) })
        {
            DepotDevice refused = peers.OpenDevice(null, user, number);
            await Assert.ThrowsAsync<UnauthorizedAccessException>(() => refused.SyncAsync(Site.PlainRoom));
        }
    }

    /// <summary>Each host leaves to the next one an effect that has failed after its answer, and a decision that has failed.</summary>
    [Theory]
    [MemberData(nameof(Pairs))]
    public async Task Each_reservation_is_booked_and_charged_once_through_upgrades_and_rollbacks(string? outer, string? inner)
    {
        await using var peers = new DepotPeers(database: null);
        var left = 10;
        foreach (var (turn, ofHost, ofDevice) in new[] { ("a", outer, inner), ("b", inner, outer) })
        {
            var host = await peers.StartHostAsync(ofHost, $"charge {turn}1", $"decide {turn}2");
            var device = peers.OpenDevice(ofDevice);
            foreach (var room in Site.Rooms) await device.ReserveAsync(room, turn + "1", 1);
            await DepotBackup.WhenShownAsync((object)host, DepotBackup.Settled(turn + "1", left - 1));
            foreach (var room in Site.Rooms) await device.ReserveAsync(room, turn + "2", 1);
            ConcurrentQueue<string> calls = host.Calls;
            await Waiting.UntilAsync(
                () => Site.Rooms.All(room => calls.Contains($"decide {room} {turn}2")), () => string.Join(", ", calls));
            left -= 2;
        }

        var last = await peers.StartHostAsync(outer);
        var shown = await DescribeSettledAsync((object)last, DepotBackup.Settled("b2", left));
        Assert.Equal(
            from room in Site.Rooms
            from each in new[] { "a1", "a2", "b1", "b2" }.Index()
            select $"{room} {new Reservation(each.Item, Count: 1, Number: each.Index + 1, Charges: 1)}",
            shown.Where(static line => line.Contains(" Reservation {", StringComparison.Ordinal)));
        Assert.Equal(8, shown.Count(static line => line.StartsWith("Booking", StringComparison.Ordinal)));
    }

    [Theory]
    [MemberData(nameof(Pairs))]
    public async Task Reasons_mirrored_rows_and_checkpoints_pass_between_the_versions(string? ofHost, string? ofDevice)
    {
        await using var peers = new DepotPeers(database: null);
        var host = await peers.StartHostAsync(ofHost);
        var device = peers.OpenDevice(ofDevice);
        await device.RunAsync("work");
        await host.RenameAsync(Site.PlainRoom, "Renamed");
        await host.FillAsync(Site.PlainRoom);
        var hosted = await DescribeSettledAsync((object)host, [.. DepotBackup.Settled("Accepted", left: 8), "Renamed"]);
        await device.WhenCoveredAsync(Site.PlainRoom, 10);

        string[] expected =
        [
            .. hosted.Where(static line => Site.Rooms.Contains(line.Split(' ')[0])),
            $"mill rejected: {new Reserved("Too many", 9)}: Authority, depot.soldOut, 8",
        ];
        string[] shown = [];
        await DepotBackup.UntilAsync(
            async () => !expected.Except(shown = await device.DescribeAsync()).Any(), () => string.Join('\n', shown));
    }

    /// <summary>A host reads its rooms before its database. So the description that first has a row may have older rooms.</summary>
    private static async Task<string[]> DescribeSettledAsync(dynamic host, IEnumerable<string> lines)
    {
        await DepotBackup.WhenShownAsync((object)host, lines);
        return await host.DescribeAsync();
    }

    /// <param name="path">The path of the backup and of its text, without the extension.</param>
    private async Task CheckBackupAsync(string path)
    {
        var expected = File.ReadLines(path + ".txt")
            .Select(static line => line.Split(": ", 2))
            .ToLookup(static line => line[0], static line => line[1]);
        await using var peers = await RestoreAsync(path);
        DepotHost host = await peers.StartHostAsync(null);
        host.IsReachable = false;
        Assert.Equal(expected["host"], await host.DescribeAsync());
        Assert.Equal(expected["history"], await host.ReadHistoryAsync());
        await using (var offline = new SqliteDepotDevice(host.Address, "ann", DepotBackup.WorkingDevice, peers.Folder, host.Time))
            Assert.Equal(expected["device"], await offline.DescribeAsync());

        // The rooms are copies, so they have paused.
        await host.ResumeAsync();
        host.IsReachable = true;
        await peers.OpenDevice(null).RunAsync("sync");
        Assert.Equal(expected["finished"], await DepotBackup.WhenShownAsync(host, expected["finished"]));
        Assert.Equal(
            ["Pending", "Stuck"],
            host.Calls.Where(static call => call.StartsWith("decide", StringComparison.Ordinal))
                .Select(static call => call.Split(' ')[^1]).Distinct().Order(StringComparer.Ordinal));
    }

    private async Task<DepotPeers> RestoreAsync(string path)
    {
        using var zip = ZipFile.OpenRead(path + ".zip");
        using var dump = zip.GetEntry(SiteBackup.DumpFile) is { } entry ? new StreamReader(entry.Open()) : null;
        var peers = new DepotPeers(dump is null ? null : await ReleasedPostgresTests.CreateDatabaseAsync(server, dump.ReadToEnd()));
        zip.ExtractToDirectory(peers.Folder);
        return peers;
    }
}

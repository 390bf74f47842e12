using System.IO.Compression;
using ReleaseProgram;
using ServerPeer.Tests;

namespace Scuttlegen.Releases.Tests;

/// <summary>This version uses what a released host has stored beside a database.</summary>
[FewCases]
public sealed class ReleasedDepotTests(PostgreSqlServer server)
{
    public static TheoryData<string, string> Backups =>
        Release.With(new[] { DepotBackup.OfFolder, DepotBackup.OfPostgres }.Select(static name => (name, name + ".zip")));

    [Theory]
    [MemberData(nameof(Backups))]
    public Task A_backup_opens_as_it_was_and_its_work_is_finished_as_the_release_finished_it(string version, string backup) =>
        CheckBackupAsync(new Release(version).PathOf(backup));

    /// <summary>The next release must be able to write its backup.</summary>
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
        var host = await peers.StartHostAsync();
        host.IsReachable = false;
        await host.ResumeAsync();

        var absent = peers.OpenDevice("ben", DepotBackup.AbsentDevice);
        Assert.Equal([Depot.DeletedRoom], await absent.ListAsync());
        host.IsReachable = true;
        await DepotBackup.UntilAsync(async () => await absent.ListAsync() is [], static () => "Ben's device deletes the room.");
        foreach (var (user, number) in new[] { ("cleo", DepotBackup.DeletedDevice), ("dan", DepotBackup.DismissedDevice) })
        {
            var refused = peers.OpenDevice(user, number);
            await Assert.ThrowsAsync<UnauthorizedAccessException>(() => refused.SyncAsync(Site.PlainRoom));
        }
    }

    /// <param name="path">The path of the backup and of its text, without the extension.</param>
    private async Task CheckBackupAsync(string path)
    {
        var expected = File.ReadLines(path + ".txt")
            .Select(static line => line.Split(": ", 2))
            .ToLookup(static line => line[0], static line => line[1]);
        await using var peers = await RestoreAsync(path);
        var host = await peers.StartHostAsync();
        host.IsReachable = false;
        Assert.Equal(expected["host"], await host.DescribeAsync());
        Assert.Equal(expected["history"], await host.ReadHistoryAsync());
        await using (var offline = new SqliteDepotDevice(host.Address, "ann", DepotBackup.WorkingDevice, peers.Folder, host.Time))
            Assert.Equal(expected["device"], await offline.DescribeAsync());

        // The rooms are copies, so they have paused.
        await host.ResumeAsync();
        host.IsReachable = true;
        await peers.OpenDevice().RunAsync("sync");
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

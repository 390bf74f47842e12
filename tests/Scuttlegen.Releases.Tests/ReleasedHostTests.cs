using System.Collections.Concurrent;
using System.IO.Compression;
using ReleaseProgram;
using Scuttlegen.Attachments;

namespace Scuttlegen.Releases.Tests;

/// <summary>This version uses what a released host has stored. A subclass chooses where the rooms are kept.</summary>
/// <param name="backup">The name of the backup in the folder of a release.</param>
[FewCases]
public abstract class ReleasedHostTests(string backup)
{
    private const string Room = Site.PlainRoom;

    public static TheoryData<string> Backups => [.. Release.Owning(SiteBackup.OfFolder + ".zip")];

    [Theory]
    [MemberData(nameof(Backups))]
    public Task A_backup_opens_as_it_was_and_its_work_is_finished_as_the_release_finished_it(string version) =>
        CheckBackupAsync(new Release(version).PathOf(backup));

    [Theory]
    [MemberData(nameof(Backups))]
    public async Task A_removed_device_and_an_erased_file_stay_refused(string version)
    {
        await using var peers = await RestoreAsync(new Release(version).PathOf(backup));
        var host = await peers.StartHostAsync();
        await host.ResumeAsync();

        // Ben has never entered this room, so only the host's tables know of the removal. His new device lacks a fresh sign-in.
        Assert.Empty(await host.DevicesOfAsync("ben"));
        foreach (var number in new[] { SiteBackup.LostDevice, 9 })
        {
            var refused = peers.OpenDevice("ben", number);
            await Assert.ThrowsAsync<UnauthorizedAccessException>(() => refused.SyncAsync(Site.EncryptedRoom));
        }

        var device = peers.OpenDevice("cleo", 4);
        await device.UploadAsync(Room, "Another file");
        var refusal = await Assert.ThrowsAsync<AttachmentUnavailableException>(() => device.UploadAsync(Room, SiteBackup.ErasedContent));
        Assert.Equal(AttachmentUnavailableReason.Deleted, refusal.Reason);
    }

    [Theory]
    [MemberData(nameof(Backups))]
    public async Task An_absent_user_is_checked_with_the_stored_claims(string version)
    {
        await using var peers = await RestoreAsync(new Release(version).PathOf(backup));
        var host = await peers.StartHostAsync();
        var names = new ConcurrentQueue<string?>();
        host.MayEnter = user =>
        {
            names.Enqueue(user.Identity?.Name);
            return true;
        };
        await host.ResumeAsync();
        await host.AddAsync(Room, "Opens the room");
        await host.RecheckAsync("ann");
        Assert.Contains("ANN", names);
    }

    /// <summary>Returns the connection string of a new database; <see langword="null"/> for a folder.</summary>
    /// <param name="dump">The SQL that fills it, if any.</param>
    protected abstract Task<string?> CreateDatabaseAsync(string? dump);

    /// <param name="path">The path of the backup and of its text, without the extension.</param>
    protected async Task CheckBackupAsync(string path)
    {
        var expected = File.ReadLines(path + ".txt")
            .Select(static line => line.Split(": ", 2))
            .ToLookup(static line => line[0], static line => line[1]);
        await using var peers = await RestoreAsync(path);
        var host = await peers.StartHostAsync();
        host.IsReachable = false;
        Assert.Equal(expected["host"], await host.DescribeAsync());
        Assert.Equal(expected["devices of ann"], await host.DevicesOfAsync("ann"));
        await using (var offline = new SqliteSiteDevice(host.Address, "ann", SiteBackup.WorkingDevice, peers.Folder, host.Time))
            Assert.Equal(expected["device"], await offline.DescribeAsync());

        // The rooms are copies, so they have paused. The device sends the work of its closed rooms by itself.
        await host.ResumeAsync();
        host.IsReachable = true;
        var device = peers.OpenDevice();
        await device.ListAsync();
        await peers.UntilCalledAsync([.. expected["effect"].Select(static line => line[..line.LastIndexOf(' ')])]);
        await device.RunAsync("sync");
        Assert.Equal(expected["effect"], peers.Calls.Select(static call => $"{call.Call} {call.Key}").Order(StringComparer.Ordinal));
        Assert.Equal(expected["finished"], await host.DescribeAsync());
        await Waiting.UntilAsync(() => host.ReadRows(Room) is [.., "Crack", "Pending"], () => string.Join(", ", host.ReadRows(Room)));
    }

    private protected async Task<SitePeers> RestoreAsync(string path)
    {
        using var zip = ZipFile.OpenRead(path + ".zip");
        using var dump = zip.GetEntry(SiteBackup.DumpFile) is { } entry ? new StreamReader(entry.Open()) : null;
        var peers = new SitePeers(await CreateDatabaseAsync(dump?.ReadToEnd()));
        zip.ExtractToDirectory(peers.Folder);
        return peers;
    }
}

using System.IO.Compression;
using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>The automatic backups and the recordings of replay tests that a release wrote.</summary>
public sealed class ReleasedRaffleTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-raffle-");

    public static TheoryData<string> Versions => [.. Release.Owning(RaffleLog.Log.FileName)];

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Versions))]
    public void A_replay_gives_the_recorded_states(string version) =>
        Assert.Null(Record.Exception(() => RaffleLog.Replay(new Release(version).PathOf(RaffleLog.Log.FileName))));

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task A_restored_backup_has_all_updates_and_continues_its_series(string version)
    {
        var release = new Release(version);
        var backups = _folder.CreateSubdirectory("backups");
        var path = Path.Combine(_folder.FullName, "restored.db");
        ZipFile.ExtractToDirectory(release.PathOf(RaffleLog.BackupsName), backups.FullName);
        var released = Assert.Single(backups.GetFiles());
        released.CopyTo(path);

        await using (var store = await RaffleLog.OpenWithBackupsAsync(path, backups.FullName, TimeProvider.System))
        {
            Assert.Contains($"hash {store.ComputeStateHash()}", release.Read(RaffleLog.Log.TextName));
            await Waiting.UntilAsync(() => !File.Exists(released.FullName), static () => "the next backup replaces the released one");
        }

        Assert.Contains("-000002-", Assert.Single(backups.GetFiles()).Name, StringComparison.Ordinal);
    }
}

using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>A host that keeps its rooms in a folder.</summary>
public sealed class ReleasedFolderTests() : ReleasedHostTests(SiteBackup.OfFolder)
{
    /// <summary>The next release must be able to write its backup, with a program that was written for an earlier one.</summary>
    [Fact, Slow]
    public async Task A_backup_of_this_version_opens_too()
    {
        await using var scratch = new SitePeers(database: null);
        var path = Path.Combine(scratch.Folder, SiteBackup.OfFolder);
        await SiteBackup.WriteAsync(path, database: null);
        await CheckBackupAsync(path);
    }

    protected override Task<string?> CreateDatabaseAsync(string? dump) => Task.FromResult<string?>(null);
}

using Microsoft.Data.Sqlite;
using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>A host that keeps its rooms in a folder.</summary>
public sealed class ReleasedFolderTests() : ReleasedHostTests(SiteBackup.OfFolder)
{
    /// <summary>The next release must be able to write its backup.</summary>
    [Fact, Slow]
    public async Task A_backup_of_this_version_opens_too()
    {
        await using var scratch = new SitePeers(database: null);
        var path = Path.Combine(scratch.Folder, SiteBackup.OfFolder);
        await SiteBackup.WriteAsync(path, database: null);
        await CheckBackupAsync(path);
    }

    /// <summary>After a rollback, 0.3.0 has served Ann again and Ben for the first time. It has stored no sign-ins, and no index.</summary>
    [Fact]
    public async Task The_users_that_a_host_has_served_after_a_rollback_get_their_sign_ins()
    {
        await using var peers = await RestoreAsync(new Release("0.3.0").PathOf("rooms-rolled-back"));
        const string Current = "SELECT count(*) FROM device JOIN sign_in USING (key, connected_at) JOIN account USING (person)";
        Assert.Equal(0L, Ask(Current));
        await (await peers.StartHostAsync()).DisposeAsync();
        Assert.Equal(2L, Ask(Current));

        object? Ask(string sql)
        {
            var path = Directory.GetFiles(peers.Folder, "rooms.db", SearchOption.AllDirectories).Single(IsOfHost);
            using var connection = new SqliteConnection($"Data Source={path};Pooling=False");
            connection.Open();
            using var command = new SqliteCommand(sql, connection);
            return command.ExecuteScalar();
        }

        static bool IsOfHost(string path) => !path.Contains("device-", StringComparison.Ordinal);
    }

    protected override Task<string?> CreateDatabaseAsync(string? dump) => Task.FromResult<string?>(null);
}

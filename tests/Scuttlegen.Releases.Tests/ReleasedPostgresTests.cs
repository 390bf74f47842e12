using Npgsql;
using ReleaseProgram;
using ServerPeer.Tests;

[assembly: AssemblyFixture(typeof(PostgreSqlServer))]

namespace Scuttlegen.Releases.Tests;

/// <summary>A host that keeps its rooms in PostgreSQL.</summary>
public sealed class ReleasedPostgresTests(PostgreSqlServer server) : ReleasedHostTests(SiteBackup.OfPostgres)
{
    [Fact]
    public async Task A_role_that_may_not_create_the_missing_tables_is_told_the_statements_and_then_starts()
    {
        var role = $"host_{Guid.NewGuid():N}";
        await using var owners = await RestoreAsync(new Release("0.3.0").PathOf(SiteBackup.OfPostgres));
        await RunAsync(owners.Database!, $"""
            CREATE ROLE {role} LOGIN PASSWORD 'test';
            GRANT USAGE ON SCHEMA scuttlegen TO {role};
            GRANT ALL ON ALL TABLES IN SCHEMA scuttlegen TO {role}
            """);
        var restricted = $"{owners.Database};Username={role};Password=test";
        await using (var refused = new SiteHost(owners.Folder, restricted))
        {
            var message = (await Assert.ThrowsAsync<IOException>(refused.StartAsync)).Message;
            Assert.Contains("CREATE TABLE IF NOT EXISTS sign_in", message, StringComparison.Ordinal);
            await RunAsync(owners.Database!, message[message.IndexOf('\n', StringComparison.Ordinal)..]);
        }

        await using var host = new SiteHost(owners.Folder, restricted);
        await host.StartAsync();
        var expected = new Release("0.3.0").Read(SiteBackup.OfPostgres + ".txt");
        Assert.Equal(
            expected.Where(static line => line.StartsWith("host: ", StringComparison.Ordinal)),
            (await host.DescribeAsync()).Select(static line => "host: " + line));
    }

    /// <summary>Returns the connection string of a new database, which the dump fills if there is one.</summary>
    internal static async Task<string?> CreateDatabaseAsync(PostgreSqlServer server, string? dump)
    {
        var database = await server.NewDatabaseAsync() + ";Timeout=120;Command Timeout=120";
        await RunAsync(database + ";Database=postgres", $"CREATE DATABASE {new NpgsqlConnectionStringBuilder(database).Database}");
        if (dump is not null) await RunAsync(database, dump);
        return database;
    }

    protected override Task<string?> CreateDatabaseAsync(string? dump) => CreateDatabaseAsync(server, dump);

    private static async Task RunAsync(string database, string sql)
    {
        await using var source = NpgsqlDataSource.Create(database);
        await using var command = source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync(TestContext.Current.CancellationToken);
    }
}

using Npgsql;
using ReleaseProgram;
using ServerPeer.Tests;

[assembly: AssemblyFixture(typeof(PostgreSqlServer))]

namespace Scuttlegen.Releases.Tests;

/// <summary>A host that keeps its rooms in PostgreSQL.</summary>
public sealed class ReleasedPostgresTests(PostgreSqlServer server) : ReleasedHostTests(SiteBackup.OfPostgres)
{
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

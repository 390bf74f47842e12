using Npgsql;
using ReleaseProgram;
using ServerPeer.Tests;

[assembly: AssemblyFixture(typeof(PostgreSqlServer))]

namespace Scuttlegen.Releases.Tests;

/// <summary>A host that keeps its rooms in PostgreSQL.</summary>
public sealed class ReleasedPostgresTests(PostgreSqlServer server) : ReleasedHostTests(SiteBackup.OfPostgres)
{
    protected override async Task<string?> CreateDatabaseAsync(string? dump)
    {
        var database = await server.NewDatabaseAsync() + ";Timeout=120;Command Timeout=120";
        await RunAsync(database + ";Database=postgres", $"CREATE DATABASE {new NpgsqlConnectionStringBuilder(database).Database}");
        if (dump is not null) await RunAsync(database, dump);
        return database;
    }

    private static async Task RunAsync(string database, string sql)
    {
        await using var source = NpgsqlDataSource.Create(database);
        await using var command = source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync(TestContext.Current.CancellationToken);
    }
}

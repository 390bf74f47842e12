using System.Transactions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;
using Scuttlegen.Rooms.Tests.Instances;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tests.Shared;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Services;

/// <summary>PostgreSQL behind a pooler, with a publication, and with a role that may do little.</summary>
public sealed class ManagedDatabaseTests(PostgreSqlServer server) : IAsyncLifetime
{
    private const string DropKeys =
        "ALTER TABLE scuttlegen.host DROP CONSTRAINT host_pkey; ALTER TABLE scuttlegen.membership DROP CONSTRAINT membership_pkey";

    private readonly Company _company = new();
    private readonly string _role = $"host_{Guid.NewGuid():N}";
    private string _database = "";

    public async ValueTask InitializeAsync() => _company.Database = _database = await server.CreateDatabaseAsync();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task A_host_works_behind_PgBouncer_in_transaction_mode()
    {
        await using var pooler = new Proxy();
        await pooler.StartPgBouncerAsync(_database);
        _company.Database += $";Port={pooler.Port}";
        await WriteAsync();
        await _company.Host.CutAsync("harbour", new() { OlderThan = TimeSpan.Zero }, Soon);
        await WriteAsync();
        _company.Database = _database;
        Assert.Equal(3, await WriteAsync());
        Assert.Empty(await SqlAsync("SELECT tablename FROM pg_tables WHERE schemaname = 'public'"));
    }

    [Fact]
    public async Task A_shared_data_source_keeps_its_settings_and_its_transactions()
    {
        await using var source = NpgsqlDataSource.Create($"{_database};Maximum Pool Size=1;No Reset On Close=true;Search Path=shop");
        _company.Database = null;
        _company.Configure = (rooms, services) =>
        {
            services.AddSingleton(source);
            rooms.UsePostgresDataSource();
        };
        await WriteAsync();
        using (new TransactionScope(TransactionScopeAsyncFlowOption.Enabled))
        {
            await _company.Host.CreateAsync("mill", Soon);
            Assert.Single(await _company.Host.DeleteUserAsync("ann", Soon));
        }

        await Assert.ThrowsAsync<IOException>(() => _company.Host.Parts.Database.ExecuteAsync("SELECT 1 / 0"));
        await _company.StopAsync();
        Assert.Equal([2L], await SqlAsync("SELECT count(*) FROM scuttlegen.room"));
        await using var show = source.CreateCommand("SHOW search_path");
        Assert.Equal("shop", await show.ExecuteScalarAsync(Soon));
    }

    [Fact]
    public async Task Tables_without_primary_keys_get_them_under_a_publication()
    {
        await WriteAsync();
        await SqlAsync($"{DropKeys}; CREATE PUBLICATION changes FOR ALL TABLES");
        _company.Configure = static (rooms, _) => rooms.JoinCluster(Ports.Reserve());
        Assert.Equal(2, await WriteAsync());
        Assert.Empty(await SqlAsync("""
            SELECT relname FROM pg_class WHERE relnamespace = 'scuttlegen'::regnamespace AND relkind = 'r'
            AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = pg_class.oid AND indisprimary)
            """));
    }

    [Fact]
    public async Task A_role_is_told_what_it_lacks()
    {
        await WriteAsync();
        await SqlAsync($"{DropKeys}; CREATE ROLE {_role} LOGIN");
        _company.Database += $";Username={_role}";
        foreach (var rights in new[] { "USAGE, CREATE ON", "SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN" })
        {
            var grant = $"GRANT {rights} SCHEMA scuttlegen";
            var other = new Company(_company.Folder) { Database = _company.Database };
            Assert.Contains(grant, (await Assert.ThrowsAsync<IOException>(() => other.StartAsync())).Message, StringComparison.Ordinal);
            await SqlAsync($"{grant} TO {_role}");
        }

        Assert.Equal(2, await WriteAsync());
        Assert.Equal(1, _company.Log.Count(LogLevel.Warning, "ALTER TABLE scuttlegen.host ADD PRIMARY KEY"));
    }

    /// <summary>A revoked right stands in for a service that refuses the function.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Without_the_timeline_another_start_of_the_server_counts_as_a_failover(bool losesNothing)
    {
        await SqlAsync($"CREATE ROLE {_role} LOGIN; CREATE SCHEMA scuttlegen AUTHORIZATION {_role}");
        _company.Configure = (rooms, _) => rooms.UsePostgres($"{_database};Username={_role}", hasSynchronousStandbys: losesNothing);
        await WriteAsync();
        await _company.StopAsync();
        await SqlAsync("REVOKE EXECUTE ON FUNCTION pg_current_wal_lsn() FROM PUBLIC");
        await WriteAsync();

        await SqlAsync("UPDATE scuttlegen.host SET timeline = overlay(timeline PLACING '1999' FROM 1)");
        if (losesNothing) Assert.Equal(3, await WriteAsync());
        else await _company.HealthSaysAsync("harbour: The authority confirms nothing");
    }

    private Task<List<object>> SqlAsync(string sql) => OwnServer.RunSqlAsync(_database, sql);

    /// <summary>Starts the host again, and lets a device add a finding. Returns their number.</summary>
    private async Task<int> WriteAsync()
    {
        await _company.StopAsync();
        await _company.StartAsync("harbour");
        await using var device = _company.Device($"ann-{Guid.NewGuid()}");
        var store = (await device.OpenAsync("harbour", Soon)).Store;
        Assert.Null(await store.DecideAsync(new Found("rust")));
        return store.ConfirmedState.Findings.Count;
    }
}

using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Scuttlegen.Rooms.Tests.Duties;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Postgres;

/// <summary>Two kinds of rooms name the same schema.</summary>
public sealed class SharedSchemaTests(PostgreSqlServer server) : IAsyncDisposable
{
    private readonly Company _company = new();

    private RoomHost<Account> Accounts => _company.Services.GetRequiredService<RoomHost<Account>>();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Theory]
    [InlineData(true, "the store 'site'")]
    [InlineData(false, "another store")]
    public async Task A_second_kind_is_refused(bool isRecorded, string named)
    {
        _company.Database = await server.CreateDatabaseAsync();
        await _company.StartAsync("mill");
        if (!isRecorded) await _company.Host.DispatchAsync("mill", new Found("rust"), Soon);
        if (!isRecorded) await ExecuteAsync("DELETE FROM scuttlegen.room_kind");

        await using var services = AddAccounts(new ServiceCollection().AddLogging()).BuildServiceProvider();
        var refusal = Assert.Throws<InvalidOperationException>(services.GetRequiredService<RoomHost<Account>>);
        Assert.Contains($"the rooms of {named}", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Kinds_that_share_it_already_go_on_and_leave_each_other_alone()
    {
        _company.Database = await server.CreateDatabaseAsync();
        await _company.StartAsync();
        await ExecuteAsync("INSERT INTO scuttlegen.room_kind VALUES ('account')");
        await _company.StopAsync();
        _company.Configure = (_, services) => AddAccounts(services);
        await _company.StartAsync("mill");
        await _company.Host.DispatchAsync("mill", new Found("rust"), Soon);
        await Accounts.CreateAsync("bakery", Soon);
        await Accounts.DispatchAsync("bakery", new Remarked("open"), Soon);
        await _company.StopAsync();
        await ExecuteAsync("DELETE FROM scuttlegen.room_kind");

        await _company.StartAsync();
        Assert.Equal(["bakery"], await Accounts.ListAsync(Soon).ToListAsync(Soon));
        Assert.False(await Accounts.DeleteAsync("mill", Soon));
        Assert.True(await Accounts.DeleteAsync("bakery", Soon));
        Assert.Equal("rust", Assert.Single((await _company.Host.ReadAsync("mill", Soon)).Findings).Text);
    }

    private IServiceCollection AddAccounts(IServiceCollection services)
    {
        services.AddRooms<AccountStore, Account>(AccountStore.OpenAsync, o => o.UseEd25519(Path.Combine(_company.Folder, "server.key")))
            .UsePostgres(_company.Database!)
            .Authorize(static (_, _, _) => Task.FromResult<RoomAccess?>(null));
        return services;
    }

    private async Task ExecuteAsync(string sql)
    {
        await using var source = NpgsqlDataSource.Create(_company.Database!);
        await using var command = source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync(Soon);
    }
}

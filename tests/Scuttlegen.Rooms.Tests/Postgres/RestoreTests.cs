using Microsoft.Extensions.Logging;
using Scuttlegen.Ed25519;
using Scuttlegen.Sync;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Postgres;

/// <summary>A host whose database server crashes, or is replaced by a backup.</summary>
public sealed class RestoreTests : IAsyncLifetime
{
    private readonly OwnServer _server = new();
    private readonly Company _company = new();

    public async ValueTask InitializeAsync()
    {
        _company.Database = (await _server.StartAsync()).Database;

        // The marks beside a key file would show the restore, too. A new machine has none.
        var key = new FileKeyStore(Path.Combine(_company.Folder, "server.key")).LoadOrCreate();
        _company.ConfigureRooms = options => options.UseEd25519(key);
    }

    public async ValueTask DisposeAsync()
    {
        await _company.DisposeAsync();
        await _server.DisposeAsync();
    }

    [Theory]
    [InlineData("failover")]
    [InlineData("dump")]
    public async Task Rooms_pause_until_devices_have_refilled_them(string way)
    {
        await _company.StartAsync("harbour");
        await using var ann = _company.Device("ann-laptop");
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        await harbour.Store.DecideAsync(new Found("rust"));
        await _server.BackUpAsync();
        await harbour.Store.DecideAsync(new Found("leak"));

        if (way != "failover") await _company.StopAsync();
        await (way == "dump" ? _server.LoadDumpAsync() : _server.RestoreAsync());
        if (way != "failover") await _company.StartAsync();

        var next = harbour.Store.DecideAsync(new Found("dust"));
        await _company.HealthSaysAsync("harbour: The authority confirms nothing");
        await Waiting.UntilAsync(async () => (await _company.Host.ReadAsync("harbour", Soon)).Findings.Count == 2);
        await Waiting.UntilAsync(async () => await _company.Host.ListReturnsAsync(Soon) is [{ User: "ann", HasReturned: true }]);
        Assert.Equal((false, 1), (next.IsCompleted, _company.Log.Count(LogLevel.Warning, "The database was restored")));
        await _company.Host.ResumeAsync(Soon);
        Assert.Null(await next);
        Assert.Equal("rust by ann, leak by ann, dust by ann", harbour.Store.ConfirmedState.ToString());
    }

    [Fact]
    public async Task A_device_that_returns_after_the_host_was_resumed_is_told_of_its_lost_verdicts()
    {
        await _company.StartAsync("harbour");
        var (isAway, lost) = (false, new TaskCompletionSource());
        await using var ann = _company.Device("ann-laptop", () => Volatile.Read(ref isAway) ? null : Token("ann"));
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        using var events = harbour.Store.SubscribeToEvents(told => _ = told is ConfirmationsLost && lost.TrySetResult());
        await harbour.Store.DecideAsync(new Found("rust"));
        await _server.BackUpAsync();
        await harbour.Store.DecideAsync(new Found("leak"));
        Volatile.Write(ref isAway, true);
        await _company.StopAsync();

        // Nothing shows this restore, so the operator has to.
        await _server.RestoreAsync(recovers: false);
        await OwnServer.RunSqlAsync(_server.Database, "UPDATE scuttlegen.host SET origin = ''");
        await _company.StartAsync();
        await _company.Host.ReadAsync("harbour", Soon);
        await _company.HealthSaysAsync("harbour: The authority confirms nothing");
        await _company.Host.ResumeAsync(Soon);
        await _company.Host.DispatchAsync("harbour", new Found("dust"), Soon);
        Volatile.Write(ref isAway, false);
        await lost.Task.WaitAsync(Soon);
        await Waiting.UntilAsync(() => harbour.Store.ConfirmedState.ToString() == "rust by ann, dust by , leak by ann");
    }

    [Fact]
    public async Task Neither_a_crash_nor_a_failover_to_a_synchronous_standby_pauses_a_room()
    {
        await _company.StartAsync("harbour");
        await using var ann = _company.Device("ann-laptop");
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        await _server.CrashAsync();
        await Assert.ThrowsAsync<IOException>(() => _company.Host.CreateAsync("mill", Soon));
        var verdict = harbour.Store.DecideAsync(new Found("rust"));
        await _server.StartAsync();
        Assert.Null(await verdict);

        await _company.StopAsync();
        await _server.BackUpAsync();
        await _server.RestoreAsync();
        _company.Configure = (rooms, _) => rooms.UsePostgres(_server.Database, hasSynchronousStandbys: true);
        await _company.StartAsync();
        Assert.Null(await harbour.Store.DecideAsync(new Found("leak")));
    }

    [Fact]
    public async Task A_call_in_an_open_room_throws_an_IOException_while_the_database_is_down()
    {
        await _company.StartAsync("harbour");
        await _company.Host.ReadAsync("harbour", Soon);
        await _server.CrashAsync();
        await Assert.ThrowsAsync<IOException>(() => _company.Host.DispatchAsync("harbour", new Found("rust"), Soon));
        await _company.HealthSaysAsync("database does not answer");
    }

    [Fact]
    public async Task Nothing_is_acknowledged_while_the_synchronous_standby_is_away()
    {
        await SqlAsync("ALTER ROLE tests SET synchronous_commit = local; ALTER ROLE tests SET client_min_messages = error");
        _company.Configure = (rooms, _) => rooms.UsePostgres(_server.Database, hasSynchronousStandbys: true);
        var host = (await _company.StartAsync("harbour")).Host;
        await host.DispatchAsync("harbour", new Found("rust"), Soon);
        await NameStandbysAsync("away");

        // The server applies the setting a moment later.
        await Waiting.UntilAsync(() => FailsAsync(host.CreateAsync($"{Guid.NewGuid()}", Soon)));
        Assert.True(await FailsAsync(host.DispatchAsync("harbour", new Found("leak"), Soon)));
        Assert.True(await FailsAsync(host.RetryAsync("harbour", Soon)) | await FailsAsync(host.ReadAsync("harbour", Soon)));
        Assert.True(await FailsAsync(host.CreateAsync("mill", Soon)));
        Assert.True(await FailsAsync(host.CreateAsync("mill", Soon)));

        await NameStandbysAsync("");
        await Waiting.UntilAsync(async () => !await FailsAsync(host.DispatchAsync("harbour", new Found("dust"), Soon)));

        Task SqlAsync(string sql) => OwnServer.RunSqlAsync(_server.Database, sql);

        async Task NameStandbysAsync(string names)
        {
            await SqlAsync($"ALTER SYSTEM SET synchronous_standby_names = '{names}'");
            await SqlAsync("SELECT pg_reload_conf()");
        }

        // Cancels each wait for the standby, as the timeout of a command does.
        async Task<bool> FailsAsync(Task call)
        {
            while (!call.IsCompleted) await SqlAsync("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
            return call.Exception?.InnerException is IOException;
        }
    }
}

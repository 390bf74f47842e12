using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Scuttlegen.Attachments;
using Scuttlegen.Ed25519;
using Scuttlegen.Rooms.Tests.Attachments;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;
using static Scuttlegen.Rooms.Tests.Postgres.OwnServer;

namespace Scuttlegen.Rooms.Tests.Postgres;

public sealed class PostgresHostTests(PostgreSqlServer server) : IAsyncLifetime
{
    private static readonly CutOptions ForgetAll = new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero };

    private readonly Company _company = new();
    private string _database = "";

    public async ValueTask InitializeAsync() => _company.Database = _database = await server.CreateDatabaseAsync();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task A_host_does_not_start_until_its_role_may_add_and_use_all_tables()
    {
        await (await _company.StartAsync("harbour")).StopAsync();
        var role = $"host_{Guid.NewGuid():N}";
        await using var owner = new NpgsqlConnection(_company.Database);
        await owner.OpenAsync(Soon);
        await owner.ExecuteAsync($"""
            DROP TABLE scuttlegen.backlog, scuttlegen.file_refusal, scuttlegen.receipt;
            CREATE ROLE {role} LOGIN PASSWORD 'test';
            GRANT USAGE ON SCHEMA scuttlegen TO {role};
            GRANT ALL ON ALL TABLES IN SCHEMA scuttlegen TO {role}
            """);
        _company.Database += $";Username={role};Password=test";
        Assert.Contains("CREATE TABLE IF NOT EXISTS backlog", await FindRefusalAsync(), StringComparison.Ordinal);

        await owner.ExecuteAsync($"GRANT CREATE ON SCHEMA scuttlegen TO {role}; REVOKE ALL ON scuttlegen.duty FROM {role}");
        Assert.Contains($"IN SCHEMA \"scuttlegen\" TO {role};", await FindRefusalAsync(), StringComparison.Ordinal);

        await owner.ExecuteAsync($"GRANT ALL ON scuttlegen.duty TO {role}");
        for (var start = 0; start < 2; start++)
        {
            await (await _company.StartAsync()).HealthSaysAsync("Healthy");
            Assert.Null(await _company.Host.DispatchAsync("harbour", new Found("rust"), Soon));
            await _company.StopAsync();
        }

        async Task<string> FindRefusalAsync()
        {
            var refused = new Company(_company.Folder) { Database = _company.Database };
            return (await Assert.ThrowsAsync<IOException>(() => refused.StartAsync())).Message;
        }
    }

    [Fact]
    public void An_address_in_place_of_a_connection_string_is_refused_without_its_password()
    {
        var refusal = Assert.Throws<ArgumentException>(() => new PostgresSettings("postgresql://ann:secret@127.0.0.1/sites", "sites"));
        Assert.Contains("Host=", refusal.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Devices_and_files_are_kept_limited_and_removed()
    {
        var (calendar, files) = (new RunningClock(), new CrashingValues());
        _company.Configure = (rooms, services) =>
        {
            services.AddSingleton<TimeProvider>(calendar);
            rooms.UseAttachments(files).LimitAttachments(maxPersonBytes: 100_000, keepRemovedFiles: TimeSpan.Zero);
        };
        var host = (await _company.StartAsync("harbour")).Host;
        await using var ann = _company.Device("ann-phone", static () => Token("ann", TimeSpan.FromDays(9)));
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        var (kept, erased) = (await UploadAsync(1), await UploadAsync(2));
        await UploadAsync(3);
        Assert.Null(await harbour.Store.DecideAsync(new Attached(kept)));
        await Assert.ThrowsAsync<AttachmentUnavailableException>(() => UploadAsync(4));
        await Waiting.UntilAsync(() => host.EraseAsync("harbour", erased, Soon));
        for (var day = 0; day < 2; day++)
        {
            calendar.DaysAhead += 1.1;
            await new FileCollector<Site>(host, host.Parts.Files!).CollectAsync(Soon);
        }

        Assert.Contains($"{kept}", Assert.Single(files.Values.Keys), StringComparison.Ordinal);
        Assert.True(await host.RemoveDeviceAsync(Assert.Single(await host.DevicesOfAsync(User("ann"), Soon)).Key, Soon));
        await harbour.Store.ShowsAsync(SyncPhase.LockedOut);
        await using var next = _company.Device("ann-tablet", static () => Token("ann", TimeSpan.FromDays(9)));
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => next.OpenAsync("harbour", Soon));

        async Task<Attachment> UploadAsync(byte content)
        {
            var file = await harbour.Store.AddAsync([content]);
            await harbour.Store.Attachments.WhenUploadedAsync(file, cancellationToken: Soon);
            return file;
        }
    }

    [Fact]
    public async Task Two_hosts_that_take_a_room_from_each_other_give_no_number_twice()
    {
        await _company.StartAsync("harbour");
        await using var other = await new Company(_company.Folder) { Database = _database }.StartAsync();
        await using var ann = _company.Device("ann-laptop");
        await using var bob = other.Device("bob-phone");
        await using var ofAnn = await ann.OpenAsync("harbour", Soon);
        Assert.Null(await ofAnn.Store.DecideAsync(new Found("rust")));
        await using var ofBob = await bob.OpenAsync("harbour", Soon);
        await Task.WhenAll(ofAnn.Store.DecideAsync(new Found("leak")), ofBob.Store.DecideAsync(new Found("dust")));
        var verdicts = ofAnn.Store.ConfirmedState.Findings.Union(ofBob.Store.ConfirmedState.Findings);
        Assert.Equal([1, 2, 3], verdicts.Select(static finding => finding.Number).Order());
    }

    [Fact]
    public async Task An_idle_room_closes_when_it_was_opened_elsewhere()
    {
        await _company.StartAsync("harbour");
        await using var ann = _company.Device("ann-laptop");
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        await harbour.Store.DecideAsync(new Found("rust"));
        await using (var other = await new Company(_company.Folder) { Database = _database }.StartAsync())
        {
            // The first host may take the room back at any time.
            await Waiting.UntilAsync(async () =>
                await Record.ExceptionAsync(() => other.Host.DispatchAsync("harbour", new Dropped("rust"), Soon)) is null);
        }

        await harbour.Store.ShowsAsync("");
    }

    [Fact]
    public async Task A_host_with_another_key_does_not_start()
    {
        await _company.StartAsync("harbour");
        await using var other = new Company { Database = _database };
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => other.StartAsync());
        Assert.Contains("Give it their key", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_row_keeps_what_a_cut_forgets()
    {
        await _company.StartAsync("harbour");
        await _company.Host.DispatchAsync("harbour", new Found("a secret"), Soon);
        await _company.StopAsync();
        await _company.StartAsync();
        await _company.Host.DispatchAsync("harbour", new Dropped("a secret"), Soon);
        Assert.Equal(["batch", "local_value"], await FindSecretAsync());
        Assert.NotNull(await _company.Host.CutAsync("harbour", ForgetAll, Soon));
        Assert.Empty(await FindSecretAsync());

        async Task<List<object>> FindSecretAsync() => await RunSqlAsync(_database, $"""
            SET xmlbinary = hex;
            SELECT tablename::text FROM pg_tables WHERE schemaname = 'scuttlegen'
            AND query_to_xml('TABLE scuttlegen.' || tablename, true, false, '')::text LIKE '%{Convert.ToHexString("a secret"u8)}%'
            ORDER BY 1
            """);
    }

    [Fact]
    public async Task An_imported_log_pauses_and_goes_on_after_it_is_resumed()
    {
        using var key = new FileKeyStore(Path.Combine(_company.Folder, "server.key")).LoadOrCreate();
        var (genesis, log) = (Genesis.Create(key.Peer), Path.Combine(_company.Folder, "old.db"));
        var options = new StoreOptions { Room = "harbour", Genesis = genesis, IsAuthority = true };
        await using (var store = await SiteStore.OpenAsync(_ => options.UseEd25519(key).UseSqlite(log), Soon))
            await store.DecideAsync(new Found("rust"));
        var host = (await _company.StartAsync()).Host;
        Assert.True(await host.ImportAsync("harbour", log, genesis, Soon));
        Assert.Single((await host.ReadAsync("harbour", Soon)).Findings);
        await _company.HealthSaysAsync("restored or copied");
        await host.ResumeAsync(Soon);
        Assert.Null(await host.DispatchAsync("harbour", new Found("leak"), Soon));
    }

    [Fact]
    public async Task One_command_moves_a_folder_with_its_cuts_effects_and_devices()
    {
        var (mails, isMailDown) = (new ConcurrentQueue<string>(), false);
        _company.Database = null;
        _company.Configure = (rooms, _) => rooms.OnConfirmed<Found>("mail", found =>
        {
            if (Volatile.Read(ref isMailDown)) throw new IOException("The mail server is down.");
            mails.Enqueue(found.Action.Text);
            return Task.CompletedTask;
        });
        await _company.StartAsync("harbour", "never-opened");
        await using var ann = _company.Device("ann-laptop");
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        await harbour.Store.DecideAsync(new Found("rust"));
        await Waiting.UntilAsync(async () => !mails.IsEmpty && await _company.Host.CutAsync("harbour", ForgetAll, Soon) is not null);
        Volatile.Write(ref isMailDown, true);
        await harbour.Store.DecideAsync(new Found("leak"));
        Assert.Contains("Only one process", await MoveAsync(exitCode: 3), StringComparison.Ordinal);
        await _company.StopAsync();

        Assert.StartsWith("Moved rooms: 2,", await MoveAsync(exitCode: 0), StringComparison.Ordinal);
        var refusal = await Assert.ThrowsAsync<IOException>(() => new Company(_company.Folder).StartAsync());
        Assert.Contains("moved to PostgreSQL", refusal.Message, StringComparison.Ordinal);
        File.Delete(Path.Combine(_company.Folder, "sites", "moved"));
        Assert.Contains("has rooms or users already", await MoveAsync(exitCode: 3), StringComparison.Ordinal);
        (_company.Database, isMailDown) = (_database, false);
        await ann.DisposeAsync();
        await _company.StartAsync();
        Assert.Null(await _company.Host.DispatchAsync("harbour", new Found("dust"), Soon));
        await Waiting.UntilAsync(() => mails.Contains("dust"));
        Assert.Equal(["rust", "leak", "dust"], mails);
        Assert.Equal("rust by ann, leak by ann, dust by ", $"{await _company.Host.ReadAsync("harbour", Soon)}");
        Assert.Single(await _company.Host.DevicesOfAsync(User("ann"), Soon));
        Assert.Equal(["harbour", "never-opened"], await _company.Host.ListAsync(Soon).ToListAsync(Soon));
    }

    [Fact]
    public async Task A_folder_that_waits_for_devices_after_a_restore_still_does_so_after_its_move()
    {
        _company.Database = null;
        await _company.StartAsync("harbour");
        await using (var ann = _company.Device("ann-laptop")) await ann.OpenAsync("harbour", Soon);
        await _company.StopAsync();
        await File.WriteAllTextAsync(Path.Combine(_company.Folder, "sites", "restored"), "", Soon);

        await MoveAsync(exitCode: 0);
        _company.Database = _database;
        await _company.StartAsync();
        Assert.False(Assert.Single(await _company.Host.ListReturnsAsync(Soon)).HasReturned);
        await using var back = _company.Device("ann-laptop");
        await back.OpenAsync("harbour", Soon);
        await Waiting.UntilAsync(async () => await _company.Host.ListReturnsAsync(Soon) is [{ HasReturned: true }]);
    }

    private async Task<string> MoveAsync(int exitCode)
    {
        var tool = Path.Combine(AppContext.BaseDirectory, "Scuttlegen.Tool.dll");
        string[] arguments = [tool, "rooms", "move", Path.Combine(_company.Folder, "sites"), _database];
        using var process = Process.Start(
            new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var output = string.Concat(await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync()));
        await process.WaitForExitAsync(Soon);
        Assert.True(process.ExitCode == exitCode, output);
        return output;
    }
}

using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Scuttlegen.Ed25519;
using Scuttlegen.Sqlite;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.WebApi;

/// <summary>Several instances of a service, and their probes.</summary>
public sealed class InstanceTests : IDisposable
{
    private static readonly StoreCheckOptions Patient = new() { RequiresFirstSync = true, RestoreTimeout = TimeSpan.FromHours(1) };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-instances-");
    private readonly InMemoryNetwork _network = new();
    private readonly Ed25519Key _key = Ed25519Key.Create();
    private readonly LogRecorder _log = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _key.Dispose();
        _log.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task With_the_option_instances_with_one_key_read_each_others_writes()
    {
        await using var writer = await OpenWithKeyAsync(syncsWithSameKey: true);
        await using var reader = await OpenWithKeyAsync(syncsWithSameKey: true);
        for (var i = 1; i <= 5; i++)
        {
            await writer.DispatchAsync(new NoteWritten("note"), Cancel);
            await Eventually.Holds(() => reader.State.Texts.Count == i && reader.Sync.Status.PendingCount == 0);
            await reader.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        }

        await writer.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        Assert.Empty(_log.Warnings);
    }

    [Fact]
    public async Task With_the_option_a_lone_instance_still_has_pending_updates()
    {
        await using var writer = await OpenWithKeyAsync(syncsWithSameKey: true);
        await writer.DispatchAsync(new NoteWritten("note"), Cancel);
        await writer.DispatchAsync(new NoteWritten("note"), Cancel);
        Assert.Equal(2, writer.Sync.Status.PendingCount);
    }

    [Fact]
    public async Task Without_the_option_the_log_names_both_ways_out()
    {
        await using var one = await OpenWithKeyAsync(syncsWithSameKey: false);
        await using var other = await OpenWithKeyAsync(syncsWithSameKey: false);
        await Eventually.Holds(() => _log.Count(LogLevel.Warning, "its own key, or set SyncsWithSameKey") == 2);
        Assert.False(one.Sync.Status.HasSynced);
    }

    [Fact]
    public async Task A_restored_backup_is_not_ready_until_it_has_caught_up_also_across_restarts()
    {
        var (path, backup) = (Path.Combine(_folder.FullName, "log.db"), Path.Combine(_folder.FullName, "backup.db"));
        await using var other = await NotesStore.OpenAsync(o => o.AllowUnsigned().UseTransport(_network.Connect()), Cancel);
        await using (var first = await StartAsync(Patient, o => o.UseSqlite(path).UseTransport(_network.Connect())))
            await SyncAsync(first);
        var storage = new SqliteFeedStorage(path);
        await using (var second = await StartAsync(Patient, o => o.UseSqlite(storage).UseTransport(_network.Connect())))
        {
            await storage.BackupAsync(backup, Cancel);
            await second.GetRequiredService<NotesStore>().DispatchAsync(new NoteWritten("later"), Cancel);
            await SyncAsync(second);
        }

        File.Copy(backup, path, overwrite: true);
        Assert.Equal(HealthStatus.Unhealthy, await CheckOfflineAsync(Patient));
        Assert.Equal(HealthStatus.Unhealthy, await CheckOfflineAsync(Patient));
        Assert.Equal(HealthStatus.Degraded, await CheckOfflineAsync(Patient with { RestoreTimeout = TimeSpan.Zero }));
        Assert.Equal(HealthStatus.Healthy, await CheckOfflineAsync(Patient with { RestoreTimeout = null }));

        await using (var online = await StartAsync(Patient, o => o.UseSqlite(path).UseTransport(_network.Connect())))
            await SyncAsync(online);
        Assert.Equal(HealthStatus.Healthy, await CheckOfflineAsync(Patient));

        async Task<HealthStatus> CheckOfflineAsync(StoreCheckOptions check)
        {
            await using var services = await StartAsync(check, o => o.UseSqlite(path).UseTransport(new InMemoryNetwork().Connect()));
            return await CheckAsync(services);
        }

        static Task SyncAsync(ServiceProvider services) =>
            services.GetRequiredService<NotesStore>().Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
    }

    [Theory]
    [InlineData(ArchiveProblem.Unreachable, HealthStatus.Healthy)]
    [InlineData(ArchiveProblem.Full, HealthStatus.Degraded)]
    public async Task Only_an_unreachable_archive_has_a_grace_period(ArchiveProblem problem, HealthStatus atFirst)
    {
        var clock = new RunningClock();
        await using var services = await StartAsync(
            new() { ArchiveGracePeriod = TimeSpan.FromHours(1), RequiresFirstSync = false },
            o => o.UseTransport(new StoreCheckTests.FailingArchive(problem)) with { TimeProvider = clock });
        await Eventually.Holds(() => services.GetRequiredService<NotesStore>().Health.ArchiveFailure is not null);
        Assert.Equal(atFirst, await CheckAsync(services));

        clock.Jump(TimeSpan.FromHours(1));
        Assert.Equal(HealthStatus.Degraded, await CheckAsync(services));
    }

    [Fact]
    public async Task A_stop_during_an_outage_says_how_many_updates_are_only_on_the_disk()
    {
        var path = Path.Combine(_folder.FullName, "log.db");
        await using (var services = await StartAsync(
            new(), o => o.UseSqlite(path).UseTransport(new StoreCheckTests.FailingArchive(ArchiveProblem.Unreachable))))
        {
            for (var i = 0; i < 3; i++) services.GetRequiredService<NotesStore>().Dispatch(new NoteWritten("note"));
        }

        Assert.Equal(1, _log.Count(LogLevel.Warning, "(3) may exist only on this disk"));
    }

    private static async Task<HealthStatus> CheckAsync(ServiceProvider services) =>
        (await services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Cancel)).Status;

    private async Task<ServiceProvider> StartAsync(StoreCheckOptions check, Func<StoreOptions, StoreOptions> configure)
    {
        var services = new ServiceCollection().AddLogging();
        services.AddNotesStore((_, o) => configure(o.AllowUnsigned().UseMemory() with { LoggerFactory = _log }));
        services.AddHealthChecks().AddStoreCheck<NotesStore>(options: check);
        var provider = services.BuildServiceProvider();
        await provider.OpenStoresAsync(Cancel);
        return provider;
    }

    private ValueTask<NotesStore> OpenWithKeyAsync(bool syncsWithSameKey) => NotesStore.OpenAsync(
        o => o.UseEd25519(_key).UseTransport(_network.Connect()) with { SyncsWithSameKey = syncsWithSameKey, LoggerFactory = _log },
        Cancel);
}

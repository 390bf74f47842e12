using Scuttlegen.Ed25519;
using Scuttlegen.Sqlite;
using Scuttlegen.Sync;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

/// <summary>A host takes over the log of a store that ran without one.</summary>
public sealed class ImportTests : IAsyncDisposable
{
    private readonly Company _company = new();

    private string Log => Path.Combine(_company.Folder, "old.db");

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task An_imported_room_has_its_past_and_goes_on_after_it_is_resumed()
    {
        var genesis = await WriteLogAsync();
        await _company.StartAsync();
        Assert.True(await _company.Host.ImportAsync("harbour", Log, genesis, Soon));
        Assert.Equal("rust", Assert.Single((await _company.Host.ReadAsync("harbour", Soon)).Findings).Text);
        await _company.HealthSaysAsync("Degraded");
        await _company.Host.ResumeAsync(Soon);

        await using var device = _company.Device("ann-phone");
        await using var lease = await device.OpenAsync("harbour", Soon);
        Assert.Null(await lease.Store.DecideAsync(new Found("leak")));
        Assert.False(await _company.Host.ImportAsync("harbour", Log, genesis, Soon));
        Assert.Equal(2, (await _company.Host.ReadAsync("harbour", Soon)).Findings.Count);
    }

    [Fact]
    public async Task After_the_list_of_rooms_was_lost_an_import_keeps_the_newer_log()
    {
        var genesis = await WriteLogAsync();
        await _company.StartAsync();
        await _company.Host.ImportAsync("harbour", Log, genesis, Soon);
        await _company.Host.ResumeAsync(Soon);
        Assert.Null(await _company.Host.DispatchAsync("harbour", new Found("leak"), Soon));
        await _company.StopAsync();
        File.Delete(Path.Combine(_company.Folder, "sites", "rooms.db"));

        await _company.StartAsync();
        Assert.True(await _company.Host.ImportAsync("harbour", Log, genesis, Soon));
        Assert.Equal(2, (await _company.Host.ReadAsync("harbour", Soon)).Findings.Count);
    }

    [Fact]
    public async Task A_wrong_name_owner_or_path_creates_no_room()
    {
        var genesis = await WriteLogAsync();
        var host = (await _company.StartAsync()).Host;
        var other = await Assert.ThrowsAsync<FeedStorageException>(() => host.ImportAsync("mill", Log, genesis, Soon));
        Assert.Equal(FeedStorageError.OtherStore, other.Error);
        await Assert.ThrowsAsync<ArgumentException>(() => host.ImportAsync("mill", Log, Genesis.Create(PeerId.NewRandom()), Soon));
        await Assert.ThrowsAsync<ArgumentException>(() => host.ImportAsync("mill", Log, genesis: null, Soon));
        await Assert.ThrowsAsync<FileNotFoundException>(() => host.ImportAsync("mill", Log + "x", genesis, Soon));
        await Assert.ThrowsAsync<KeyNotFoundException>(() => host.ReadAsync("mill", Soon));
    }

    private async Task<Genesis> WriteLogAsync()
    {
        using var key = new FileKeyStore(Path.Combine(_company.Folder, "server.key")).LoadOrCreate();
        var genesis = Genesis.Create(key.Peer);
        await using var store = await SiteStore.OpenAsync(
            o => o.UseEd25519(key).UseSqlite(Log) with { Room = "harbour", Genesis = genesis, IsAuthority = true }, Soon);
        Assert.Null(await store.DecideAsync(new Found("rust")));
        return genesis;
    }
}

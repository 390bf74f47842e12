using System.Collections.Concurrent;
using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>A host of the sites and its devices, in a temporary folder.</summary>
/// <param name="database">The connection string of PostgreSQL; <see langword="null"/> for a folder.</param>
internal sealed class SitePeers(string? database) : IAsyncDisposable
{
    private readonly RunningPeers _running = new();
    private string _address = "";

    public string? Database => database;

    public string Folder { get; } = Directory.CreateTempSubdirectory("scuttlegen-sites-").FullName;

    /// <summary>The calls of effects.</summary>
    public ConcurrentQueue<(string Call, string Key)> Calls { get; } = [];

    public async Task<SiteHost> StartHostAsync()
    {
        var host = _running.Add(new SiteHost(Folder, database));
        host.Handle = (call, key, _) =>
        {
            Calls.Enqueue((call, key));
            return Task.CompletedTask;
        };
        await host.StartAsync();
        _address = host.Address;
        return host;
    }

    public SiteDevice OpenDevice(string user = "ann", int number = SiteBackup.WorkingDevice) =>
        _running.Add(new SqliteSiteDevice(_address, user, number, Folder, TimeProvider.System));

    public Task UntilCalledAsync(params string[] calls) => Waiting.UntilAsync(
        () => !calls.Except(Calls.Select(static call => call.Call)).Any(),
        () => $"{string.Join(", ", calls)} in {string.Join(", ", Calls)}");

    public async ValueTask DisposeAsync()
    {
        await _running.StopAllAsync();
        Directory.Delete(Folder, recursive: true);
    }
}

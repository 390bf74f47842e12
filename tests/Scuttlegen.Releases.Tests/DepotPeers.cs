using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>A host of the depots and its devices, in a temporary folder.</summary>
/// <param name="database">The connection string of PostgreSQL; <see langword="null"/> for a folder.</param>
internal sealed class DepotPeers(string? database) : IAsyncDisposable
{
    private readonly RunningPeers _running = new();
    private string _address = "";

    public string Folder { get; } = Directory.CreateTempSubdirectory("scuttlegen-depots-").FullName;

    public async Task<DepotHost> StartHostAsync()
    {
        var host = _running.Add(new DepotHost(Folder, database));
        await host.StartAsync();
        _address = host.Address;
        return host;
    }

    public DepotDevice OpenDevice(string user = "ann", int number = DepotBackup.WorkingDevice) =>
        _running.Add(new SqliteDepotDevice(_address, user, number, Folder, TimeProvider.System));

    public async ValueTask DisposeAsync()
    {
        await _running.StopAllAsync();
        Directory.Delete(Folder, recursive: true);
    }
}

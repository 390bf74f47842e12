using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>
/// Hosts and devices of the depots, of any release, which use the same files in turn. They are <see langword="dynamic"/>, because each
/// release has them in its own assembly. The version <see langword="null"/> is this one.
/// </summary>
/// <param name="database">The connection string of PostgreSQL; <see langword="null"/> for a folder.</param>
internal sealed class DepotPeers(string? database) : IAsyncDisposable
{
    private readonly RunningPeers _running = new();
    private string _address = "";

    public static IEnumerable<string> Versions => Release.Having(DepotBackup.OfFolder + ".zip");

    public string Folder { get; } = Directory.CreateTempSubdirectory("scuttlegen-depots-").FullName;

    /// <summary>Stops all that runs, and starts a host.</summary>
    /// <param name="version">Its release.</param>
    /// <param name="failing">The calls that always fail on this host.</param>
    public async Task<dynamic> StartHostAsync(string? version, params string[] failing)
    {
        await _running.StopAllAsync();
        var host = _running.Create<DepotHost>(version, Folder, database);
        host.Failing = failing;
        await host.StartAsync();
        _address = host.Address;
        return host;
    }

    /// <summary>Opens a device of the host that runs now.</summary>
    public dynamic OpenDevice(string? version, string user = "ann", int number = DepotBackup.WorkingDevice) =>
        _running.Create<SqliteDepotDevice>(version, _address, user, number, Folder, TimeProvider.System);

    public async ValueTask DisposeAsync()
    {
        await _running.StopAllAsync();
        Directory.Delete(Folder, recursive: true);
    }
}

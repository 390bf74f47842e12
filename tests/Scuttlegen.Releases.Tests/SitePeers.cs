using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>
/// Hosts and devices of any release, which use the same files in turn. They are <see langword="dynamic"/>, because each release has
/// <see cref="SiteHost"/> and <see cref="SqliteSiteDevice"/> in its own assembly. The version <see langword="null"/> is this one.
/// </summary>
/// <param name="database">The connection string of PostgreSQL; <see langword="null"/> for a folder.</param>
internal sealed class SitePeers(string? database) : IAsyncDisposable
{
    private readonly RunningPeers _running = new();
    private string _address = "";

    /// <summary>The releases that have a host and a device.</summary>
    public static IEnumerable<string> Versions => Release.Having(Path.Combine("peer", "Scuttlegen.Rooms.dll"));

    public string Folder { get; } = Directory.CreateTempSubdirectory("scuttlegen-sites-").FullName;

    /// <summary>The calls of effects, by all hosts so far.</summary>
    public ConcurrentQueue<(string Call, string Key, bool HasFailed)> Calls { get; } = [];

    /// <summary>Whether hosts of this version make a checkpoint after every few updates.</summary>
    public bool HasCheckpoints { get; init; }

    /// <summary>Stops all that runs, and starts a host.</summary>
    /// <param name="version">Its release.</param>
    /// <param name="failing">A call that always fails on this host.</param>
    public async Task<dynamic> StartHostAsync(string? version, string? failing = null)
    {
        await _running.StopAllAsync();
        var host = _running.Create<SiteHost>(version, Folder, database);
        host.Handle = (Func<string, string, CancellationToken, Task>)Handle;
        if (HasCheckpoints && host is SiteHost ours) ours.ConfigureBuilder = UseCheckpoints;
        await host.StartAsync();
        _address = host.Address;
        return host;

        Task Handle(string call, string key, CancellationToken cancellationToken)
        {
            Calls.Enqueue((call, key, call == failing));
            return call == failing ? throw new IOException("The other service is down.") : Task.CompletedTask;
        }
    }

    /// <summary>Opens a device of the host that runs now.</summary>
    public dynamic OpenDevice(string? version, string user = "ann", int number = SiteBackup.WorkingDevice) =>
        _running.Create<SqliteSiteDevice>(version, _address, user, number, Folder, TimeProvider.System);

    /// <summary>Opens Ann's device for one step of its work.</summary>
    public async Task RunDeviceAsync(string? version, string step)
    {
        var device = OpenDevice(version);
        await device.RunAsync(step);
        await _running.StopLastAsync();
    }

    public Task UntilCalledAsync(params string[] calls) => Waiting.UntilAsync(
        () => !calls.Except(Calls.Select(static call => call.Call)).Any(),
        () => $"{string.Join(", ", calls)} in {string.Join(", ", Calls)}");

    public async ValueTask DisposeAsync()
    {
        await _running.StopAllAsync();
        Directory.Delete(Folder, recursive: true);
    }

    // The source of the host is frozen, and has no way to set options.
    private static void UseCheckpoints(WebApplicationBuilder builder)
    {
        var settings = builder.Services.Single(static service => service.ServiceType.Name == "RoomSettings`1").ImplementationInstance!;
        settings.GetType().GetProperty("Options")!.SetValue(settings, new Rooms.RoomHostOptions { Checkpoints = true });
        settings.GetType().GetProperty("CheckpointBytes")!.SetValue(settings, 500);
    }
}

using Scuttlegen;
using Scuttlegen.Rooms;
using Scuttlegen.Sync;

namespace SiteCheck.Tests;

/// <summary>A user's device with one open site. It keeps its key and its log when it restarts.</summary>
internal sealed class Device(Company company, string user, string site) : IAsyncDisposable
{
    private RoomLease<SiteStore>? _lease;

    /// <summary>Has the layout of the terminal's folder.</summary>
    public string Folder { get; } = company.NewFolder();

    public RoomSet<SiteStore> Sites { get; private set; } = null!;

    public SiteStore Store => _lease!.Store;

    public SyncStatus Status => Store.Sync.Status;

    /// <summary>The newest inspection, as the device shows it.</summary>
    public Inspection Inspection => Store.State.Inspections.ByPosition()[^1];

    public IReadOnlyList<Finding> Findings => Store.State.Findings.ByInspection(Inspection.Id);

    public static async Task<Device> OpenAsync(Company company, string user, string site)
    {
        var device = new Device(company, user, site);
        await device.RestartAsync(online: true);
        return device;
    }

    public async Task RestartAsync(bool online)
    {
        await DisposeAsync();
        var home = Directory.CreateDirectory(Path.Combine(Folder, user)).FullName;
        Sites = new(
            SiteStore.OpenAsync, $"{(online ? company.Address : company.Nowhere)}/sites",
            (room, o) => o.UseEd25519($"{home}/device.key").UseSqlite($"{home}/sites.sqlite", room),
            accessToken: _ => online ? company.TokenAsync(user) : Task.FromResult<string?>(null));
        _lease = await Sites.OpenAsync(site).WaitAsync(Wait.Patience);
    }

    /// <returns>Why the server has rejected the action, or null if it has accepted it.</returns>
    public async Task<UnappliedCause?> AskAsync(IGossipAction action) =>
        await Store.Sync.WhenConfirmedAsync(Store.Dispatch([action])).WaitAsync(Wait.Patience);

    /// <summary>Starts an inspection with one finding.</summary>
    public async Task<(Guid Inspection, Guid Finding)> StartAsync(string finding = "Rust on the railing")
    {
        var (started, id) = (InspectionStarted.Usual("Weekly round"), Guid.NewGuid());
        Assert.Null(await AskAsync(started));
        Assert.Null(await AskAsync(new FindingAdded(started.Inspection, id, finding)));
        return (started.Inspection, id);
    }

    public Task SyncAsync() => Store.Sync.WhenUpToDateAsync().WaitAsync(Wait.Patience);

    public Task UntilAsync(Func<bool> condition) => Wait.UntilAsync(() => Task.FromResult(condition()), () => $"{Status}");

    public async ValueTask DisposeAsync()
    {
        if (_lease is not null) await _lease.DisposeAsync();
        if (Sites is not null) await Sites.DisposeAsync();
        _lease = null;
    }
}

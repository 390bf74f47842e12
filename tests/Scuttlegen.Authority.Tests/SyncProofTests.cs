using Scuttlegen.Authority.Tests.Accidents;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests;

/// <summary>The waits of the sync status end only when the state has what they promise.</summary>
public sealed class SyncProofTests
{
    private readonly InMemoryNetwork _network = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_heartbeat_from_before_the_first_update_gives_no_first_sync()
    {
        using var passes = new SemaphoreSlim(0);
        var isHeld = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var slow = new MutedTransport(_network.Connect())
        {
            Broadcasting = cancel =>
            {
                isHeld.TrySetResult();
                return passes.WaitAsync(cancel);
            },
        };
        slow.Unmute();
        await using var server = await OpenAsync(slow, static o => o with { IsAuthority = true });
        await isHeld.Task;
        await server.DispatchAsync(new Moved("x", "y"), Cancel);
        await using var phone = await OpenAsync(_network.Connect(), static o => o);

        // The first heartbeat says that the server holds nothing.
        passes.Release();
        await Eventually.Holds(() => phone.Sync.Status.LastContact is not null);
        var status = phone.Sync.Status;
        passes.Release(int.MaxValue);

        Assert.Equal((SyncPhase.CatchingUp, false), (status.Phase, status.HasSynced));
        await phone.Sync.WhenFirstSyncedAsync(Cancel);
        Assert.Equal("y/x", phone.State.Last);
    }

    [Fact]
    public async Task A_device_asks_an_empty_authority_without_waiting_for_a_routine_pull()
    {
        var rare = new GossipOptions { ReconcileInterval = TimeSpan.FromHours(24) };
        await using var phone = await OpenAsync(_network.Connect(), o => o with { Gossip = rare });

        // The pull that follows connecting finds nobody to ask.
        await Eventually.Holds(() => phone.Statistics.FramesSent > 1);
        await using var server = await OpenAsync(_network.Connect(), o => o with { IsAuthority = true, Gossip = rare });

        await phone.Sync.WhenFirstSyncedAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        Assert.Equal(SyncPhase.UpToDate, phone.Sync.Status.Phase);
    }

    [Fact]
    public async Task A_device_is_up_to_date_only_after_an_authority_on_probation_has_decided()
    {
        var storage = await CreateStorageAfterCrashAsync();
        await using var server = await OpenAsync(_network.Connect(), o => o with { IsAuthority = true, StorageFactory = _ => storage });
        var frequent = new GossipOptions { ReconcileInterval = TimeSpan.FromMilliseconds(50) };
        await using var phone = await OpenAsync(_network.Connect(), o => o with { Gossip = frequent });
        await phone.Sync.WhenUpToDateAsync(Cancel);

        // On probation, the server writes a note before it judges an update. Meanwhile devices do not predict the update.
        var disk = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        storage.Writing = () => disk.Task;
        await server.DispatchAsync(new Moved("x", "y"), Cancel);
        var (pulls, seen) = (CountPulls(), ReadWhenUpToDateAsync());
        await Eventually.Holds(() => seen.IsCompleted || CountPulls() > pulls + 10);
        var predicted = phone.State.Last;
        disk.SetResult();

        Assert.Equal(("", "y/x"), (predicted, await seen));

        long CountPulls() => phone.Driver.Access.Read(static replica => replica.Parts.Gossip.PullsStarted);

        async Task<string> ReadWhenUpToDateAsync()
        {
            await phone.Sync.WhenUpToDateAsync(Cancel);
            return phone.State.Last;
        }
    }

    private static ValueTask<DriveStore> OpenAsync(ITransport transport, Func<StoreOptions, StoreOptions> configure) =>
        DriveStore.OpenAsync(o => configure(o.AllowUnsigned().UseMemory().UseTransport(transport)), Cancel);

    /// <summary>Returns a storage with the mark that an authority deletes when it closes.</summary>
    private static async Task<SideStorage> CreateStorageAfterCrashAsync()
    {
        var storage = new SideStorage();
        await using (await DriveStore.OpenAsync(o => o with { IsAuthority = true, StorageFactory = _ => storage }, Cancel))
            await storage.WriteValueAsync("order/open", new byte[1], Cancel);
        return storage;
    }
}

using Scuttlegen.Storage;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Accidents;

public sealed class StatusTests
{
    private readonly Room _room = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_paused_server_gives_no_first_sync()
    {
        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server), Cancel);
        server.Driver.Access.Read(static replica =>
        {
            replica.Authority!.Pause.Restored("its file was lost");
            return true;
        });
        await using var ann = await DriveStore.OpenAsync(_room.Join(2), Cancel);

        await Eventually.Holds(() => ann.Sync.Status is { Phase: SyncPhase.Stalled, Cause: SyncCause.ServerPaused });
        Assert.False(ann.Sync.Status.HasSynced);

        await server.Sync.ResumeAsync(Cancel);
        await Eventually.Holds(() => ann.Sync.Status is { Phase: SyncPhase.UpToDate, Cause: SyncCause.None, HasSynced: true });
    }

    [Fact]
    public async Task A_dismissal_does_not_wait_for_the_copies_of_other_rejections()
    {
        var disk = new TaskCompletionSource();
        var storage = new SideStorage(Room.Peer(2));
        storage.Writing = () => storage.Writes < 200 ? disk.Task : Task.FromException(new IOException("The disk is full."));
        await using var ann = await DriveStore.OpenAsync(_room.Join(2, storage), Cancel);
        for (var i = 0; i < 500; i++) ann.Dispatch(new Previewed("short"));
        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server), Cancel);
        await Eventually.Holds(() => ann.Sync.Status.Rejected.Length == 500);

        var dismissed = ann.Sync.Status.Rejected[^1].DismissAsync(Cancel);
        disk.SetResult();
        await dismissed;
    }

    [Fact]
    public async Task A_dismissal_reaches_the_other_tabs_of_a_browser()
    {
        var storage = new TabStorage();
        storage.Restore(0, Source.NewIncarnation(Room.Peer(2)));
        await using var ann = await DriveStore.OpenAsync(_room.Join(2, storage), Cancel);
        var (first, second) = (ann.Dispatch(new Previewed("short")), ann.Dispatch(new Previewed("short")));
        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server), Cancel);
        await Eventually.Holds(() => ann.Sync.Status.Rejected.Length == 2);

        await ann.Sync.Status.Rejected[0].DismissAsync(Cancel);
        storage.Hear(storage.Sent.Replace($"{first}", $"{second}", StringComparison.Ordinal));
        Assert.Empty(ann.Sync.Status.Rejected);
    }

    [Fact]
    public async Task Tabs_that_share_a_storage_cannot_count_each_other_for_syncing()
    {
        var join = _room.Join(2, new TabStorage());
        var refusal = await Assert.ThrowsAsync<ArgumentException>(
            async () => await DriveStore.OpenAsync(options => join(options) with { SyncsWithSameKey = true }, Cancel));
        Assert.Contains("Remove SyncsWithSameKey", refusal.Message, StringComparison.Ordinal);
    }

    private sealed class TabStorage : PlainStorage, ISharedStorage
    {
        public event EventHandler? Appended { add { } remove { } }

        public event EventHandler<string>? Heard;

        public string Sent { get; private set; } = "";

        public void Hear(string message) => Heard?.Invoke(this, message);

        public void Broadcast(string message) => Sent = message;

        public IAsyncEnumerable<StoredBatch> ReadNewAsync(CancellationToken cancellationToken) => AsyncEnumerable.Empty<StoredBatch>();

        public ValueTask<IAsyncDisposable> LockAsync(string lockName, CancellationToken cancellationToken) => new(Stream.Null);

        public ValueTask<IReadOnlyDictionary<string, byte[]>> ReadValuesAsync(string prefix, CancellationToken cancellationToken) =>
            new(new Dictionary<string, byte[]>());

        public ValueTask<IReadOnlyList<Source>> ListOpenSourcesAsync(CancellationToken cancellationToken) => new([Self!.Value]);
    }
}

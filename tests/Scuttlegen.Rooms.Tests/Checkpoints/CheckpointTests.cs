using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Data.Sqlite;
using Scuttlegen.Encryption;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Sync;
using Scuttlegen.Undo;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Checkpoints;

public sealed class CheckpointTests(PostgreSqlServer server) : IAsyncDisposable
{
    private const string Room = "harbour";

    private static readonly GossipOptions Quick = new() { HeartbeatInterval = TimeSpan.FromMilliseconds(100) };

    private readonly Company _company = new()
    {
        Configure = static (host, _) => UseCheckpoints(host),
        ConfigureRooms = static options => options with { Gossip = Quick },
        ConfigureDevices = static options => options with { Gossip = Quick },
    };

    private int _findings;

    private Store<Site> HostStore => _company.Host.Rooms.List()[0].Store;

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task A_new_device_gets_the_state_and_a_returning_one_only_the_change(bool isEncrypted, bool inPostgres)
    {
        if (inPostgres) _company.Database = await server.CreateDatabaseAsync();
        if (isEncrypted) Encrypt();
        await _company.StartAsync(Room);
        await FillAsync(kilobytes: 300);
        await using (var bob = await VisitAsync("bob-phone"))
        {
            Assert.Equal(300, bob.Store.State.Findings.Count);
            Assert.DoesNotContain(bob.Store.History, static update => update.GetParts().Any(static part => part.Action is Found));
            Assert.InRange(bob.Store.Statistics.BytesReceived, 300_000, 400_000);
        }

        await FillAsync(kilobytes: 30);
        await _company.StopAsync();
        await _company.StartAsync();
        await using var back = await VisitAsync("bob-phone");
        await back.Store.ShowsAsync($"{await _company.Host.ReadAsync(Room, Soon)}");
        Assert.InRange(back.Store.Statistics.BytesReceived, 30_000, 100_000);
        Assert.Empty(_company.Log.Warnings);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_reader_pages_through_the_history_before_the_checkpoint_until_it_is_erased(bool inPostgres)
    {
        if (inPostgres) _company.Database = await server.CreateDatabaseAsync();
        Encrypt();
        _company.Access[("rita", Room)] = static () => new RoomAccess(AccessRole.Reader, "rita");
        await _company.StartAsync(Room);
        var began = DateTimeOffset.UtcNow.AddSeconds(-1);
        await using var ann = await VisitAsync("ann-laptop");
        await ann.Store.DecideAsync(new Found("rust"));
        await ann.Store.DecideAsync(new Closed());
        await FillAsync(kilobytes: 150);
        await ann.Store.DecideAsync(new Found("leak"));

        await using var rita = await OpenAsync("rita-phone");
        var history = await rita.Store.Sync.ReadHistoryAsync(Soon).ToListAsync(Soon);
        var ofAnn = history.Where(decided => rita.Store.State.Access.PersonOf(decided.Update.Source.Peer).Name == "ann");
        Assert.Equal([new Found("leak"), UnappliedReason.Guard, new Found("rust")], ofAnn.Select(Describe));
        Assert.Equal(152, history.SelectMany(static decided => decided.Update.GetParts()).Count(static part => part.Action is Found));
        Assert.All(history, decided => Assert.InRange(decided.DecidedAt, began, DateTimeOffset.UtcNow));

        await _company.Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon);
        await FollowsCheckpointAsync(rita.Store);
        Assert.Empty(await rita.Store.Sync.ReadHistoryAsync(Soon).ToListAsync(Soon));
        await _company.StopAsync();
        await Assert.ThrowsAsync<TransportUnavailableException>(async () => await rita.Store.Sync.ReadHistoryAsync(Soon).CountAsync(Soon));

        static object? Describe(DecidedUpdate decided) => decided.Rejection?.Reason ?? decided.Update.Action;
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Rejected_text_reaches_neither_a_present_member_nor_a_later_one(bool hasCheckpoints)
    {
        if (!hasCheckpoints) _company.Configure = null;
        await _company.StartAsync(Room);
        await using (var bob = await VisitAsync("bob-phone"))
        {
            await using var ann = await VisitAsync("ann-laptop");
            Assert.NotNull(await ann.Store.DecideAsync(new Numbered("the door code", 4711)));
            await ann.Store.DecideAsync(new Found("rust"));
            await bob.Store.ShowsAsync("rust by ann");
            await using var eve = await VisitAsync("eve-phone");
            await eve.Store.ShowsAsync("rust by ann");
        }

        Assert.True(Holds("ann-laptop", "the door code"));
        Assert.False(Holds("bob-phone", "the door code"));
        Assert.False(Holds("eve-phone", "the door code"));
    }

    [Fact]
    public async Task Devices_that_meet_without_the_host_exchange_their_work_and_one_delivers_it()
    {
        await _company.StartAsync(Room);
        await FillAsync(kilobytes: 30);
        await using (var earlier = await VisitAsync("ann-laptop")) await earlier.Store.DecideAsync(new Found("rust"));
        await (await VisitAsync("bob-phone")).DisposeAsync();
        await _company.StopAsync();

        _company.Nearby = new InMemoryNetwork();
        await using var bob = await OpenAsync("bob-phone");
        await using (var ann = await OpenAsync("ann-laptop"))
        {
            ann.Store.Dispatch(new Found("leak"));
            await Waiting.UntilAsync(() => bob.Store.State.Findings[^1].Text == "leak");
        }

        await _company.StartAsync();
        await Waiting.UntilAsync(() => bob.Store.ConfirmedState.Findings[^1] is { Text: "leak", By: "ann" });
    }

    [Fact]
    public async Task A_restored_host_gets_checkpoint_and_confirmations_from_a_device_that_wrote_nothing()
    {
        await _company.StartAsync(Room);
        await using var bob = await VisitAsync("bob-phone");
        await _company.StopAsync();
        _company.Copy("sites", "backup");
        await _company.StartAsync();
        await FillAsync(kilobytes: 30);
        await using (var earlier = await VisitAsync("ann-laptop")) await earlier.Store.DecideAsync(new Found("rust"));
        await Waiting.UntilAsync(() => bob.Store is { State.Findings.Count: 31, Statistics.UpdatesCut: > 0 });
        await _company.StopAsync();
        Directory.Delete(Path.Combine(_company.Folder, "sites"), recursive: true);
        _company.Copy("backup", "sites");

        await _company.StartAsync();
        await Waiting.UntilAsync(async () => (await _company.Host.ReadAsync(Room, Soon)).Findings.Count == 31);
        await _company.Host.ResumeAsync(Soon);
        await using var ann = await OpenAsync("ann-laptop");
        Assert.Null(await ann.Store.DecideAsync(new Found("leak")));
        Assert.Equal(32, ann.Store.ConfirmedState.Findings.Count);
    }

    [Fact]
    public async Task A_damaged_checkpoint_is_fetched_again_and_pending_work_survives()
    {
        await _company.StartAsync(Room);
        await FillAsync(kilobytes: 30);
        await using (var before = await VisitAsync("ann-laptop"))
        {
            await before.Store.DecideAsync(new Found("rust"));
            await FillAsync(kilobytes: 30);
            await FollowsCheckpointAsync(before.Store);
            await _company.StopAsync();
            before.Store.Dispatch(new Found("leak"));
        }

        await using (var file = new SqliteConnection($"Data Source={_company.Folder}/ann-laptop/{Room}.db;Pooling=false"))
        {
            await file.OpenAsync(Soon);
            Assert.Equal(1, await file.ExecuteAsync("UPDATE cut SET bytes = zeroblob(9) WHERE id = 2 AND kind = 1"));
        }

        await using var ann = await OpenAsync("ann-laptop");
        Assert.NotNull(ann.Store.Health.MissingCut);
        await _company.StartAsync();
        await Waiting.UntilAsync(() => ann.Store.Sync.Status is { Phase: SyncPhase.UpToDate, PendingCount: 0 });
        Assert.Equal((62, "leak"), (ann.Store.State.Findings.Count, ann.Store.ConfirmedState.Findings[^1].Text));
    }

    [Fact]
    public async Task Undo_reaches_back_before_a_checkpoint()
    {
        await _company.StartAsync(Room);
        await using var ann = await VisitAsync("ann-laptop");
        var undo = new UndoStack<Site>(ann.Store).For<Found>(static (found, _) => new Dropped(found.Text));
        await ann.Store.Sync.WhenConfirmedAsync(undo.Dispatch(new Found("rust")), Soon);
        await FillAsync(kilobytes: 30);
        await FollowsCheckpointAsync(ann.Store);

        Assert.Null(undo.Undo());
        Assert.Equal(30, ann.Store.State.Findings.Count);
    }

    [Fact]
    public async Task A_checkpoint_ends_before_the_first_update_that_an_effect_still_needs()
    {
        var mayGoOn = new TaskCompletionSource();
        var handled = new ConcurrentQueue<string>();
        _company.Configure += (host, _) => host.OnConfirmed<Dropped>("mail", async call =>
        {
            await mayGoOn.Task.WaitAsync(call.CancellationToken);
            handled.Enqueue(call.Action.Text);
        });
        await _company.StartAsync(Room);
        await _company.Host.DispatchAsync(Room, new Found(new string('x', 30_000)), Soon);
        await _company.Host.DispatchAsync(Room, new Dropped("rust"), Soon);
        await Waiting.UntilAsync(() => HostStore.Statistics.UpdatesCut > 0);

        await _company.StopAsync();
        mayGoOn.SetResult();
        await _company.StartAsync();
        await Waiting.UntilAsync(() => handled.Contains("rust"));
    }

    [Fact]
    public async Task An_erasing_cut_removes_data_from_the_kept_history_and_from_patches()
    {
        await _company.StartAsync(Room);
        await FillAsync(kilobytes: 90);
        await using (var ann = await VisitAsync("ann-laptop"))
        {
            await ann.Store.DecideAsync(new Found("the door code"));
            await FillAsync(kilobytes: 30);
            await ann.Store.DecideAsync(new Dropped("the door code"));
            await _company.Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon);
            await FollowsCheckpointAsync(ann.Store);
        }

        await _company.StopAsync();
        Assert.False(Holds("", "the door code"));
    }

    [Fact]
    public async Task A_large_update_of_the_host_causes_one_checkpoint()
    {
        // The clock moves only between the updates, so the turn that stores the large one also checks the tail.
        var time = new Microsoft.Extensions.Time.Testing.FakeTimeProvider(DateTimeOffset.UtcNow);
        var rare = new GossipOptions { HeartbeatInterval = TimeSpan.FromMinutes(1), PeerTimeout = TimeSpan.FromHours(1) };
        _company.ConfigureRooms = options => options with { TimeProvider = time, Gossip = rare };
        await _company.StartAsync(Room);
        await _company.Host.DispatchAsync(Room, new Dropped("a short tail"), Soon);
        time.Advance(TimeSpan.FromSeconds(2));
        await _company.Host.DispatchAsync(Room, new Found(new('x', 30_000)), Soon);
        await Waiting.UntilAsync(() =>
        {
            time.Advance(TimeSpan.FromSeconds(1));
            return !HostStore.History.InitialState.Findings.IsEmpty;
        });

        await _company.Host.DispatchAsync(Room, new Dropped("more"), Soon);
        Assert.Equal(2, (await _company.Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero }, Soon))!.Number);
    }

    [Fact]
    public async Task A_store_without_an_authority_is_refused_at_the_start()
    {
        _company.HasAuthority = false;
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => _company.StartAsync());
        Assert.Contains("HasAuthority = true", refusal.Message, StringComparison.Ordinal);
    }

    private static void UseCheckpoints(RoomsBuilder<Site> host) =>
        host.Configure(static options => options with { Checkpoints = true }).Settings.CheckpointBytes = 20_000;

    private void Encrypt()
    {
        var key = RoomKey.Create();
        _company.ConfigureRooms = _company.ConfigureDevices = options => options.UseRoomKey(key) with { Gossip = Quick };
    }

    /// <summary>Adds findings of a kilobyte each, 30 in an update, and waits for the checkpoint that covers them.</summary>
    private async Task FillAsync(int kilobytes)
    {
        await _company.Host.ReadAsync(Room, Soon);
        for (var end = _findings + kilobytes; _findings < end;)
            await HostStore.DispatchAsync([.. Enumerable.Range(0, 30).Select(_ => new Found(TextOf(_findings++)))], Soon);
        await Waiting.UntilAsync(() => HostStore.History.InitialState.Findings.Count(static found => found.By == "") == _findings);

        static string TextOf(int number) =>
            Convert.ToHexString([.. Enumerable.Range(8 * number, 8).SelectMany(static i => SHA512.HashData(BitConverter.GetBytes(i)))]);
    }

    private Task FollowsCheckpointAsync(SiteStore store) =>
        Waiting.UntilAsync(() => store.Statistics.UpdatesCut == HostStore.Statistics.UpdatesCut);

    private bool Holds(string folder, string text) => Directory
        .EnumerateFiles(Path.Combine(_company.Folder, folder), "*", SearchOption.AllDirectories)
        .Any(file => File.ReadAllBytes(file).AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0);

    private async Task<Visit> OpenAsync(string device)
    {
        var rooms = _company.Device(device);
        return new Visit(rooms, (await rooms.OpenAsync(Room, Soon)).Store);
    }

    private async Task<Visit> VisitAsync(string device)
    {
        var visit = await OpenAsync(device);
        await visit.Store.ShowsAsync(SyncPhase.UpToDate);
        await Waiting.UntilAsync(() => visit.Store.CanDispatch([new Dropped("")], out _));
        return visit;
    }

    private sealed record Visit(RoomSet<SiteStore> Rooms, SiteStore Store) : IAsyncDisposable
    {
        public ValueTask DisposeAsync() => Rooms.DisposeAsync();
    }
}

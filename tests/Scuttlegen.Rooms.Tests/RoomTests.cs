using System.Collections.Concurrent;
using Scuttlegen.Sync;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class RoomTests : IAsyncDisposable
{
    private readonly Company _company = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task One_connection_serves_many_rooms_and_keeps_them_apart()
    {
        await _company.StartAsync("harbour", "mill");
        await using var ann = _company.Device("ann-laptop");
        await using var bob = _company.Device("bob-phone");
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        await using var mill = await ann.OpenAsync("mill", Soon);
        await using var ofBob = await bob.OpenAsync("mill", Soon);
        Assert.Null(await harbour.Store.DecideAsync(new Found("rust")));
        Assert.Null(await mill.Store.DecideAsync(new Found("leak")));
        Assert.Null(await _company.Host.DispatchAsync("mill", new Found("dust"), Soon));

        await ofBob.Store.ShowsAsync("leak by ann, dust by ");
        Assert.Equal("rust by ann", (await _company.Host.ReadAsync("harbour", Soon)).ToString());
        Assert.Equal(2, _company.Host.Sessions.Count);
        Assert.Empty(_company.Log.Warnings);
    }

    [Fact]
    public async Task A_forbidden_room_looks_like_a_missing_one_and_neither_is_opened()
    {
        await _company.StartAsync("harbour");
        _company.Access[("eve", "harbour")] = static () => null;
        await using var eve = _company.Device("eve-laptop");
        var forbidden = await Assert.ThrowsAsync<UnauthorizedAccessException>(() => eve.OpenAsync("harbour", Soon));
        var missing = await Assert.ThrowsAsync<UnauthorizedAccessException>(() => eve.OpenAsync("invented", Soon));
        Assert.Equal(forbidden.Message, missing.Message.Replace("invented", "harbour", StringComparison.Ordinal));
        Assert.Empty(Directory.GetDirectories(Path.Combine(_company.Folder, "sites")));
        await Assert.ThrowsAsync<KeyNotFoundException>(() => _company.Host.ReadAsync("invented", Soon));
    }

    [Theory]
    [InlineData("")]
    [InlineData("Harbour")]
    [InlineData("../harbour")]
    [InlineData("_rooms")]
    public async Task A_name_that_is_unsafe_as_a_file_name_is_refused(string name)
    {
        await _company.StartAsync();
        await using var ann = _company.Device("ann-laptop");
        await Assert.ThrowsAsync<ArgumentException>(() => _company.Host.CreateAsync(name, Soon));
        await Assert.ThrowsAsync<ArgumentException>(() => ann.OpenAsync(name, Soon));
    }

    [Fact]
    public async Task Offline_work_in_a_closed_room_is_counted_and_sent_after_a_restart()
    {
        await _company.StartAsync("harbour");
        await using (var first = _company.Device("ann-laptop"))
        {
            await (await first.OpenAsync("harbour", Soon)).DisposeAsync();
            await _company.Host.DispatchAsync("harbour", new Found("old"), Soon);
            await _company.StopAsync();
            await using var offline = await first.OpenAsync("harbour", Soon);
            offline.Store.Dispatch(new Found("rust"));
            offline.Store.Dispatch(new Closed());
        }

        await using var ann = _company.Device("ann-laptop");
        Assert.Equal([("harbour", 2, 0)], await ann.ListAsync(Soon));
        await _company.StartAsync();
        await Waiting.UntilAsync(async () => await ann.ListAsync(Soon) is [("harbour", 0, 1)]);
        Assert.Equal("old by , rust by ann", (await _company.Host.ReadAsync("harbour", Soon)).ToString());
    }

    [Fact]
    public async Task Devices_with_a_transport_of_their_own_work_together_while_the_host_is_away()
    {
        _company.Nearby = new InMemoryNetwork();
        await _company.StartAsync("harbour");
        await using var ann = _company.Device("ann-laptop");
        await using var bob = _company.Device("bob-phone");
        await using var ofAnn = await ann.OpenAsync("harbour", Soon);
        await using var ofBob = await bob.OpenAsync("harbour", Soon);
        await Waiting.UntilAsync(() => ofAnn.Store.ConfirmedState.Access.Persons.Count == 2);
        await _company.StopAsync();
        var verdict = ofBob.Store.DecideAsync(new Found("rust"));
        await ofAnn.Store.ShowsAsync("rust by bob");

        await _company.StartAsync();
        Assert.Null(await verdict);
    }

    [Fact]
    public async Task A_followed_room_is_kept_up_to_date_while_it_is_closed()
    {
        await _company.StartAsync("harbour");
        var opened = new ConcurrentQueue<SiteStore>();
        await using var ann = _company.Device(OpenAsync, "ann-laptop");
        await ann.FollowAsync(["harbour", "later"], Soon);
        await Waiting.UntilAsync(async () => await ann.ListAsync(Soon) is [("harbour", 0, 0)]);
        await _company.Host.CreateAsync("later", Soon);
        foreach (var room in new[] { "harbour", "later" })
        {
            await _company.Host.DispatchAsync(room, new Found(room), Soon);
            await Waiting.UntilAsync(() => opened.Any(store => store.State.ToString() == $"{room} by "));
        }

        await _company.StopAsync();
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        await using var later = await ann.OpenAsync("later", Soon);
        Assert.Equal(("harbour by ", "later by "), (harbour.Store.State.ToString(), later.Store.State.ToString()));

        async ValueTask<SiteStore> OpenAsync(Func<StoreOptions, StoreOptions> configure, CancellationToken cancellationToken)
        {
            var store = await SiteStore.OpenAsync(configure, cancellationToken);
            opened.Enqueue(store);
            return store;
        }
    }

    [Fact]
    public async Task Idle_rooms_close_and_the_limit_makes_devices_wait()
    {
        _company.Configure = static (rooms, _) => rooms.Limit(maxOpen: 1, idleTimeout: TimeSpan.Zero);
        await _company.StartAsync("harbour", "mill");
        await using var ann = _company.Device("ann-laptop");
        var harbour = await ann.OpenAsync("harbour", Soon);
        await Assert.ThrowsAsync<IOException>(() => _company.Host.ReadAsync("mill", Soon));
        var mill = ann.OpenAsync("mill", Soon);
        await Waiting.UntilAsync(() => _company.Log.Warnings.Any(static text => text.Contains("'mill'", StringComparison.Ordinal)));

        await harbour.DisposeAsync();
        await (await mill).DisposeAsync();
        await Waiting.UntilAsync(async () => _company.Host.Rooms.Count == 0 && await _company.Host.Parts.Rooms.FindDueAsync("", 9) is []);
    }

    [Fact]
    public async Task A_damaged_room_fails_alone_and_the_health_check_names_it()
    {
        await _company.StartAsync("harbour", "mill");
        var path = _company.PathOf("mill");
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        await File.WriteAllTextAsync(path, new string('x', 5000), Soon);
        await Assert.ThrowsAnyAsync<IOException>(() => _company.Host.ReadAsync("mill", Soon));
        Assert.Null(await _company.Host.DispatchAsync("harbour", new Found("rust"), Soon));
        Assert.StartsWith("Degraded: Rooms with a problem: 1. mill:", await _company.CheckHealthAsync(), StringComparison.Ordinal);

        File.Delete(path);
        await _company.HealthSaysAsync("Healthy");
    }

    [Fact]
    public async Task A_second_host_cannot_use_the_folder()
    {
        await _company.StartAsync();
        await using var second = new Company(_company.Folder);
        var refusal = await Assert.ThrowsAsync<IOException>(() => second.StartAsync());
        Assert.Contains("Only one process", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_first_opening_with_a_wrong_path_logs_why_it_waits()
    {
        await _company.StartAsync("harbour");
        using var log = new Scuttlegen.Tests.LogRecorder();
        await using var device = new RoomSet<SiteStore>(
            SiteStore.OpenAsync,
            $"http://127.0.0.1:{_company.Port}/wrong",
            (room, options) => _company.OptionsOf("ann", room, options) with { LoggerFactory = log });
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Soon);
        var opening = device.OpenAsync("harbour", stop.Token);

        await Scuttlegen.Tests.Eventually.Holds(() => log.Warnings.Any(NamesRoomAndStatus), () => string.Join('\n', log.Warnings));
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => opening);

        static bool NamesRoomAndStatus(string text) =>
            text.Contains("'harbour' is new", StringComparison.Ordinal) && text.Contains("404", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_an_authority_only_one_of_several_concurrent_requests_succeeds()
    {
        _company.HasAuthority = false;
        await _company.StartAsync("harbour");
        for (var round = 0; round < 50; round++)
        {
            var text = $"finding {round}";
            Assert.Null(await _company.Host.DispatchAsync("harbour", new Found(text), Soon));
            var refusals = await Task.WhenAll(Enumerable.Range(1, 8)
                .Select(number => Task.Run(() => _company.Host.DispatchAsync("harbour", new Numbered(text, number), Soon))));
            Assert.Single(refusals, static refusal => refusal is null);
        }
    }

    [Fact]
    public async Task Rooms_work_without_an_authority()
    {
        _company.HasAuthority = false;
        await _company.StartAsync("harbour");
        await using var ann = _company.Device<PlainSiteStore>(PlainSiteStore.OpenAsync, "ann-laptop");
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        harbour.Store.Dispatch(new Found("rust"));
        await harbour.Store.Sync.WhenUpToDateAsync(Soon);
        Assert.Equal("rust by ann", (await _company.Host.ReadAsync("harbour", Soon)).ToString());
        Assert.Equal(UnappliedReason.Guard, (await _company.Host.DispatchAsync("harbour", new Closed(), Soon))?.Reason);

        await _company.Host.RemoveDeviceAsync(harbour.Store.Source.Peer, Soon);
        await harbour.Store.ShowsAsync(SyncPhase.LockedOut);
        Assert.True((await _company.Host.ReadAsync("harbour", Soon)).Access.IsRemoved(harbour.Store.Source.Peer));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_restored_or_deleted_room_pauses_until_devices_have_refilled_it(bool hasBackup)
    {
        await _company.StartAsync("harbour");
        await using var ann = _company.Device("ann-laptop");
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        await harbour.Store.DecideAsync(new Found("rust"));
        var log = _company.PathOf("harbour");
        await _company.StopAsync();
        _company.Copy("sites", "backup");
        await _company.StartAsync();
        await harbour.Store.DecideAsync(new Found("leak"));
        await _company.StopAsync();
        Directory.Delete(hasBackup ? Path.Combine(_company.Folder, "sites") : Path.GetDirectoryName(log)!, recursive: true);
        if (hasBackup) _company.Copy("backup", "sites");

        await _company.StartAsync();
        var next = harbour.Store.DecideAsync(new Found("dust"));
        await Waiting.UntilAsync(async () => (await _company.Host.ReadAsync("harbour", Soon)).Findings.Count == 2);
        Assert.Contains("harbour: The authority confirms nothing", await _company.CheckHealthAsync(), StringComparison.Ordinal);
        await _company.Host.ResumeAsync(Soon);
        Assert.Null(await next);
        Assert.Equal("rust by ann, leak by ann, dust by ann", harbour.Store.ConfirmedState.ToString());
        Assert.StartsWith("Healthy", await _company.CheckHealthAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_folder_that_is_marked_as_restored_pauses_and_a_device_can_be_removed_again_before_its_work_counts()
    {
        await _company.StartAsync("harbour");
        await using var lost = _company.Device("ann-phone");
        await using var harbour = await lost.OpenAsync("harbour", Soon);
        await harbour.Store.DecideAsync(new Found("rust"));
        await _company.StopAsync();
        await harbour.Store.DispatchAsync(new Found("by the thief"), Soon);

        var marker = Path.Combine(_company.Folder, "sites", "restored");
        await File.WriteAllTextAsync(marker, "", Soon);
        await _company.StartAsync();
        await _company.HealthSaysAsync("because it was restored");
        var store = _company.Host.Rooms.List()[0].Store;
        await Waiting.UntilAsync(() => store.Statistics.LogBytes == harbour.Store.Statistics.LogBytes);
        await _company.Host.RemoveDeviceAsync(harbour.Store.Source.Peer, Soon);
        await _company.Host.ResumeAsync(Soon);
        await Waiting.UntilAsync(() => store.History.Unapplied().Any());
        Assert.Equal(("rust by ann", false), ($"{await _company.Host.ReadAsync("harbour", Soon)}", File.Exists(marker)));
    }

    [Fact]
    public async Task The_inspector_lists_the_open_rooms()
    {
        await _company.StartAsync("harbour", "mill");
        await _company.Host.ReadAsync("mill", Soon);
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var question = new StringContent("""{"ask":"stores"}""");
        using var answer = await client.PostAsync(new Uri($"http://127.0.0.1:{_company.Port}/inspector/ask"), question, Soon);
        Assert.Equal("""{"stores":["site (mill)"]}""", await answer.Content.ReadAsStringAsync(Soon));
    }
}

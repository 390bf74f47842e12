using Microsoft.EntityFrameworkCore;
using Scuttlegen.Rooms.Tests.Attachments;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Sync;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Deleting;

public sealed class DeletionTests(PostgreSqlServer server) : DeletionRig
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_room_leaves_the_host_and_all_devices_and_its_name_is_used_again(bool inPostgres)
    {
        if (inPostgres) Company.Database = await server.CreateDatabaseAsync();
        await using var office = OpenOffice();
        await office.Database.EnsureCreatedAsync(Soon);
        await StartAsync(static rooms => rooms.Project(static (Office office) => office.Findings, Office.RowsOf));
        await using var ann = Company.Device("ann-laptop");
        await using var bob = Phone("bob");
        var open = await ann.OpenAsync("mill", Soon);
        await VisitAsync(ann, "mill", "SECRET");
        await VisitAsync(bob, "mill");
        await VisitAsync(bob, "harbour", "rust");
        await using (var away = Phone("cat")) await VisitAsync(away, "mill");
        await Waiting.UntilAsync(async () => await office.Findings.CountAsync(Soon) == 2);

        Assert.True(await Host.DeleteAsync("mill", Soon));

        Assert.False(await Host.DeleteAsync("mill", Soon));
        await Assert.ThrowsAsync<KeyNotFoundException>(() => Host.ReadAsync("mill", Soon));
        Assert.Equal("rust", (await office.Findings.SingleAsync(Soon)).Text);
        Assert.Equal("harbour", (await office.Set<ProjectionMark>().SingleAsync(Soon)).Room);
        await office.Database.ExecuteSqlRawAsync("VACUUM", Soon);
        Assert.Equal(0, await CountAsync("file WHERE room = 'mill'"));
        if (inPostgres) Assert.Equal(0, await CountAsync("batch WHERE position('SECRET' IN body) > 0"));
        await open.Ended.WaitAsync(Soon);
        await HoldsAsync(ann);
        await HoldsAsync(bob, "harbour");

        Assert.True(await Host.CreateAsync("mill", Soon));
        await VisitAsync(ann, "mill", "new");
        await open.DisposeAsync();
        await using var cat = Phone("cat");
        await HoldsAsync(cat);
        await IsGoneAsync("SECRET");
        Assert.Equal("new by ann", $"{(await cat.OpenAsync("mill", Soon)).Store.State}");
        await Waiting.UntilAsync(() => office.Findings.AnyAsync(static row => row.Text == "new", Soon));
        Assert.Empty(await Host.ListStuckAsync(Soon));
        Assert.Empty(Company.Log.Warnings);
    }

    [Fact]
    public async Task Unsent_work_stays_until_the_application_has_saved_it_and_never_reaches_the_new_room()
    {
        await StartAsync();
        await LeaveUnsentAsync("mill");
        await Host.DeleteAsync("mill", Soon);
        await Host.CreateAsync("mill", Soon);
        Company.ConfigureDevices = o => o with { LoggerFactory = Host.Parts.Loggers };
        await StaysAsync(save: null, "has unsent work");
        await StaysAsync(static (_, _, _) => throw new IOException("The disk is full."), "was not erased");

        List<string> saved = [];
        await using var ann = Company.Device("ann-laptop");
        ann.SaveUnsentWork = async (room, store, token) =>
        {
            await Assert.ThrowsAsync<UnauthorizedAccessException>(() => ann.OpenAsync(room, token));
            var photo = await store.ReadAsync(store.State.Photos[0]);
            saved.Add($"{room}: {store.Sync.Status.Pending.Length}, {store.State}, {photo.Length}");
        };
        await HoldsAsync(ann);
        Assert.Equal(["mill: 1, UNSENT by ann, 20012"], saved);
        Assert.Empty(FilesWith("UNSENT"));

        async Task StaysAsync(Func<string, SiteStore, CancellationToken, Task>? save, string warning)
        {
            await using var device = Company.Device("ann-laptop");
            device.SaveUnsentWork = save;
            await device.OpenAsync("mill", Soon);
            await Waiting.UntilAsync(() => Company.Log.Count(Microsoft.Extensions.Logging.LogLevel.Warning, warning) > 0);
            Assert.Equal(("mill", 2, 0), Assert.Single(await device.ListAsync(Soon)));
        }
    }

    [Fact]
    public async Task A_failed_deletion_keeps_the_name_and_is_finished_after_a_restart()
    {
        var mirror = new Mirror { Fails = true };
        await StartAsync(rooms => rooms.AddProjection("1", _ => mirror));
        await Assert.ThrowsAsync<IOException>(() => Host.DeleteAsync("mill", Soon));
        await Assert.ThrowsAsync<IOException>(() => Host.CreateAsync("mill", Soon));
        await Company.StopAsync();
        await Company.StartAsync();
        Assert.False(await Host.ExistsAsync("mill", Soon));
        Assert.Contains(await Host.Progress.FindAsync(Soon), static work => work.Room == "mill");

        mirror.Fails = false;
        await Host.Deleter.FinishAllAsync(Soon);
        Assert.DoesNotContain(await Host.Progress.FindAsync(Soon), static work => work.Room == "mill");
    }

    [Fact]
    public async Task An_effect_deletes_its_own_room()
    {
        var deleted = new TaskCompletionSource<bool>();
        await StartAsync(rooms => rooms.OnConfirmed<Found>("end", async found => deleted.SetResult(await Host.DeleteAsync(found.Room))));
        await using var ann = Company.Device("ann-laptop");
        (await ann.OpenAsync("mill", Soon)).Store.Dispatch(new Found("rust"));
        Assert.True(await deleted.Task.WaitAsync(Soon));
    }

    [Fact]
    public async Task An_import_at_each_start_does_not_bring_a_room_back()
    {
        await StartAsync();
        var genesis = await Host.Parts.Rooms.FindGenesisAsync("mill");
        await Host.DeleteAsync("mill", Soon);
        Assert.False(await Host.ImportAsync("mill", Company.PathOf("mill"), genesis, Soon));
    }

    [Fact]
    public async Task A_restore_that_brings_rooms_back_is_reported_until_the_operator_decides()
    {
        await StartAsync();
        await using var ann = Company.Device("ann-laptop");
        foreach (var room in (string[])["harbour", "mill"]) await VisitAsync(ann, room);
        await BackUpAsync();
        foreach (var room in (string[])["harbour", "mill"]) await Host.DeleteAsync(room, Soon);
        await HoldsAsync(ann);

        await RestoreAsync();

        await Waiting.UntilAsync(async () => await Host.ListReturnsAsync(Soon) is [{ HasReturned: true }]);
        await Host.ResumeAsync(Soon);
        await Company.HealthSaysAsync("a restore has brought it back");
        Assert.True(await Host.SkipAsync("harbour", "deleted", Soon));
        Assert.Equal("mill", Assert.Single(await Host.ListStuckAsync(Soon), static work => work.Key == "deleted").Room);
        await Host.DeleteAsync("mill", Soon);
        await Company.HealthSaysAsync("Healthy");
        await VisitAsync(ann, "harbour", "rust");
        Assert.Null(DeletionProof.Verify(Host.Parts, new(default, "harbour", DeletionProof.Create(Host.Parts, "mill", new byte[16]))));
    }

    [Fact]
    public async Task A_device_keeps_a_room_that_the_backup_lacks_until_it_gives_it_up_for_the_new_one()
    {
        await StartAsync();
        await BackUpAsync();
        await Host.CreateAsync("later", Soon);
        await using var ann = Company.Device("ann-laptop");
        ann.ForgetsLostRooms = true;
        await VisitAsync(ann, "later", "rust");
        await RestoreAsync();
        await Host.CreateAsync("later", Soon);
        await Host.ResumeAsync(Soon);
        await Waiting.UntilAsync(async () => await Host.ListReturnsAsync(Soon) is [{ RefusedRooms: ["later"] }]);
        var old = (await ann.OpenAsync("later", Soon)).Store;
        await old.ShowsAsync(SyncPhase.LockedOut);
        Assert.Equal("rust by ann", $"{old.State}");

        Assert.True(await ann.ForgetAsync("later", UnsentWork.Keep, Soon));

        await VisitAsync(ann, "later", "leak");
        Assert.Equal("leak by ann", $"{await Host.ReadAsync("later", Soon)}");
    }

    private async Task<long> CountAsync(string rows) =>
        (await Host.Parts.Database.QueryAsync($"SELECT count(*) FROM {rows}", static row => row.GetInt64(0)))[0];

    private sealed class Mirror : IRoomProjection<Site>
    {
        public bool Fails { get; set; }

        public Task WriteAsync(Site state, ProjectionPoint point, IServiceProvider services, CancellationToken cancellationToken) =>
            Task.CompletedTask;

        public Task DeleteAsync(IServiceProvider services, CancellationToken cancellationToken) =>
            Fails ? throw new TimeoutException() : Task.CompletedTask;
    }
}

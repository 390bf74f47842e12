using System.Net;
using System.Net.Http.Headers;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Attachments;
using Scuttlegen.Encryption;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using static Scuttlegen.Attachments.AttachmentUnavailableReason;
using static Scuttlegen.Rooms.Tests.Attachments.Files;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Attachments;

/// <summary>When a host deletes files, and when it must not.</summary>
public sealed class RetentionTests : FileHostRig
{
    [Fact]
    public async Task A_file_goes_a_week_after_its_removal_and_an_offline_undo_brings_it_back()
    {
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        var (kept, removed) = (await AttachAsync(ann, [1]), await AttachAsync(ann, [2]));
        await UploadAsync(ann, [3]);
        await PassDaysAsync(2);
        await DetachAsync(ann, removed);
        await PassDaysAsync(7);
        Assert.Equal(2, CountFiles());
        await PassDaysAsync(1);
        var bob = await OpenAsync("bob-phone");
        Assert.Equal((1, null, Deleted), (CountFiles(), await bob.TryReadAsync(kept), await bob.TryReadAsync(removed)));

        await Company.StopAsync();
        await ann.DispatchAsync(new Attached(removed), Soon);
        await CloseDevicesAsync();
        await StartAsync();
        (ann, bob) = (await OpenAsync("ann-phone"), await OpenAsync("bob-phone"));
        await Waiting.UntilAsync(async () => await bob.TryReadAsync(removed) is null);
    }

    [Fact]
    public async Task A_rejected_photo_stays_on_its_device_until_the_rejection_is_dismissed()
    {
        Company.ConfigureDevices = static options => options with { MaxAttachmentBytes = 1000 };
        Company.Access[("ann", Room)] = static () => new RoomAccess(AccessRole.Writer, "Ann", "Inspector");
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        await ann.DecideAsync(new Closed());
        var photo = await ann.AddAsync(Draw(1000));
        Assert.NotNull(await ann.DecideAsync(new Attached(photo)));
        await ann.HasPendingAsync(0);
        await Assert.ThrowsAsync<IOException>(() => ann.AddAsync([1]));

        await ann.Sync.Status.Rejected.Single().DismissAsync(Soon);
        await Waiting.UntilAsync(async () => await Record.ExceptionAsync(() => ann.AddAsync([1])) is null);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_file_stays_while_the_application_keeps_it_and_for_seven_more_days(bool deletesRoom)
    {
        List<Attachment> kept = [];
        Configure = host => host.KeepAttachments((TimeProvider _, IReadOnlyList<Attachment> files, CancellationToken _) =>
            Task.FromResult(files.Intersect(kept)));
        await StartAsync();
        var (ann, content) = (await OpenAsync("ann-phone"), Draw(300));
        Attachment[] files = [await AttachAsync(ann, content), await AttachAsync(ann, Draw(301)), await AttachAsync(ann, Draw(302))];
        kept.AddRange(files[..2]);
        if (deletesRoom) await Company.Host.DeleteAsync(Room, Soon);
        else foreach (var file in files) await DetachAsync(ann, file);
        Assert.Equal(deletesRoom ? 2 : 3, CountFiles());
        await PassDaysAsync(10);
        Assert.Equal(2, CountFiles());
        await using (var stream = await Company.Host.OpenAttachmentAsync(Room, files[0], Soon))
        {
            using var copy = new MemoryStream();
            await stream.CopyToAsync(copy, Soon);
            Assert.Equal(content, copy.ToArray());
        }

        Assert.False(await Company.Host.EraseAsync(Room, files[0], Soon));
        kept.Clear();
        Assert.True(await Company.Host.EraseAsync(Room, files[0], Soon));
        await PassDaysAsync(7);
        Assert.Equal(1, CountFiles());
        await PassDaysAsync(1);
        Assert.Empty(Directory.GetFiles(FilesFolder, "*", SearchOption.AllDirectories));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_files_of_accepted_decisions_stay_unless_the_application_lists_its_files(bool listsFiles)
    {
        var options = new DbContextOptionsBuilder<Ledger>().UseSqlite($"Data Source={Company.Folder}/ledger.db;Pooling=false").Options;
        await using (var ledger = new Ledger(options)) await ledger.Database.EnsureCreatedAsync(Soon);
        Configure = host =>
        {
            host.Services.AddScoped(_ => new Ledger(options));
            host.Decide(static (Proposal<Attached, Site> photo, Ledger _) =>
                Task.FromResult(photo.Action.Photo.Length == 1 ? photo.Reject() : photo.Accept()));
            if (listsFiles) host.KeepAttachments<Ledger>(static (_, _, _) => Task.FromResult<IEnumerable<Attachment>>([]));
        };
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        Attachment[] accepted = [await AttachAsync(ann, Draw(2)), await AttachAsync(ann, Draw(3))];
        foreach (var file in accepted) await DetachAsync(ann, file);
        Assert.NotNull(await ann.DecideAsync(new Attached(await UploadAsync(ann, Draw(1)))));
        await CloseDevicesAsync();
        await PassDaysAsync(10);
        Assert.Equal(listsFiles ? 0 : 2, CountFiles());
        if (listsFiles) return;

        Assert.True(await Company.Host.EraseAsync(Room, accepted[0], Soon));
        Assert.Equal(1, CountFiles());
        await Company.Host.DeleteAsync(Room, Soon);
        Assert.Empty(Directory.GetFiles(FilesFolder, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Nothing_is_deleted_while_the_application_cannot_say_which_files_it_keeps()
    {
        var isDown = true;
        Configure = host => host.KeepAttachments((TimeProvider _, IReadOnlyList<Attachment> _, CancellationToken _) =>
            isDown ? throw new IOException("The database is down.") : Task.FromResult<IEnumerable<Attachment>>([]));
        await StartAsync();
        await UploadAsync(await OpenAsync("ann-phone"), Draw(300));
        await PassDaysAsync(10);
        Calendar.DaysAhead++;
        var job = new FileCollector<Site>(Company.Host, Company.Host.Parts.Files!);
        await Assert.ThrowsAsync<IOException>(() => job.CollectAndReportAsync(Soon));
        await Assert.ThrowsAsync<IOException>(() => job.CollectAndReportAsync(Soon));
        await Assert.ThrowsAsync<IOException>(() => Company.Host.DeleteAsync(Room, Soon));
        await PassDaysAsync(1);
        Assert.Equal(1, CountFiles());

        isDown = false;
        await Company.Host.DeleteAsync(Room, Soon);
        Assert.Empty(Directory.GetFiles(FilesFolder, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Nothing_is_deleted_while_an_effect_lags()
    {
        var mailed = new TaskCompletionSource();
        Configure = host => host.OnConfirmed<Attached>("mail", _ => mailed.Task);
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        var photo = await AttachAsync(ann, [1]);
        await DetachAsync(ann, photo);
        await PassDaysAsync(10);
        Assert.Equal((1, false), (CountFiles(), await Company.Host.EraseAsync(Room, photo, Soon)));
        await using (var forMail = await Company.Host.OpenAttachmentAsync(Room, photo, Soon)) Assert.Equal(1, forMail.ReadByte());

        mailed.SetResult();
        await Waiting.UntilAsync(() => Company.Host.Rooms.List()[0].IsQuiet);
        await PassDaysAsync(8);
        Assert.Equal(0, CountFiles());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Without_an_authority_a_file_stays_while_any_stored_update_names_it(bool hostLacksKey)
    {
        Company.HasAuthority = false;
        await StartAsync();
        var key = RoomKey.Import(Draw(32));
        if (hostLacksKey) Company.ConfigureDevices = options => options.UseRoomKey(key);
        await using var device = Company.Device<PlainSiteStore>(PlainSiteStore.OpenAsync, "ann-phone", LongToken("ann"));
        await using var lease = await device.OpenAsync(Room, Soon);
        var removed = await UploadAsync(lease.Store, [1]);
        await UploadAsync(lease.Store, [2]);
        lease.Store.Dispatch(new Attached(removed), new Detached(removed));
        await lease.Store.Sync.WhenUpToDateAsync(Soon);
        await PassDaysAsync(10);
        Assert.Equal(hostLacksKey ? 2 : 1, CountFiles());
        if (hostLacksKey) return;

        await Company.Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon);
        await Company.Host.DispatchAsync(Room, new Found("later"), Soon);
        await PassDaysAsync(9);
        Assert.Equal(0, CountFiles());
    }

    [Fact]
    public async Task An_erased_file_is_gone_at_once_and_for_good()
    {
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        var photo = await AttachAsync(ann, Draw(2 * Piece));
        Assert.False(await Company.Host.EraseAsync(Room, photo, Soon));
        await DetachAsync(ann, photo);
        await Waiting.UntilAsync(() => Company.Host.EraseAsync(Room, photo, Soon));
        Assert.Equal(0, CountFiles());

        var refusal = await Assert.ThrowsAsync<AttachmentUnavailableException>(() => UploadAsync(ann, Draw(2 * Piece)));
        Assert.Equal(Deleted, refusal.Reason);
        await Waiting.UntilAsync(() => ann.Sync.Status.FileRefusal == refusal.Message);
        await DetachAsync(ann, photo);
        await Waiting.UntilAsync(() => ann.Sync.Status is { PendingFiles: 0, FileRefusal: null });
        Assert.Equal((0, Deleted), (CountFiles(), await (await OpenAsync("bob-phone")).TryReadAsync(photo)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task After_a_restore_a_device_returns_the_named_files_that_the_backup_lacks(bool deviceRestarts)
    {
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        await AttachAsync(ann, [0]);
        await Company.StopAsync();
        Company.Copy("sites", "sites-backup");
        Company.Copy("files", "files-backup");
        await StartAsync();
        Attachment[] later = [await AttachAsync(ann, [1]), await AttachAsync(ann, [2])];
        await DetachAsync(ann, await AttachAsync(ann, [3]));
        await ann.HasPendingAsync(0);
        await Company.StopAsync();
        foreach (var folder in (string[])["sites", "files"])
        {
            Directory.Delete(Path.Combine(Company.Folder, folder), recursive: true);
            Company.Copy($"{folder}-backup", folder);
        }

        // This one is sent as soon as the host is back, and must not hide that the others are missing.
        ann.Dispatch(new Attached(await ann.AddAsync([4])));
        if (deviceRestarts) await CloseDevicesAsync();
        await StartAsync();
        if (deviceRestarts) await OpenAsync("ann-phone");
        var bob = await OpenAsync("bob-phone");
        foreach (var photo in later) await Waiting.UntilAsync(async () => await bob.TryReadAsync(photo) is null);
        await Waiting.UntilAsync(() => CountFiles() == 4);
    }

    [Fact, Slow]
    public async Task Uploads_and_undo_that_race_with_deletion_lose_no_named_file()
    {
        Configure = static host => host.LimitAttachments(keepRemovedFiles: TimeSpan.Zero);
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        var photos = await Task.WhenAll(Enumerable.Range(0, 4).Select(seed => AttachAsync(ann, Draw(2 * Chunk, seed))));
        for (var round = 0; round < 6; round++)
        {
            foreach (var photo in photos) await DetachAsync(ann, photo);
            await PassDaysAsync(1);
            await Task.WhenAll([Task.Run(() => PassDaysAsync(1), Soon), .. photos.Select(photo => ann.DecideAsync(new Attached(photo)))]);
            await ann.HasPendingAsync(0);
            await PassDaysAsync(1);
            foreach (var photo in photos)
                Assert.Equal(HttpStatusCode.OK, (await SendAsync(HttpMethod.Get, $"{Room}/files/{photo}")).StatusCode);
        }
    }

    private static async Task<Attachment> AttachAsync(SiteStore store, byte[] content)
    {
        var file = await store.AddAsync(content);
        Assert.Null(await store.DecideAsync(new Attached(file)));
        await store.Sync.WhenUpToDateAsync(Soon);
        return file;
    }

    // This update names the file too, so the device reserves it once more.
    private static async Task DetachAsync(SiteStore store, Attachment file)
    {
        Assert.Null(await store.DecideAsync(new Detached(file)));
        await store.Sync.WhenUpToDateAsync(Soon);
    }

    private int CountFiles() => Directory.GetDirectories(Path.Combine(FilesFolder, Room)).Length;

    /// <summary>Lets the host do its daily work so many times.</summary>
    private async Task PassDaysAsync(int days)
    {
        for (var day = 0; day < days; day++)
        {
            Calendar.DaysAhead += 1.001;

            // The version of a room follows its writes with a delay. In a real day, that does not matter.
            foreach (var room in Company.Host.Rooms.List()) await Waiting.UntilAsync(() => room.IsDone || !room.IsQuiet);
            await new FileCollector<Site>(Company.Host, Company.Host.Parts.Files!).CollectAsync(Soon);
        }
    }

    private sealed class Ledger(DbContextOptions<Ledger> options) : DbContext(options)
    {
        protected override void OnModelCreating(ModelBuilder modelBuilder) => modelBuilder.AddRoomTables();
    }
}

using System.Net;
using System.Net.Http.Headers;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Attachments;
using Scuttlegen.Encryption;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using static Scuttlegen.Attachments.AttachmentUnavailableReason;
using static Scuttlegen.Rooms.Tests.Attachments.Files;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Attachments;

/// <summary>Files between devices and a host, over HTTP.</summary>
public sealed class HostTests : IAsyncDisposable
{
    private const string Room = "harbour";

    private readonly Company _company = new();
    private readonly RunningClock _calendar = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
    private readonly List<IAsyncDisposable> _devices = [];
    private Action<RoomsBuilder<Site>>? _configure;

    private string FilesFolder => Path.Combine(_company.Folder, "files");

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await CloseDevicesAsync();
        await _company.DisposeAsync();
    }

    [Fact]
    public async Task A_photo_that_was_attached_offline_is_sent_from_a_closed_room_after_a_restart()
    {
        await StartAsync();
        var (ann, content) = (await OpenAsync("ann-phone"), Draw((2 * Piece) + 7));
        await _company.StopAsync();
        var photo = await ann.AddAsync(content);
        await ann.DispatchAsync(new Attached(photo), Soon);
        Assert.Equal((1, 1), (ann.Sync.Status.PendingCount, ann.Sync.Status.PendingFiles));
        await CloseDevicesAsync();

        await using var again = _company.Device("ann-phone");
        Assert.Equal((Room, 2, 0), Assert.Single(await again.ListAsync(Soon)));
        await StartAsync();
        await Waiting.UntilAsync(async () => await again.ListAsync(Soon) is [(_, 0, 0)]);

        var (bob, shares) = (await OpenAsync("bob-phone"), new List<double>());
        await bob.Attachments.PinAsync(Assert.Single(bob.State.Photos), new Shares(shares), Soon);
        await _company.StopAsync();
        Assert.Equal([0.25, 0.5, 0.75, 1], shares);
        Assert.Equal(content, await bob.ReadAsync(photo));
    }

    [Fact]
    public async Task A_host_that_crashes_after_each_write_never_reports_a_lost_file_and_updates_do_not_wait()
    {
        var (storage, content) = (new CrashingValues { CrashesAfter = 0 }, Draw(4 * Piece));
        _configure = host => host.UseAttachments(storage);
        await StartAsync();
        var (ann, bob) = (await OpenAsync("ann-phone"), await OpenAsync("bob-phone"));
        var (photo, shares) = (await ann.AddAsync(content), new List<double>());
        var uploading = ann.Attachments.WhenUploadedAsync(photo, new Shares(shares), Soon);
        Assert.Null(await ann.DecideAsync(new Attached(photo)));
        for (var crash = 0; crash < 5; crash++)
        {
            await Waiting.UntilAsync(() => storage.HasCrashed);
            Assert.Equal((false, 1), (uploading.IsCompleted, ann.Sync.Status.PendingFiles));
            await _company.StopAsync();
            storage.CrashesAfter = crash < 4 ? crash + 1 : int.MaxValue;
            await StartAsync();
        }

        await uploading;
        await Waiting.UntilAsync(async () => await bob.TryReadAsync(photo) is null);
        Assert.Equal((true, 5, 1), ((await bob.ReadAsync(photo)).SequenceEqual(content), storage.Changes, shares[^1]));
    }

    [Fact]
    public async Task Only_verified_pieces_of_reserved_files_are_stored()
    {
        await StartAsync();
        var (file, pieces) = await SplitAsync(Draw(2 * Piece));
        Assert.Equal(HttpStatusCode.Conflict, await PutAsync(0, pieces[0]));
        Assert.Equal("missing 0 1 2", await ReserveAsync());
        Assert.Equal(HttpStatusCode.Conflict, await PutAsync(1, pieces[1]));
        Assert.Equal((HttpStatusCode.NoContent, HttpStatusCode.NoContent), (await PutAsync(0, pieces[0]), await PutAsync(0, pieces[0])));
        byte[][] others = [pieces[0], pieces[2], pieces[1][..^1], [.. pieces[1], 0], [.. pieces[1][..^1], (byte)~pieces[1][^1]]];
        foreach (var wrong in others)
            Assert.Equal(HttpStatusCode.UnprocessableEntity, await PutAsync(1, wrong));
        Assert.Equal((HttpStatusCode.BadRequest, HttpStatusCode.NoContent), (await PutAsync(3, pieces[2]), await PutAsync(2, pieces[2])));
        Assert.Equal("missing 1", await ReserveAsync());
        Assert.Equal(NotArrived, await (await OpenAsync("bob-phone")).TryReadAsync(file));

        // The host verifies what it reads, too.
        await PutAsync(1, pieces[1]);
        Assert.Equal("missing", await ReserveAsync());
        await File.WriteAllBytesAsync(Path.Combine(FilesFolder, Room, $"{file}", "1"), pieces[2], Soon);
        Assert.Equal(HttpStatusCode.UnprocessableEntity, (await SendAsync(HttpMethod.Get, $"{Room}/files/{file}")).StatusCode);
        Assert.Equal(Damaged, await (await OpenAsync("carol-phone")).TryReadAsync(file));
        Assert.Contains(_company.Log.Entries, static entry => entry.Exception is AttachmentUnavailableException { Reason: Damaged });

        async Task<HttpStatusCode> PutAsync(int piece, byte[] bytes) =>
            (await SendAsync(HttpMethod.Put, $"{Room}/files/{file}/{piece}", change: put => put.Content = new ByteArrayContent(bytes)))
                .StatusCode;

        async Task<string> ReserveAsync() =>
            await (await SendAsync(HttpMethod.Post, $"{Room}/files/{file}")).Content.ReadAsStringAsync(Soon);
    }

    [Fact]
    public async Task Each_request_is_authorized_for_its_room()
    {
        await StartAsync("mill");
        _company.Access[("bob", Room)] = static () => new RoomAccess(AccessRole.Reader, "Bob");
        _company.Access[("eve", Room)] = static () => null;
        var (lost, laptop) = (await OpenAsync("ann-phone"), await OpenAsync("ann-laptop"));
        var file = await UploadAsync(laptop, [1, 2, 3]);
        var stolen = Token("ann", signedIn: DateTimeOffset.UtcNow.AddMinutes(-1));
        await AssertAsync(200, HttpMethod.Get, $"{Room}/files/{file}", stolen);
        await AssertAsync(200, HttpMethod.Get, $"{Room}/files/{file}/0", Token("bob"));
        await AssertAsync(403, HttpMethod.Post, $"{Room}/files/{file}", Token("bob"));
        await AssertAsync(403, HttpMethod.Put, $"{Room}/files/{file}/0", Token("bob"));
        await AssertAsync(403, HttpMethod.Get, $"{Room}/files/{file}", Token("eve"));
        await AssertAsync(404, HttpMethod.Get, $"mill/files/{file}", Token("eve"));
        await AssertAsync(403, HttpMethod.Get, $"nowhere/files/{file}", Token("eve"));
        await AssertAsync(403, HttpMethod.Get, $"..%2F{Room}/files/{file}", Token("eve"));
        await AssertAsync(400, HttpMethod.Get, "mill/files/..%2Fharbour", Token("eve"));
        await AssertAsync(401, HttpMethod.Get, $"{Room}/files/{file}", "nonsense");
        using var ofForm = await SendAsync(
            HttpMethod.Post, $"{Room}/files/{file}", change: static r => r.Headers.Remove("X-Requested-With"));
        Assert.Equal(HttpStatusCode.BadRequest, ofForm.StatusCode);

        // The sign-in of a removed device reads nothing more. Another device with a sign-in of the same age does.
        await using var tablet = _company.Device("ann-tablet", () => stolen);
        await using var onTablet = await tablet.OpenAsync(Room, Soon);
        await _company.Host.RemoveDeviceAsync(lost.Source.Peer, Soon);
        await AssertAsync(401, HttpMethod.Get, $"{Room}/files/{file}", stolen);
        Assert.Equal(3, (await onTablet.Store.ReadAsync(file)).Length);

        async Task AssertAsync(int status, HttpMethod method, string path, string token) =>
            Assert.Equal(status, (int)(await SendAsync(method, path, token)).StatusCode);
    }

    [Theory]
    [InlineData(60_000, 900_000, 900_000, "A file may have at most 60,000 bytes")]
    [InlineData(900_000, 100_000, 900_000, "The files of a user may have at most 100,000 bytes")]
    [InlineData(900_000, 900_000, 100_000, "The files of a room may have at most 100,000 bytes")]
    public async Task A_refused_upload_shows_in_the_status_and_holds_nothing_up(long file, long person, long room, string limit)
    {
        _configure = host => host.LimitAttachments(file, person, room);
        await StartAsync();
        var ann = await OpenAsync("ann-phone");

        // A reservation counts although no byte has come.
        await SendAsync(HttpMethod.Post, $"{Room}/files/{(await SplitAsync(Draw(40_000))).File}");
        var large = await ann.AddAsync(Draw(65_000));
        Assert.Null(await ann.DecideAsync(new Attached(large)));
        var refusal = await Assert.ThrowsAsync<AttachmentUnavailableException>(() => ann.Attachments.WhenUploadedAsync(large, null, Soon));
        await UploadAsync(ann, [1]);
        await ann.Sync.WhenUpToDateAsync(Soon);
        Assert.Equal((Refused, 1), (refusal.Reason, ann.Sync.Status.PendingFiles));
        Assert.Contains(limit, ann.Sync.Status.FileRefusal, StringComparison.Ordinal);

        // Once the user gives up, the copy is still read. An update that names it again begins another attempt.
        await ann.Attachments.DismissRefusedAsync(Soon);
        Assert.Equal((0, null), (ann.Sync.Status.PendingFiles, ann.Sync.Status.FileRefusal));
        Assert.Null(await ann.TryReadAsync(large));
        ann.Dispatch(new Attached(large));
        await Waiting.UntilAsync(() => ann.Sync.Status.FileRefusal is not null);
    }

    [Theory]
    [InlineData("\u0089PNG\r\n\u001a\n", "image/png", false)]
    [InlineData("\0\0\0\u0018ftypmp42", "video/mp4", true)]
    [InlineData("<html><script>alert(1)</script>", "application/octet-stream", false)]
    [InlineData("<svg xmlns='http://www.w3.org/2000/svg'>", "application/octet-stream", false)]
    public async Task A_page_gets_ranges_of_the_plaintext_and_only_media_inline(string head, string type, bool isEncrypted)
    {
        var key = RoomKey.Import(Draw(32));
        if (isEncrypted) _company.ConfigureRooms = _company.ConfigureDevices = options => options.UseRoomKey(key);
        await StartAsync();
        byte[] content = [.. System.Text.Encoding.Latin1.GetBytes(head), .. Draw(Piece)];
        var file = await UploadAsync(await OpenAsync("ann-phone"), content);

        using var part = await GetAsync(Piece - 5, null);
        Assert.Equal((HttpStatusCode.PartialContent, type), (part.StatusCode, part.Content.Headers.ContentType?.MediaType));
        Assert.Equal(content[(Piece - 5)..], await part.Content.ReadAsByteArrayAsync(Soon));
        Assert.Equal(["nosniff"], part.Headers.GetValues("X-Content-Type-Options"));
        Assert.Equal(type == "application/octet-stream" ? "attachment" : null, part.Content.Headers.ContentDisposition?.DispositionType);
        Assert.Equal(HttpStatusCode.RequestedRangeNotSatisfiable, (await GetAsync(content.Length, null)).StatusCode);

        Task<HttpResponseMessage> GetAsync(long from, long? to) =>
            SendAsync(HttpMethod.Get, $"{Room}/files/{file}", change: get => get.Headers.Range = new RangeHeaderValue(from, to));
    }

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

        await _company.StopAsync();
        await ann.DispatchAsync(new Attached(removed), Soon);
        await CloseDevicesAsync();
        await StartAsync();
        (ann, bob) = (await OpenAsync("ann-phone"), await OpenAsync("bob-phone"));
        await Waiting.UntilAsync(async () => await bob.TryReadAsync(removed) is null);
    }

    [Fact]
    public async Task A_rejected_photo_stays_on_its_device_until_the_rejection_is_dismissed()
    {
        _company.ConfigureDevices = static options => options with { MaxAttachmentBytes = 1000 };
        _company.Access[("ann", Room)] = static () => new RoomAccess(AccessRole.Writer, "Ann", "Inspector");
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
    [InlineData(100, 100_000, "A file may")]
    [InlineData(100_000, 100, "The files of a user may")]
    public async Task A_reader_on_the_host_can_tell_a_refused_file_from_a_late_one(long ofFile, long ofUser, string limit)
    {
        _configure = host => host.LimitAttachments(ofFile, ofUser);
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        var photo = await ann.Attachments.AddAsync(new MemoryStream(Draw(200)), cancellationToken: Soon);
        ann.Dispatch(new Attached(photo));
        await Waiting.UntilAsync(() => ann.Sync.Status.FileRefusal is not null);
        await using var forMail = await _company.Host.OpenAttachmentAsync(Room, photo, Soon);
        var failure = await Assert.ThrowsAsync<AttachmentUnavailableException>(() => forMail.CopyToAsync(Stream.Null, Soon));
        Assert.Equal(AttachmentUnavailableReason.Refused, failure.Reason);
        Assert.Contains(limit, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_the_preset_an_effect_learns_after_seven_days_that_a_file_does_not_come()
    {
        var reasons = new System.Collections.Concurrent.ConcurrentQueue<AttachmentUnavailableReason>();
        _configure = host => host.UsePreset05().OnConfirmed<Attached>("mail", async call =>
        {
            var reason = await ReadAsync(call.Action.Photo);
            reasons.Enqueue(reason);
            if (reason != AttachmentUnavailableReason.Refused) throw new IOException("The photo is late.");
        });
        await StartAsync();
        await _company.Host.CreateAsync("mill", Soon);
        await using var elsewhere = _company.Device("ann-phone", LongToken("ann"));
        var photo = await (await elsewhere.OpenAsync("mill", Soon)).Store.AddAsync(Draw(200));
        await _company.Host.DispatchAsync(Room, new Attached(photo), Soon);
        _calendar.DaysAhead += 6.9;
        reasons.Clear();
        await RetryUntilAsync(() => reasons.Count >= 2);
        Assert.DoesNotContain(AttachmentUnavailableReason.Refused, reasons);

        _calendar.DaysAhead += 0.2;
        await RetryUntilAsync(() => _company.Host.Rooms.List().Single(static room => room.Name == Room).IsQuiet);
        Assert.Equal((AttachmentUnavailableReason.Refused, NotArrived), (reasons.Last(), await ReadAsync(photo)));

        async Task<AttachmentUnavailableReason> ReadAsync(Attachment file)
        {
            await using var stream = await _company.Host.OpenAttachmentAsync(Room, file, Soon);
            return (await Assert.ThrowsAsync<AttachmentUnavailableException>(() => stream.CopyToAsync(Stream.Null, Soon))).Reason;
        }

        Task RetryUntilAsync(Func<bool> condition) => Waiting.UntilAsync(async () =>
        {
            await _company.Host.RetryAsync(Room, Soon);
            return condition();
        });
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_file_stays_while_the_application_keeps_it_and_for_seven_more_days(bool deletesRoom)
    {
        List<Attachment> kept = [];
        _configure = host => host.KeepAttachments((TimeProvider _, IReadOnlyList<Attachment> files, CancellationToken _) =>
            Task.FromResult(files.Intersect(kept)));
        await StartAsync();
        var (ann, content) = (await OpenAsync("ann-phone"), Draw(300));
        Attachment[] files = [await AttachAsync(ann, content), await AttachAsync(ann, Draw(301)), await AttachAsync(ann, Draw(302))];
        kept.AddRange(files[..2]);
        if (deletesRoom) await _company.Host.DeleteAsync(Room, Soon);
        else foreach (var file in files) await DetachAsync(ann, file);
        Assert.Equal(deletesRoom ? 2 : 3, CountFiles());
        await PassDaysAsync(10);
        Assert.Equal(2, CountFiles());
        await using (var stream = await _company.Host.OpenAttachmentAsync(Room, files[0], Soon))
        {
            using var copy = new MemoryStream();
            await stream.CopyToAsync(copy, Soon);
            Assert.Equal(content, copy.ToArray());
        }

        Assert.False(await _company.Host.EraseAsync(Room, files[0], Soon));
        kept.Clear();
        Assert.True(await _company.Host.EraseAsync(Room, files[0], Soon));
        await PassDaysAsync(7);
        Assert.Equal(1, CountFiles());
        await PassDaysAsync(1);
        Assert.Empty(Directory.GetFiles(FilesFolder, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Nothing_is_deleted_while_the_application_cannot_say_which_files_it_keeps()
    {
        var isDown = true;
        _configure = host => host.KeepAttachments((TimeProvider _, IReadOnlyList<Attachment> _, CancellationToken _) =>
            isDown ? throw new IOException("The database is down.") : Task.FromResult<IEnumerable<Attachment>>([]));
        await StartAsync();
        await UploadAsync(await OpenAsync("ann-phone"), Draw(300));
        await PassDaysAsync(10);
        _calendar.DaysAhead++;
        var job = new FileCollector<Site>(_company.Host, _company.Host.Parts.Files!);
        await Assert.ThrowsAsync<IOException>(() => job.CollectAndReportAsync(Soon));
        await Assert.ThrowsAsync<IOException>(() => job.CollectAndReportAsync(Soon));
        await Assert.ThrowsAsync<IOException>(() => _company.Host.DeleteAsync(Room, Soon));
        await PassDaysAsync(1);
        Assert.Equal(1, CountFiles());

        isDown = false;
        await _company.Host.DeleteAsync(Room, Soon);
        Assert.Empty(Directory.GetFiles(FilesFolder, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Nothing_is_deleted_while_an_effect_lags()
    {
        var mailed = new TaskCompletionSource();
        _configure = host => host.OnConfirmed<Attached>("mail", _ => mailed.Task);
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        var photo = await AttachAsync(ann, [1]);
        await DetachAsync(ann, photo);
        await PassDaysAsync(10);
        Assert.Equal((1, false), (CountFiles(), await _company.Host.EraseAsync(Room, photo, Soon)));
        await using (var forMail = await _company.Host.OpenAttachmentAsync(Room, photo, Soon)) Assert.Equal(1, forMail.ReadByte());

        mailed.SetResult();
        await Waiting.UntilAsync(() => _company.Host.Rooms.List()[0].IsQuiet);
        await PassDaysAsync(8);
        Assert.Equal(0, CountFiles());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Without_an_authority_a_file_stays_while_any_stored_update_names_it(bool hostLacksKey)
    {
        _company.HasAuthority = false;
        await StartAsync();
        var key = RoomKey.Import(Draw(32));
        if (hostLacksKey) _company.ConfigureDevices = options => options.UseRoomKey(key);
        await using var device = _company.Device<PlainSiteStore>(PlainSiteStore.OpenAsync, "ann-phone", LongToken("ann"));
        await using var lease = await device.OpenAsync(Room, Soon);
        var removed = await UploadAsync(lease.Store, [1]);
        await UploadAsync(lease.Store, [2]);
        lease.Store.Dispatch(new Attached(removed), new Detached(removed));
        await lease.Store.Sync.WhenUpToDateAsync(Soon);
        await PassDaysAsync(10);
        Assert.Equal(hostLacksKey ? 2 : 1, CountFiles());
        if (hostLacksKey) return;

        await _company.Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon);
        await _company.Host.DispatchAsync(Room, new Found("later"), Soon);
        await PassDaysAsync(9);
        Assert.Equal(0, CountFiles());
    }

    [Fact]
    public async Task An_erased_file_is_gone_at_once_and_for_good()
    {
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        var photo = await AttachAsync(ann, Draw(2 * Piece));
        Assert.False(await _company.Host.EraseAsync(Room, photo, Soon));
        await DetachAsync(ann, photo);
        await Waiting.UntilAsync(() => _company.Host.EraseAsync(Room, photo, Soon));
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
        await _company.StopAsync();
        _company.Copy("sites", "sites-backup");
        _company.Copy("files", "files-backup");
        await StartAsync();
        Attachment[] later = [await AttachAsync(ann, [1]), await AttachAsync(ann, [2])];
        await DetachAsync(ann, await AttachAsync(ann, [3]));
        await ann.HasPendingAsync(0);
        await _company.StopAsync();
        foreach (var folder in (string[])["sites", "files"])
        {
            Directory.Delete(Path.Combine(_company.Folder, folder), recursive: true);
            _company.Copy($"{folder}-backup", folder);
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
        _configure = static host => host.LimitAttachments(keepRemovedFiles: TimeSpan.Zero);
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

    private static Func<string?> LongToken(string user) => () => Token(user, TimeSpan.FromDays(40));

    private static async Task<(Attachment File, byte[][] Pieces)> SplitAsync(byte[] content)
    {
        var server = new TrustingServer();
        var genesis = Genesis.Create(PeerId.NewRandom());
        await using var store = await PlainSiteStore.OpenAsync(o => o with { Genesis = genesis, AttachmentServer = server });
        var file = await UploadAsync(store, content);
        return (file, [.. server.Pieces.OrderBy(static piece => piece.Key.Piece).Select(static piece => piece.Value)]);
    }

    private static async Task<Attachment> UploadAsync(IGossipStore store, byte[] content)
    {
        var file = await store.AddAsync(content);
        await store.Attachments.WhenUploadedAsync(file, cancellationToken: Soon);
        return file;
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

    private Task<Company> StartAsync(params string[] rooms)
    {
        _company.Configure = (host, services) =>
        {
            services.AddSingleton<TimeProvider>(_calendar);
            host.UseAttachmentFolder(FilesFolder);
            _configure?.Invoke(host);
        };
        return _company.StartAsync([Room, .. rooms]);
    }

    private async Task<SiteStore> OpenAsync(string device)
    {
        var rooms = _company.Device(device, LongToken(device.Split('-')[0]));
        _devices.Add(rooms);
        return (await rooms.OpenAsync(Room, Soon)).Store;
    }

    private async Task CloseDevicesAsync()
    {
        foreach (var device in _devices) await device.DisposeAsync();
    }

    /// <summary>Lets the host do its daily work so many times.</summary>
    private async Task PassDaysAsync(int days)
    {
        for (var day = 0; day < days; day++)
        {
            _calendar.DaysAhead += 1.001;

            // The version of a room follows its writes with a delay. In a real day, that does not matter.
            foreach (var room in _company.Host.Rooms.List()) await Waiting.UntilAsync(() => room.IsDone || !room.IsQuiet);
            await new FileCollector<Site>(_company.Host, _company.Host.Parts.Files!).CollectAsync(Soon);
        }
    }

    private async Task<HttpResponseMessage> SendAsync(
        HttpMethod method, string path, string? token = null, Action<HttpRequestMessage>? change = null)
    {
        using var request = new HttpRequestMessage(method, $"http://127.0.0.1:{_company.Port}/sites/{path}");
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token ?? Token("ann"));
        request.Headers.Add("X-Requested-With", "XMLHttpRequest");
        change?.Invoke(request);
        return await _http.SendAsync(request, Soon);
    }

    private sealed class Shares(List<double> shares) : IProgress<double>
    {
        public void Report(double value) => shares.Add(value);
    }
}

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
public sealed class HostTests : FileHostRig
{
    [Fact]
    public async Task A_photo_that_was_attached_offline_is_sent_from_a_closed_room_after_a_restart()
    {
        await StartAsync();
        var (ann, content) = (await OpenAsync("ann-phone"), Draw((2 * Piece) + 7));
        await Company.StopAsync();
        var photo = await ann.AddAsync(content);
        await ann.DispatchAsync(new Attached(photo), Soon);
        Assert.Equal((1, 1), (ann.Sync.Status.PendingCount, ann.Sync.Status.PendingFiles));
        await CloseDevicesAsync();

        await using var again = Company.Device("ann-phone");
        Assert.Equal((Room, 2, 0), Assert.Single(await again.ListAsync(Soon)));
        await StartAsync();
        await Waiting.UntilAsync(async () => await again.ListAsync(Soon) is [(_, 0, 0)]);

        var (bob, shares) = (await OpenAsync("bob-phone"), new List<double>());
        await bob.Attachments.PinAsync(Assert.Single(bob.State.Photos), new Shares(shares), Soon);
        await Company.StopAsync();
        Assert.Equal([0.25, 0.5, 0.75, 1], shares);
        Assert.Equal(content, await bob.ReadAsync(photo));
    }

    [Fact]
    public async Task A_host_that_crashes_after_each_write_never_reports_a_lost_file_and_updates_do_not_wait()
    {
        var (storage, content) = (new CrashingValues { CrashesAfter = 0 }, Draw(4 * Piece));
        Configure = host => host.UseAttachments(storage);
        await StartAsync();
        var (ann, bob) = (await OpenAsync("ann-phone"), await OpenAsync("bob-phone"));
        var (photo, shares) = (await ann.AddAsync(content), new List<double>());
        var uploading = ann.Attachments.WhenUploadedAsync(photo, new Shares(shares), Soon);
        Assert.Null(await ann.DecideAsync(new Attached(photo)));
        for (var crash = 0; crash < 5; crash++)
        {
            await Waiting.UntilAsync(() => storage.HasCrashed);
            Assert.Equal((false, 1), (uploading.IsCompleted, ann.Sync.Status.PendingFiles));
            await Company.StopAsync();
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
        Assert.Contains(Company.Log.Entries, static entry => entry.Exception is AttachmentUnavailableException { Reason: Damaged });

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
        Company.Access[("bob", Room)] = static () => new RoomAccess(AccessRole.Reader, "Bob");
        Company.Access[("eve", Room)] = static () => null;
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
        await using var tablet = Company.Device("ann-tablet", () => stolen);
        await using var onTablet = await tablet.OpenAsync(Room, Soon);
        await Company.Host.RemoveDeviceAsync(lost.Source.Peer, Soon);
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
        Configure = host => host.LimitAttachments(file, person, room);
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
        if (isEncrypted) Company.ConfigureRooms = Company.ConfigureDevices = options => options.UseRoomKey(key);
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

    [Theory]
    [InlineData(100, 100_000, "A file may")]
    [InlineData(100_000, 100, "The files of a user may")]
    public async Task A_reader_on_the_host_can_tell_a_refused_file_from_a_late_one(long ofFile, long ofUser, string limit)
    {
        Configure = host => host.LimitAttachments(ofFile, ofUser);
        await StartAsync();
        var ann = await OpenAsync("ann-phone");
        var photo = await ann.Attachments.AddAsync(new MemoryStream(Draw(200)), cancellationToken: Soon);
        ann.Dispatch(new Attached(photo));
        await Waiting.UntilAsync(() => ann.Sync.Status.FileRefusal is not null);
        await using var forMail = await Company.Host.OpenAttachmentAsync(Room, photo, Soon);
        var failure = await Assert.ThrowsAsync<AttachmentUnavailableException>(() => forMail.CopyToAsync(Stream.Null, Soon));
        Assert.Equal(AttachmentUnavailableReason.Refused, failure.Reason);
        Assert.Contains(limit, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_effect_learns_after_seven_days_that_a_file_does_not_come()
    {
        var reasons = new System.Collections.Concurrent.ConcurrentQueue<AttachmentUnavailableReason>();
        Configure = host => host.OnConfirmed<Attached>("mail", async call =>
        {
            var reason = await ReadAsync(call.Action.Photo);
            reasons.Enqueue(reason);
            if (reason != AttachmentUnavailableReason.Refused) throw new IOException("The photo is late.");
        });
        await StartAsync();
        await Company.Host.CreateAsync("mill", Soon);
        await using var elsewhere = Company.Device("ann-phone", LongToken("ann"));
        var photo = await (await elsewhere.OpenAsync("mill", Soon)).Store.AddAsync(Draw(200));
        await Company.Host.DispatchAsync(Room, new Attached(photo), Soon);
        Calendar.DaysAhead += 6.9;
        reasons.Clear();
        await RetryUntilAsync(() => reasons.Count >= 2);
        Assert.DoesNotContain(AttachmentUnavailableReason.Refused, reasons);

        Calendar.DaysAhead += 0.2;
        await RetryUntilAsync(() => Company.Host.Rooms.List().Single(static room => room.Name == Room).IsQuiet);
        Assert.Equal((AttachmentUnavailableReason.Refused, NotArrived), (reasons.Last(), await ReadAsync(photo)));

        async Task<AttachmentUnavailableReason> ReadAsync(Attachment file)
        {
            await using var stream = await Company.Host.OpenAttachmentAsync(Room, file, Soon);
            return (await Assert.ThrowsAsync<AttachmentUnavailableException>(() => stream.CopyToAsync(Stream.Null, Soon))).Reason;
        }

        Task RetryUntilAsync(Func<bool> condition) => Waiting.UntilAsync(async () =>
        {
            await Company.Host.RetryAsync(Room, Soon);
            return condition();
        });
    }

    private static async Task<(Attachment File, byte[][] Pieces)> SplitAsync(byte[] content)
    {
        var server = new TrustingServer();
        var genesis = Genesis.Create(PeerId.NewRandom());
        await using var store = await PlainSiteStore.OpenAsync(o => o with { Genesis = genesis, AttachmentServer = server });
        var file = await UploadAsync(store, content);
        return (file, [.. server.Pieces.OrderBy(static piece => piece.Key.Piece).Select(static piece => piece.Value)]);
    }

    private sealed class Shares(List<double> shares) : IProgress<double>
    {
        public void Report(double value) => shares.Add(value);
    }
}

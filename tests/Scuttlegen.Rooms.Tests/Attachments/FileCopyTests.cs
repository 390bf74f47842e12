using Scuttlegen.Attachments;
using Scuttlegen.Encryption;
using static Scuttlegen.Attachments.AttachmentUnavailableReason;
using static Scuttlegen.Rooms.Tests.Attachments.Files;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Attachments;

/// <summary>The application copies a file from one room to another.</summary>
public sealed class FileCopyTests : FileHostRig
{
    private const string Target = "quay";

    [Theory]
    [InlineData(0)]
    [InlineData((2 * Piece) + 1)]
    public async Task A_reference_works_in_another_room_only_after_a_copy_which_outlasts_its_source(int length)
    {
        var file = await StartWithFileAsync(length);
        await using var bob = Company.Device("bob-phone");
        var store = (await bob.OpenAsync(Target, Soon)).Store;
        Assert.Null(await store.DecideAsync(new Attached(file)));
        Assert.Equal("NotFound The file has not arrived yet.", await AskTargetAsync(file));

        Assert.Equal([null, null], await Task.WhenAll(TryCopyAsync(file), TryCopyAsync(file)));
        await Waiting.UntilAsync(() => Company.Host.EraseAsync(Room, file, Soon));
        Assert.Null(await TryCopyAsync(file));
        await Company.Host.DeleteAsync(Room, Soon);
        Assert.Null(await TryCopyAsync(file));
        Assert.StartsWith("OK", await AskTargetAsync(file), StringComparison.Ordinal);
        Assert.Equal(Draw(length), await store.ReadAsync(file));
    }

    [Fact]
    public async Task A_copy_beyond_the_limit_of_the_target_is_refused_and_its_devices_learn_nothing()
    {
        Configure = static host => host.LimitAttachments(maxRoomBytes: 3 * Chunk);
        var file = await StartWithFileAsync(2 * Chunk);
        await using var bob = Company.Device("bob-phone");
        await UploadAsync((await bob.OpenAsync(Target, Soon)).Store, Draw(2 * Chunk, seed: 2));
        var before = await AskTargetAsync(file);
        Assert.Equal((Refused, before), (await TryCopyAsync(file), await AskTargetAsync(file)));
    }

    [Theory]
    [InlineData(Room, Deleted)]
    [InlineData(Target, Refused)]
    public async Task A_file_whose_erasure_has_begun_is_not_copied(string room, AttachmentUnavailableReason reason)
    {
        var file = await StartWithFileAsync(10);
        await Company.Host.Parts.Files!.List.BeginErasingAsync(room, file);
        Assert.Equal((reason, false), (await TryCopyAsync(file), Directory.Exists(Path.Combine(FilesFolder, Target))));
    }

    [Fact]
    public async Task A_missing_or_damaged_piece_fails_the_copy_until_it_is_there()
    {
        var file = await StartWithFileAsync(2 * Piece);
        var path = Directory.GetFiles(FilesFolder, "2", SearchOption.AllDirectories).Single();
        var piece = await File.ReadAllBytesAsync(path, Soon);
        File.Delete(path);
        Assert.Equal((NotArrived, null), (await TryCopyAsync(file), await Company.Host.Parts.Files!.List.FindAsync(Target, file)));
        await File.WriteAllBytesAsync(path, new byte[piece.Length], Soon);
        Assert.Equal(Damaged, await TryCopyAsync(file));
        await File.WriteAllBytesAsync(path, piece, Soon);
        Assert.Null(await TryCopyAsync(file));
        using var response = await SendAsync(HttpMethod.Get, $"{Target}/files/{file}");
        Assert.Equal(Draw(2 * Piece), await response.Content.ReadAsByteArrayAsync(Soon));
    }

    [Fact]
    public async Task Both_rooms_must_be_named_correctly()
    {
        var file = await StartWithFileAsync(10);
        await Assert.ThrowsAsync<KeyNotFoundException>(() => Company.Host.CopyAttachmentAsync(Room, "nowhere", file, Soon));
        await Assert.ThrowsAsync<ArgumentException>(() => Company.Host.CopyAttachmentAsync("no name", Target, file, Soon));
        await Assert.ThrowsAsync<AttachmentUnavailableException>(() => Company.Host.CopyAttachmentAsync("nowhere", Target, file, Soon));
    }

    [Fact]
    public async Task An_encrypted_file_is_refused()
    {
        Company.ConfigureRooms = Company.ConfigureDevices = static options => options.UseRoomKey(RoomKey.Import(Draw(32)));
        var file = await StartWithFileAsync(10);
        await Assert.ThrowsAsync<ArgumentException>("file", () => Company.Host.CopyAttachmentAsync(Room, Target, file, Soon));
    }

    private async Task<Attachment> StartWithFileAsync(int length)
    {
        await StartAsync(Target);
        var file = await UploadAsync(await OpenAsync("ann-phone"), Draw(length));
        await CloseDevicesAsync();
        return file;
    }

    private async Task<AttachmentUnavailableReason?> TryCopyAsync(Attachment file) =>
        await Record.ExceptionAsync(() => Company.Host.CopyAttachmentAsync(Room, Target, file, Soon)) is { } failure
            ? Assert.IsType<AttachmentUnavailableException>(failure).Reason
            : null;

    private async Task<string> AskTargetAsync(Attachment file)
    {
        using var response = await SendAsync(HttpMethod.Get, $"{Target}/files/{file}/0");
        return $"{response.StatusCode} {await response.Content.ReadAsStringAsync(Soon)}";
    }
}

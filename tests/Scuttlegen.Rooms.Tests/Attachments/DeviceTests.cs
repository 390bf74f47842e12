using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text.Json;
using Scuttlegen.Attachments;
using Scuttlegen.Encryption;
using Scuttlegen.Tests;
using Scuttlegen.Wire;
using static Scuttlegen.Attachments.AttachmentUnavailableReason;
using static Scuttlegen.Rooms.Tests.Attachments.Files;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Attachments;

/// <summary>The format of files, and what a device does with them.</summary>
public sealed class DeviceTests
{
    private static readonly Genesis Genesis = Genesis.Create(PeerId.NewRandom());

    private readonly TrustingServer _server = new();
    private readonly RunningClock _calendar = new();

    public static MatrixTheoryData<int, bool> Lengths { get; } =
        new([0, 1, Chunk, Chunk + 1, Piece, Piece + 1, 1024 * Chunk, (1024 * Chunk) + 1], [false, true]);

    [Theory]
    [MemberData(nameof(Lengths))]
    public async Task Ids_and_pieces_are_those_of_the_documented_tree(int length, bool isEncrypted)
    {
        var content = Draw(length);
        await using var ann = await OpenAsync(key: isEncrypted ? 1 : null);
        await using var bob = await OpenAsync(key: isEncrypted ? 1 : null);
        var file = await ann.AddAsync(content);
        await ann.Attachments.WhenUploadedAsync(file, cancellationToken: Soon);

        var reference = Convert.FromHexString(file.ToString());
        List<byte[]> level = length == 0 ? [[]] : [.. content.Chunk(Chunk)];
        if (isEncrypted) level = [.. level.Select((chunk, number) => Encrypt(chunk, number, reference[^16..], ann.StoreId))];
        var pieces = new List<byte[]>();
        while (true)
        {
            pieces.InsertRange(0, level.Chunk(31).Select(static blocks => blocks.SelectMany(static block => block).ToArray()));
            if (level.Count == 1) break;
            level = [.. level.SelectMany(SHA256.HashData).Chunk(Chunk)];
        }

        byte[] size = [.. BitConverter.GetBytes((long)length).Reverse()];
        var id = SHA256.HashData([.. "scuttlegen attachment 1"u8, .. size, (byte)(isEncrypted ? 1 : 0), .. SHA256.HashData(level[0])]);
        Assert.Equal([.. id, .. size], reference[..40]);
        Assert.Equal(pieces.Select(Digest), _server.Pieces.OrderBy(static piece => piece.Key.Piece).Select(static p => Digest(p.Value)));
        Assert.Equal(Digest(content), Digest(await bob.ReadAsync(file)));

        static string Digest(byte[] bytes) => Convert.ToHexString(SHA256.HashData(bytes));
    }

    [Fact]
    public async Task The_bytes_of_a_reference_are_fixed()
    {
        await using var store = await OpenAsync();
        var file = await store.AddAsync("a"u8.ToArray());
        const string Text = "afc1435e68dac886ea48219159a468ec169ecdf0e872b9f455188e155ee7a7000000000000000001";
        var writer = new CborWriter(new byte[Attachment.GetMaxSize(file)]);
        Attachment.Write(ref writer, file);
        Assert.Equal($"5830f5736366696c6501{Text}", Convert.ToHexStringLower(writer.Written));
        Assert.Equal(($"\"{Text}\"", file), (JsonSerializer.Serialize(file), Attachment.Parse(Text, provider: null)));
        Assert.All(
            ["", "00", Text + "00", Text[..^16] + "ffffffffffffffff"], static text => Assert.False(Attachment.TryParse(text, null, out _)));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(1)]
    public async Task A_read_fetches_only_its_piece_and_keeps_it(int? key)
    {
        var content = Draw((3 * Piece) + 5);
        var file = await UploadAsync(content, key);
        await using var bob = await OpenAsync(key: key);
        await using var stream = bob.Attachments.OpenRead(file);
        await AssertReadsAsync((2 * Piece) + Chunk - 3, 10);
        Assert.Equal([0, 3], _server.Reads.Order());

        _server.IsOffline = true;
        Assert.Equal(Offline, (await Assert.ThrowsAsync<AttachmentUnavailableException>(() => AssertReadsAsync(0, 1))).Reason);
        await AssertReadsAsync(2 * Piece, Piece);
        _server.IsOffline = false;
        await AssertReadsAsync(Piece - 1, (2 * Piece) + 6);

        async Task AssertReadsAsync(int position, int count)
        {
            var bytes = new byte[count];
            stream.Seek(position - stream.Length, SeekOrigin.End);
            await stream.ReadExactlyAsync(bytes, Soon);
            Assert.True(content.AsSpan(position, count).SequenceEqual(bytes));
        }
    }

    [Fact]
    public async Task Damaged_and_misplaced_pieces_are_neither_read_nor_kept()
    {
        var (file, storage) = (await UploadAsync(Draw(2 * Piece)), new DeviceStorage());
        await using var bob = await OpenAsync(storage);
        var genuine = _server.Pieces.ToDictionary();
        foreach (var piece in genuine.Keys.OrderBy(static key => key.Piece))
        {
            var (own, kept) = (genuine[piece], piece.Piece);
            foreach (var wrong in genuine.Values.Except([own]).Concat([[.. own[..^1], (byte)~own[^1]], own[..^32], [.. own, 0], []]))
            {
                _server.Pieces[piece] = wrong;
                Assert.Equal(Damaged, await bob.TryReadAsync(file));
                Assert.InRange(storage.Pieces, 0, kept);
            }

            _server.Pieces[piece] = own;
        }

        // The device's own copy is verified too, and fetched again.
        Assert.Null(await bob.TryReadAsync(file));
        foreach (var key in storage.Values.Keys.Where(static key => key.Contains("/piece/", StringComparison.Ordinal)))
            storage.Values[key][0]++;
        Assert.Equal(Draw(2 * Piece), await bob.ReadAsync(file));
    }

    [Fact]
    public async Task A_failed_read_does_not_change_what_the_stream_has_read_before()
    {
        var file = await UploadAsync(Draw(2 * Piece));
        _server.Pieces[(file, 2)][0]++;
        await using var bob = await OpenAsync();
        await using var stream = bob.Attachments.OpenRead(file);
        var first = new byte[Piece];
        await stream.ReadExactlyAsync(first, Soon);
        await Assert.ThrowsAsync<AttachmentUnavailableException>(async () => await stream.ReadExactlyAsync(first, Soon));
        stream.Position = 0;
        await stream.ReadExactlyAsync(first, Soon);
        Assert.Equal(Draw(2 * Piece)[..Piece], first);
    }

    [Fact]
    public async Task An_encrypted_file_needs_its_key_and_its_room()
    {
        var file = await UploadAsync(Draw(100), key: 1);
        await using var without = await OpenAsync();
        await using var other = await OpenAsync(key: 2);
        await using var elsewhere = await OpenAsync(key: 1, configure: static options => options with { Room = "elsewhere" });
        Assert.Equal((MissingKey, MissingKey), (await without.TryReadAsync(file), await other.TryReadAsync(file)));
        Assert.Equal(Damaged, await elsewhere.TryReadAsync(file));
    }

    [Fact]
    public async Task The_cache_evicts_the_oldest_file_but_none_that_is_pinned_being_read_or_owed()
    {
        var files = new List<Attachment>();
        for (var seed = 0; seed < 6; seed++) files.Add(await UploadAsync(Draw(1000, seed)));
        await using var bob = await OpenAsync(configure: static options => options with { MaxAttachmentBytes = 4000 });
        await bob.Attachments.PinAsync(files[0], cancellationToken: Soon);
        await using var open = bob.Attachments.OpenRead(files[1]);
        await open.ReadExactlyAsync(new byte[1], Soon);
        foreach (var index in (int[])[2, 3, 2, 4])
        {
            _calendar.DaysAhead += 0.01;
            await bob.ReadAsync(files[index]);
        }

        _server.IsOffline = true;
        Assert.Equal("+++-+-", await ListAsync());
        files.Add(await bob.AddAsync(Draw(2000, seed: 6)));
        Assert.Equal("++----+", await ListAsync());
        var full = await Assert.ThrowsAsync<IOException>(() => bob.AddAsync(Draw(1)));
        Assert.Contains(nameof(StoreOptions.MaxAttachmentBytes), full.Message, StringComparison.Ordinal);

        // A file that does not fit is still read.
        _server.IsOffline = false;
        Assert.Equal(Draw(1000, 5), await bob.ReadAsync(files[5]));
        await bob.Attachments.UnpinAsync(files[0], Soon);
        await bob.ReadAsync(files[5]);
        _server.IsOffline = true;
        Assert.Equal("-+---++", await ListAsync());

        // Says for each file whether it is here.
        async Task<string> ListAsync() =>
            string.Concat((await Task.WhenAll(files.Select(bob.TryReadAsync))).Select(static reason => reason is null ? '+' : '-'));
    }

    [Fact]
    public async Task Fetched_files_give_way_when_the_disk_is_full()
    {
        var (small, large) = (await UploadAsync(Draw(2 * Piece)), await UploadAsync(Draw(5 * Piece)));
        var storage = new DeviceStorage { Capacity = (3 * Piece) + Chunk };
        await using var bob = await OpenAsync(storage);
        Assert.Null(await bob.TryReadAsync(large));
        Assert.Equal(0, storage.Pieces);

        Assert.Null(await bob.TryReadAsync(small));
        var own = await bob.AddAsync(Draw(2 * Piece, seed: 2));
        await Assert.ThrowsAsync<IOException>(() => bob.AddAsync(Draw(2 * Piece, seed: 3)));
        _server.IsOffline = true;
        Assert.Equal((null, Offline, 3), (await bob.TryReadAsync(own), await bob.TryReadAsync(small), storage.Pieces));
    }

    [Fact]
    public async Task The_first_status_counts_the_files_of_earlier_sessions()
    {
        _server.IsOffline = true;
        var storage = new DeviceStorage();
        await using (var first = await OpenAsync(storage)) await first.AddAsync(Draw(10));

        await using var store = await OpenAsync(storage);
        Assert.Equal(1, store.Sync.Status.PendingFiles);
    }

    [Fact]
    public async Task After_a_crash_at_any_write_an_added_file_is_whole_and_nothing_else_stays()
    {
        var content = Draw((2 * Piece) + 1);
        for (var (crash, hasCrashed) = (0, true); hasCrashed; crash++)
        {
            _server.Pieces.Clear();
            var storage = new DeviceStorage { CrashesAfter = crash };
            Attachment? added = null;
            await using (var store = await OpenAsync(storage))
            {
                var failure = await Record.ExceptionAsync(async () => added = await store.AddAsync(content));
                Assert.True(failure is null or IOException, $"{failure}");
                await Waiting.UntilAsync(() => storage.HasCrashed || store.Sync.Status.PendingFiles == 0);
            }

            (hasCrashed, storage.CrashesAfter) = (storage.HasCrashed, int.MaxValue);
            await using (var store = await OpenAsync(storage))
            {
                if (added is { } file)
                {
                    await store.Attachments.WhenUploadedAsync(file, cancellationToken: Soon);
                    Assert.Equal((4, true), (_server.Pieces.Count, (await store.ReadAsync(file)).SequenceEqual(content)));
                }
            }

            // No update names the file, so it goes after a day, however far it had come.
            _calendar.DaysAhead += 1.1;
            await using (await OpenAsync(storage))
                await Waiting.UntilAsync(() => !storage.Values.Keys.Any(static key => key.StartsWith("files/", StringComparison.Ordinal)));
            Assert.True(hasCrashed || crash >= 7, "The first attempts must crash.");
        }
    }

    [Fact]
    public async Task A_second_tab_reads_what_the_first_has_added_offline()
    {
        var storage = new DeviceStorage();
        _server.IsOffline = true;
        await using var first = await OpenAsync(storage);
        await using var second = await OpenAsync(storage);
        await second.AddAsync([1]);
        Assert.Equal(2, Assert.Single(await second.ReadAsync(await first.AddAsync([2]))));
    }

    private static byte[] Encrypt(byte[] chunk, long number, byte[] random, StoreId store)
    {
        var (nonce, id, encrypted) = (new byte[24], new byte[StoreId.Size], new byte[chunk.Length + 16]);
        random.CopyTo(nonce, 0);
        BinaryPrimitives.WriteInt64BigEndian(nonce.AsSpan(16), number);
        store.CopyTo(id);
        var options = new StoreOptions().UseRoomKey(KeyOf(1));
        using var cipher = options.RoomCipherFactory!(options);
        cipher.Encrypt(cipher.CurrentKey, nonce, [.. "scuttlegen attachment 1"u8, .. id], chunk, encrypted);
        return encrypted;
    }

    private static RoomKey KeyOf(int number) => RoomKey.Import(Draw(32, number));

    private async Task<Attachment> UploadAsync(byte[] content, int? key = null)
    {
        await using var author = await OpenAsync(key: key);
        var file = await author.AddAsync(content);
        await author.Attachments.WhenUploadedAsync(file, cancellationToken: Soon);
        return file;
    }

    private ValueTask<PlainSiteStore> OpenAsync(
        DeviceStorage? storage = null, int? key = null, Func<StoreOptions, StoreOptions>? configure = null) =>
        PlainSiteStore.OpenAsync(options =>
        {
            options = options with { Genesis = Genesis, AttachmentServer = _server, TimeProvider = _calendar };
            options = options with { StorageFactory = _ => storage ?? new DeviceStorage() };
            return (configure ?? (static same => same))(key is { } number ? options.UseRoomKey(KeyOf(number)) : options);
        });
}

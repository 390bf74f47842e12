using System.Net;
using System.Net.Sockets;
using Amazon.S3;
using Amazon.S3.Model;
using Scuttlegen.Attachments;
using Scuttlegen.S3;
using Scuttlegen.Storage;
using static Scuttlegen.Rooms.Tests.Attachments.Files;
using static Scuttlegen.Rooms.Tests.Attachments.SeaweedServer;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Attachments;

/// <summary><see cref="S3Storage"/> against a real server. Each test has a prefix of its own.</summary>
public sealed class S3Tests(SeaweedServer server) : IClassFixture<SeaweedServer>, IDisposable
{
    private readonly IAmazonS3 _client = server.Connect();

    public void Dispose() => _client.Dispose();

    [Fact]
    public async Task Values_are_written_replaced_and_deleted()
    {
        var (storage, longest) = (new S3Storage(_client, Bucket, "values/"), Draw(IKeyValueStorage.MaxValueBytes));
        Assert.Null(await storage.ReadValueAsync("a", Soon));
        foreach (var value in (ReadOnlyMemory<byte>[])[longest, default, longest.AsMemory(5, 7)])
        {
            await storage.WriteValueAsync("a", value, Soon);
            Assert.Equal(value.ToArray(), await storage.ReadValueAsync("a", Soon));
        }

        await storage.DeleteValueAsync("a", Soon);
        await storage.DeleteValueAsync("a", Soon);
        Assert.Null(await storage.ReadValueAsync("a", Soon));
        Assert.Empty(await storage.ListKeysAsync("", Soon));
    }

    [Fact]
    public async Task Deleting_a_value_deletes_all_its_versions_and_no_others()
    {
        const string Versioned = "versioned";
        await _client.PutBucketAsync(Versioned, Soon);
        var storage = new S3Storage(_client, Versioned);
        await storage.WriteValueAsync("room/older", new byte[1], Soon);
        await _client.PutBucketVersioningAsync(new() { BucketName = Versioned, VersioningConfig = new() { Status = "Enabled" } }, Soon);
        foreach (var key in (string[])["room/1", "room/1", "room/10", "room/hidden"]) await storage.WriteValueAsync(key, new byte[1], Soon);
        await _client.DeleteObjectAsync(Versioned, "room/hidden", Soon);

        foreach (var key in (string[])["room/1", "room/older", "room/hidden", "room/none"]) await storage.DeleteValueAsync(key, Soon);
        Assert.Equal(["room/10"], (await _client.ListVersionsAsync(Versioned, Soon)).Versions.Select(static version => version.Key));
    }

    [Fact]
    public async Task No_character_is_special_and_listings_are_ordinal_over_several_pages()
    {
        var storage = new S3Storage(_client, Bucket, "keys/");
        string[] keys =
        [
            "a/b", "a/B", "a//b", "a/", "a/~", "a/./b", "a/../b", "a-b", "a%2Fb", "/a/b", "../outside", "a/10", "a/9",
            string.Concat(Enumerable.Range('!', '~' - '!' + 1).Select(static letter => (char)letter)),
        ];
        foreach (var (index, key) in keys.Index()) await storage.WriteValueAsync(key, new[] { (byte)index }, Soon);
        await PutAsync("keys/a/not ours.txt", [1]);
        await PutAsync("keysmith", [1]);
        foreach (var (index, key) in keys.Index()) Assert.Equal(new[] { (byte)index }, await storage.ReadValueAsync(key, Soon));
        foreach (var prefix in (string[])["", "a", "a/", "a//", "a/.", "a%", "/", "b"])
        {
            Assert.Equal(
                keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal),
                await storage.ListKeysAsync(prefix, Soon));
        }
    }

    [Fact]
    public async Task A_missing_bucket_is_not_taken_for_a_missing_key()
    {
        var storage = new S3Storage(_client, "missing");
        var failure = await Assert.ThrowsAsync<IOException>(async () => await storage.ReadValueAsync("a", Soon));
        Assert.Equal("NoSuchBucket", Assert.IsType<AmazonS3Exception>(failure.InnerException, exactMatch: false).ErrorCode);
        await Assert.ThrowsAsync<IOException>(async () => await storage.ListKeysAsync("", Soon));
    }

    [Fact]
    public async Task A_wrong_secret_and_a_server_that_is_down_fail_each_call()
    {
        // The port is ours, but nothing listens on it.
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        using IAmazonS3 refused = server.Connect("wrong"), down = server.Connect(port: ((IPEndPoint)closed.LocalEndPoint!).Port);
        foreach (var call in Calls(new(refused, Bucket), "a", Soon).Concat(Calls(new(down, Bucket), "a", Soon)))
            await Assert.ThrowsAsync<IOException>(call);
    }

    [Fact]
    public async Task Invalid_and_cancelled_calls_change_nothing_and_a_long_object_is_not_read()
    {
        var (storage, tooLong) = (new S3Storage(_client, Bucket, "limits/"), new byte[IKeyValueStorage.MaxValueBytes + 1]);
        await PutAsync("limits/a", tooLong);
        Assert.Throws<ArgumentException>(() => new S3Storage(_client, Bucket, "limits"));
        foreach (var call in Calls(storage, "a b", Soon)) await Assert.ThrowsAsync<ArgumentException>(call);
        foreach (var call in Calls(storage, "a", new(canceled: true))) await Assert.ThrowsAnyAsync<OperationCanceledException>(call);
        await Assert.ThrowsAsync<ArgumentException>(async () => await storage.WriteValueAsync("b", tooLong, Soon));
        await Assert.ThrowsAsync<IOException>(async () => await storage.ReadValueAsync("a", Soon));
        Assert.Equal(["a"], await storage.ListKeysAsync("", Soon));
    }

    [Fact]
    public async Task A_host_keeps_a_photo_in_the_bucket_over_a_restart_and_erases_it()
    {
        var (storage, content) = (new S3Storage(_client, Bucket, "host/"), Draw((3 * Piece) + 7));
        await using var company = new Company { Configure = (host, _) => host.UseAttachments(storage) };
        await company.StartAsync("harbour");
        await using RoomSet<SiteStore> annsRooms = company.Device("ann-phone"), bobsRooms = company.Device("bob-phone");
        var ann = (await annsRooms.OpenAsync("harbour", Soon)).Store;
        var photo = await ann.AddAsync(content);
        Assert.Null(await ann.DecideAsync(new Attached(photo)));
        await ann.Attachments.WhenUploadedAsync(photo, cancellationToken: Soon);

        // The names are the paths of a folder of attachments.
        Assert.Equal(7, (await _client.GetObjectMetadataAsync(Bucket, $"host/harbour/{photo}/4", Soon)).ContentLength);
        await company.StopAsync();
        await company.StartAsync("harbour");
        var bob = (await bobsRooms.OpenAsync("harbour", Soon)).Store;
        await bob.Sync.WhenUpToDateAsync(Soon);
        Assert.Equal(content, await bob.ReadAsync(Assert.Single(bob.State.Photos)));

        Assert.Null(await bob.DecideAsync(new Detached(photo)));
        await bob.Sync.WhenUpToDateAsync(Soon);
        await Waiting.UntilAsync(() => company.Host.EraseAsync("harbour", photo, Soon));
        Assert.Empty(await storage.ListKeysAsync("", Soon));
    }

    private static Func<Task>[] Calls(S3Storage storage, string key, CancellationToken token) =>
    [
        async () => await storage.ReadValueAsync(key, token),
        async () => await storage.WriteValueAsync(key, new byte[1], token),
        async () => await storage.DeleteValueAsync(key, token),
        async () => await storage.ListKeysAsync(key, token),
    ];

    private Task<PutObjectResponse> PutAsync(string name, byte[] bytes) =>
        _client.PutObjectAsync(new PutObjectRequest { BucketName = Bucket, Key = name, InputStream = new MemoryStream(bytes) }, Soon);
}

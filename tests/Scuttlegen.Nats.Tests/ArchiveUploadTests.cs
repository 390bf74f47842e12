using System.Buffers;
using System.Buffers.Binary;

namespace Scuttlegen.Nats.Tests;

/// <summary>Uploads of snapshots that fail, are interrupted, or run at the same time.</summary>
public sealed class ArchiveUploadTests
{
    // A snapshot of this size takes 15 messages.
    private const int SnapshotBytes = 1_000_000, Parts = 15;

    private static readonly Dictionary<Source, ulong> NothingCovered = [];
    private static readonly NatsArchiveOptions History = new() { KeepsHistory = true }, RoomForOne = new() { Capacity = 1_200_000 };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_snapshot_that_exceeds_the_account_does_not_fill_an_archive_that_keeps_history()
    {
        await using var server = await Archives.StartAsync("""
            accounts { A: { jetstream: { max_file: 1048576, max_mem: 1048576 }, users: [ { user: ada, password: a } ] } }
            no_auth_user: ada
            """);
        await using var author = await Archives.OpenAsync(server.Url, History);
        for (var i = 0; i < 30; i++) author.Dispatch(new Noted(new string('x', 20_000)));
        await Archives.ConfirmAsync(author);
        await author.CutAsync(Archives.Everything, Cancel);
        var failure = await Archives.FailAsync(author);
        Assert.Equal((ArchiveProblem.Full, 0), (failure.Problem, await Archives.CountSnapshotPartsAsync(server)));
        Assert.Contains("account", failure.Message, StringComparison.Ordinal);

        for (var i = 0; i < 15; i++) author.Dispatch(new Noted(new string('y', 20_000)));

        await using var client = await Archives.Client.ConnectAsync(server);
        await NatsServer.UntilAsync(async () => (await client.Archive.LookAsync(0, Cancel)).Feeds is [{ Sequence: 45 }]);
    }

    /// <summary>A peer cannot ask for the limit of the server. It notices the limit only during the upload.</summary>
    [Fact]
    public async Task A_snapshot_that_exceeds_the_server_is_deleted_again()
    {
        await using var server = await NatsServer.StartAsync("""jetstream { store_dir: ".", max_file_store: 1048576 }""");
        await using var client = await Archives.Client.ConnectAsync(server);
        for (var i = 0; i < 2; i++)
        {
            var failure = await Assert.ThrowsAsync<ArchiveException>(() => WriteAsync(client, 1, new byte[2 * SnapshotBytes]));

            Assert.Equal((ArchiveProblem.Full, 0), (failure.Problem, await Archives.CountSnapshotPartsAsync(server)));
            Assert.True((await client.Archive.LookAsync(0, Cancel)).Cut.IsEmpty);
        }

        Assert.True(await WriteAsync(client, 2, new byte[100]));
    }

    /// <summary>The first peer stops in the middle. The second one completes the snapshot, and then the first one goes on.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Peers_that_write_one_cut_together_leave_one_whole_snapshot(bool keepsHistory)
    {
        await using var server = await Archives.StartAsync();
        await using var first = await Archives.Client.ConnectAsync(server, keepsHistory ? History : RoomForOne);
        await using var second = await Archives.Client.ConnectAsync(server);
        using var snapshot = new PausedSnapshot(seed: 1, afterParts: 2);
        var writing = WriteAsync(first, 1, snapshot.Paused);
        await snapshot.WhenPaused;

        Assert.True(await WriteAsync(second, 1, snapshot.Bytes));
        snapshot.Resume();

        Assert.False(await writing);
        await AssertHoldsAsync(server, 1, snapshot.Bytes);
        Assert.Equal(Parts, await Archives.CountSnapshotPartsAsync(server));
    }

    /// <summary>The stream has room for only one of the two snapshots.</summary>
    [Fact]
    public async Task A_peer_does_not_confirm_a_snapshot_whose_parts_were_deleted_to_make_room()
    {
        await using var server = await Archives.StartAsync();
        await using var first = await Archives.Client.ConnectAsync(server, RoomForOne);
        await using var second = await Archives.Client.ConnectAsync(server);
        using var older = new PausedSnapshot(seed: 1, afterParts: Parts - 1);
        using var newer = new PausedSnapshot(seed: 2, afterParts: 0);
        var writingOlder = WriteAsync(first, 1, older.Paused);
        await older.WhenPaused;
        await second.Archive.LookAsync(0, Cancel);
        var writingNewer = WriteAsync(second, 2, newer.Paused);
        await Task.WhenAny(newer.WhenPaused, writingNewer);

        older.Resume();

        Assert.False(await writingOlder);
        newer.Resume();
        if (!await writingNewer)
        {
            await second.Archive.LookAsync(0, Cancel);
            Assert.True(await WriteAsync(second, 2, newer.Bytes));
        }

        await AssertHoldsAsync(server, 2, newer.Bytes);
        Assert.Equal(Parts, await Archives.CountSnapshotPartsAsync(server));
    }

    [Fact]
    public async Task A_peer_does_not_confirm_a_snapshot_that_was_purged_during_the_upload()
    {
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        using var snapshot = new PausedSnapshot(seed: 1, afterParts: 2);
        var writing = WriteAsync(client, 1, snapshot.Paused);
        await snapshot.WhenPaused;

        await Archives.DeleteSnapshotsAsync(server);
        snapshot.Resume();

        Assert.False(await writing);
    }

    /// <summary>The first peer goes on after the newer cut is finished, and dies one part later.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task A_slow_upload_leaves_nothing_after_a_newer_cut(int afterParts)
    {
        await using var server = await Archives.StartAsync();
        await using var slow = await Archives.Client.ConnectAsync(server);
        await using var cutter = await Archives.Client.ConnectAsync(server);
        using var older = new PausedSnapshot(seed: 1, afterParts) { BreaksOff = true };
        var writing = WriteAsync(slow, 1, older.Paused);
        await older.WhenPaused;
        Assert.True(await WriteAsync(cutter, 2, new byte[100]));
        await cutter.Archive.EndRemovalAsync(Cancel);

        older.Resume();
        await Task.WhenAny(writing);

        Assert.Equal(1, await Archives.CountSnapshotPartsAsync(server));
        Assert.All(older.Samples, sample => Assert.False(Archives.IsInFiles(server, sample)));
        await AssertHoldsAsync(server, 2, new byte[100]);
    }

    [Fact]
    public async Task An_upload_that_begins_after_a_newer_cut_sends_no_part()
    {
        await using var server = await Archives.StartAsync();
        await using var slow = await Archives.Client.ConnectAsync(server);
        await using var cutter = await Archives.Client.ConnectAsync(server);
        Assert.True(await WriteAsync(cutter, 2, new byte[100]));
        await cutter.Archive.EndRemovalAsync(Cancel);
        using var older = new PausedSnapshot(seed: 1, afterParts: 0) { BreaksOff = true };
        older.Resume();

        Assert.False(await WriteAsync(slow, 1, older.Paused));

        Assert.Equal((0, 1), (older.PartsSent, await Archives.CountSnapshotPartsAsync(server)));
    }

    [Fact]
    public async Task The_upload_of_the_next_cut_does_not_count_as_left_over()
    {
        await using var server = await Archives.StartAsync();
        await using var cutter = await Archives.Client.ConnectAsync(server);
        await using var other = await Archives.Client.ConnectAsync(server);
        Assert.True(await WriteAsync(cutter, 1, new byte[100]));
        await cutter.Archive.EndRemovalAsync(Cancel);
        using var next = new PausedSnapshot(seed: 1, afterParts: 2);
        var writing = WriteAsync(cutter, 2, next.Paused);
        await next.WhenPaused;

        Assert.False((await other.Archive.LookAsync(0, Cancel)).HoldsCovered);
        await other.Archive.EndRemovalAsync(Cancel);

        next.Resume();
        Assert.True(await writing);
        await cutter.Archive.EndRemovalAsync(Cancel);
        Assert.False((await other.Archive.LookAsync(0, Cancel)).MayHaveGaps);
    }

    /// <summary>The record names each feed that the cut covers, and there may be many thousands.</summary>
    [Fact]
    public async Task The_record_of_a_cut_may_be_larger_than_a_message()
    {
        await using var server = await Archives.StartAsync("max_payload: 65536");
        await using var client = await Archives.Client.ConnectAsync(server);
        var record = RandomBytes(seed: 1, 200_000);

        Assert.True(await client.Archive.WriteCutAsync(record, new byte[1], NothingCovered, Cancel));

        Assert.True((await client.Archive.LookAsync(0, Cancel)).Cut.Span.SequenceEqual(record));
    }

    private static Task<bool> WriteAsync(Archives.Client client, byte cut, ReadOnlyMemory<byte> snapshot) =>
        Task.Run(() => client.Archive.WriteCutAsync(new[] { cut }, snapshot, NothingCovered, Cancel).AsTask());

    private static async Task AssertHoldsAsync(NatsServer server, byte cut, byte[] snapshot)
    {
        await using var reader = await Archives.Client.ConnectAsync(server);
        Assert.Equal([cut], (await reader.Archive.LookAsync(0, Cancel)).Cut.ToArray());
        Assert.True((await reader.Archive.ReadSnapshotAsync(Cancel)).Span.SequenceEqual(snapshot));
    }

    private static byte[] RandomBytes(int seed, int count)
    {
        var bytes = new byte[count];
        new Random(seed).NextBytes(bytes);
        return bytes;
    }

    /// <summary>A snapshot that stops its upload after some parts. The client asks for the bytes once for each part.</summary>
    private sealed class PausedSnapshot(int seed, int afterParts) : MemoryManager<byte>
    {
        private readonly TaskCompletionSource _paused = new(TaskCreationOptions.RunContinuationsAsynchronously), _resumed = new();
        private int _parts;

        public byte[] Bytes { get; } = RandomBytes(seed, SnapshotBytes);

        /// <summary>Whether the upload ends with an exception at the part after the pause, so that it cleans nothing up.</summary>
        public bool BreaksOff { get; init; }

        public int PartsSent => _parts;

        /// <summary>Eight bytes of each part.</summary>
        public IEnumerable<long> Samples =>
            Enumerable.Range(0, Parts).Select(part => BinaryPrimitives.ReadInt64BigEndian(Bytes.AsSpan(part * 69_200)));

        public ReadOnlyMemory<byte> Paused => CreateMemory(Bytes.Length);

        public Task WhenPaused => _paused.Task.WaitAsync(TimeSpan.FromSeconds(30), Cancel);

        public void Resume() => _resumed.TrySetResult();

        public override Span<byte> GetSpan()
        {
            if (BreaksOff && _parts > afterParts) throw new IOException("The peer has died.");
            if (_parts++ != afterParts) return Bytes;
            _paused.SetResult();
            _resumed.Task.Wait();
            return Bytes;
        }

        public override MemoryHandle Pin(int elementIndex = 0) => throw new NotSupportedException();

        public override void Unpin() => throw new NotSupportedException();

        protected override void Dispose(bool disposing) => Resume();
    }
}

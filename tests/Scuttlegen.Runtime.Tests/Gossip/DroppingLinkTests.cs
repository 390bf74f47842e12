namespace Scuttlegen.Tests.Gossip;

/// <summary>A new peer catches up over a link that is slow, or whose connections end after 128 KiB.</summary>
public sealed class DroppingLinkTests
{
    private const int ConnectionBytes = 128 * 1024, AllBytes = 1_000_000, NoteBytes = 500;
    private const int Slow = 50 * 1000 / 8, Fast = 400 * Slow;

    public enum LogKind
    {
        Unsigned,
        Signed,
        Compacted,

        /// <summary>Its author has written it without a connection, and so sends it unasked.</summary>
        Unsent,

        /// <summary>It has so many sources that the peers compare their digests first.</summary>
        OfManySources,
    }

    public static MatrixTheoryData<LogKind, int, double> Links { get; } = new(Enum.GetValues<LogKind>(), [Slow, Fast], [0.1, 4]);

    [Theory]
    [MemberData(nameof(Links))]
    public void Each_connection_makes_progress(LogKind kind, int bytesPerSecond, double outageSeconds)
    {
        var lab = new Lab(seed: 1, isSigned: kind == LogKind.Signed) { BytesPerSecond = bytesPerSecond, ConnectionBytes = ConnectionBytes };
        var (server, device) = AddPeers(lab, kind);
        var shares = new List<double> { 0 };
        while (!HasCaughtUp(server, device))
        {
            lab.Reconnect(outageSeconds);
            var end = lab.Now + TimeSpan.FromMinutes(10);
            while (!lab.HasDropped && !HasCaughtUp(server, device) && lab.Now < end) lab.Run(seconds: 0.05);
            shares.Add(ShareOf(server, device));
            Assert.True(shares[^1] > shares[^2], $"After each connection: {string.Join(", ", shares.Select(share => $"{share:P0}"))}");
        }
    }

    /// <summary>The first answer takes five times the timeout of a pull, and the heartbeats of its sender wait behind it.</summary>
    [Theory]
    [InlineData(LogKind.Unsigned)]
    [InlineData(LogKind.Signed)]
    [InlineData(LogKind.Compacted)]
    public void At_50_kilobits_little_travels_twice(LogKind kind)
    {
        var lab = new Lab(seed: 1, isSigned: kind == LogKind.Signed) { BytesPerSecond = Slow };
        var (server, device) = AddPeers(lab, kind);
        while (!HasCaughtUp(server, device) && lab.BytesSent < 4 * AllBytes) lab.Run(seconds: 1);
        Assert.InRange(lab.BytesSent, AllBytes, 1.25 * AllBytes);
    }

    /// <summary>The answer to each comparison takes longer than the timeout.</summary>
    [Fact]
    public void At_50_kilobits_a_peer_with_thousands_of_sources_gets_the_rest()
    {
        var lab = new Lab(seed: 1) { BytesPerSecond = Slow };
        var (server, device) = AddPeers(lab, LogKind.OfManySources, sources: 3000);
        device.Start(new Lab.Disk(device.Disk.Self) { Batches = server.Disk.Batches[..^200] });
        while (!HasCaughtUp(server, device) && lab.BytesSent < AllBytes) lab.Run(seconds: 1);
        Assert.True(HasCaughtUp(server, device));
    }

    private static (Lab.Peer Server, Lab.Peer Device) AddPeers(Lab lab, LogKind kind, int sources = 500)
    {
        var disk = new Lab.Disk(Lab.SourceOf(1));
        if (kind == LogKind.OfManySources)
            disk.Batches.AddRange(Enumerable.Range(0, sources).SelectMany(number => WriteAsAnotherSource(number, AllBytes / sources)));
        var server = lab.Add(disk, table: new LedgerTable { HashesStates = true });
        if (kind == LogKind.Unsent) server.Replica.Disconnected();
        var notes = kind == LogKind.OfManySources ? 0 : AllBytes / NoteBytes;
        server.WriteAt(0, [.. Enumerable.Range(0, notes).Select(static _ => new Noted(new string('x', NoteBytes)))]);
        server.Turn();
        if (kind == LogKind.Compacted) Assert.NotNull(server.CutLog());
        return (server, lab.Add(2, table: new LedgerTable { HashesStates = true }));
    }

    private static List<StoredBatch> WriteAsAnotherSource(int number, int bytes)
    {
        var writer = new Lab(seed: number).Add(new Lab.Disk(new Source(Lab.SourceOf(3).Peer, (ulong)new Random(number).NextInt64())));
        writer.WriteAt(0, new Noted(new string('x', bytes)));
        return writer.Disk.Batches;
    }

    private static bool HasCaughtUp(Lab.Peer server, Lab.Peer device) =>
        server.Replica.Parts.Feeds.DigestHash == device.Replica.Parts.Feeds.DigestHash;

    private static double ShareOf(Lab.Peer server, Lab.Peer device) =>
        device.Replica.Snapshots.Download?.Progress ?? CountUpdates(device) / CountUpdates(server);

    private static double CountUpdates(Lab.Peer peer)
    {
        var feeds = peer.Replica.Parts.Feeds;
        return Enumerable.Range(0, feeds.Count).Sum(index => (double)feeds[index].LastSequence);
    }
}

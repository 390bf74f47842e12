using System.Diagnostics;
using System.Globalization;

namespace Scuttlegen.Simulation;

/// <summary>What a peer costs depends on what happens in the room, not on how many others are there.</summary>
public class RoomTests(ITestOutputHelper output)
{
    /// <summary>In a room of ten, each peer hears nine heartbeats a second.</summary>
    [Theory]
    [InlineData(10, false)]
    [InlineData(150, true)]
    public void At_rest_a_peer_sends_and_receives_two_kilobytes_a_second_at_most(int peers, bool isSigned)
    {
        var room = new Room(1, peers, isSigned);
        foreach (var peer in room.Peers) peer.Write();
        room.RunUntilAllAgree(20);
        room.Run(20);
        var traffic = room.Measure(60);
        Assert.True(traffic.BytesSent + traffic.BytesReceived < 2048, $"{traffic}");
        Assert.All(room.Peers, peer => Assert.Equal((peers - 1, 0), (peer.Replica.Members.Count, peer.Left)));
    }

    /// <summary>A whole digest would take more than 50 bytes a source.</summary>
    [Fact]
    public void Equal_peers_that_know_many_sources_are_quiet()
    {
        var room = new Room(1, peers: 2, sources: 3000);
        room.Run(5);
        var traffic = room.Measure(60);
        Assert.True(traffic.BytesSent + traffic.BytesReceived < 1024, $"{traffic}");
        Assert.True(traffic.Pulls > 0.1, $"{traffic}");
    }

    /// <summary>A whole digest would take more than 150 KB.</summary>
    [Fact]
    public void Peers_that_know_many_sources_ask_only_for_the_differences()
    {
        var room = new Room(1, peers: 2, sources: 3000);
        room.Run(5);
        room.Peers[0].WriteAndStop();
        room.Peers[1].Write();
        var sent = room.Peers.Sum(static peer => peer.BytesSent);
        room.Peers[0].Restart();
        room.RunUntilAllAgree(5);
        Assert.InRange(room.Peers.Sum(static peer => peer.BytesSent) - sent, 1000, 8000);
    }

    /// <summary>A heartbeat is 50 ms old when it arrives. That alone is no reason to pull.</summary>
    [Theory, Slow]
    [InlineData(1, 0)]
    [InlineData(5, 20)]
    [InlineData(40, 20)]
    public void Peers_that_lack_nothing_ask_for_nothing(int writers, int moreDelay)
    {
        var room = new Room(1, 40) { MoreDelay = moreDelay };
        room.Run(5);
        Write(room, writers, seconds: 3);

        // The regular comparisons go on: each peer makes one in 7 × 5 s.
        var traffic = Write(room, writers, seconds: 10);
        output.WriteLine($"{traffic}");
        Assert.True(traffic.Pulls < 0.04, $"{traffic}");
        Assert.True(room.RunUntilAllAgree(1) <= 0.2);
    }

    /// <summary>In a large room, such a peer stays a member for minutes, and its digest is soon the only one that differs.</summary>
    [Fact]
    public void A_peer_that_has_vanished_is_not_asked_again_and_again()
    {
        var room = new Room(1, 60);
        room.Run(20);
        room.Peers[0].Stop();
        room.Peers[1].Write();
        var before = room.Peers[0].FramesAddressed;
        room.Run(50);

        // Each of the others may try it once.
        Assert.InRange(room.Peers[0].FramesAddressed - before, 1, 59);
    }

    [Fact]
    public void Lost_updates_are_soon_repaired_in_a_large_room()
    {
        var room = new Room(1, 100) { Loss = 0.02, MoreDelay = 100 };
        room.Run(5);
        Write(room, writers: 5, seconds: 5);
        room.RunUntilAllAgree(10);
    }

    /// <summary>Only the peers that ask it know of these updates at first.</summary>
    [Fact]
    public void Everybody_soon_has_what_a_peer_wrote_before_it_was_restarted()
    {
        var room = new Room(1, 100);
        foreach (var peer in room.Peers) peer.Write();
        room.RunUntilAllAgree(20);
        room.Run(5);
        room.Peers[0].WriteAndStop();
        room.Peers[1].Write();
        room.Run(10);
        room.Peers[0].Restart();
        room.RunUntilAllAgree(5);
    }

    /// <summary>Every quarter of a second, one of 200 peers stops without a leave message, and starts again two seconds later.</summary>
    [Fact, Slow]
    public void Two_hundred_peers_agree_although_frames_are_lost_and_peers_come_and_go()
    {
        var (room, random) = (new Room(1, 200) { Loss = 0.05, MoreDelay = 200 }, new Random(1));
        room.Run(3);
        var stopped = new Queue<Room.Peer>();
        for (var i = 0; i < 40; i++)
        {
            room.Peers[random.Next(200)].Write();
            stopped.Enqueue(room.Peers[random.Next(200)]);
            stopped.Last().Stop();
            if (stopped.Count > 8) stopped.Dequeue().Restart();
            room.Run(0.25);
        }

        foreach (var peer in stopped) peer.Restart();
        room.RunUntilAllAgree(15);
        Assert.Equal(40, room.Peers[0].Replica.UpdateCount);
    }

    /// <summary>Without losses, an update takes a hop in 50 ms.</summary>
    [Theory, Slow]
    [InlineData("line", 0, 10.1)]
    [InlineData("star", 0, 0.2)]
    [InlineData("mesh", 0, 0.5)]
    [InlineData("line", 0.02, 150)]
    [InlineData("star", 0.02, 15)]
    [InlineData("mesh", 0.02, 5)]
    public void Two_hundred_peers_agree_that_reach_only_their_neighbours(string topology, double loss, double mostSeconds)
    {
        var random = new Random(1);
        var room = new Room(1, 200, dial: number => number == 0 ? [] : topology switch
        {
            "line" => [number - 1],
            "star" => [0],
            _ => [random.Next(number), random.Next(number), random.Next(number)],
        });
        room.Run(5);
        room.Loss = loss;
        foreach (var peer in room.Peers) peer.Write();
        output.WriteLine($"{topology}, loss {loss:P0}: {room.RunUntilAllAgree(mostSeconds):0.0} s");
        Assert.Equal(200, room.Peers[0].Replica.UpdateCount);
    }

    /// <summary>Two round trips take 200 ms.</summary>
    [Fact]
    [Trait("Run", "ByHand")]
    public void An_update_reaches_a_thousand_peers_within_two_round_trips()
    {
        var room = new Room(1, 1000);
        room.Run(20);
        for (var i = 0; i < 20; i++)
        {
            room.Peers[i].Write();
            Assert.True(room.RunUntilAllAgree(0.2) <= 0.2);
        }
    }

    /// <summary>Prints the table in docs/reference/benchmarks.md.</summary>
    [Theory]
    [Trait("Run", "ByHand")]
    [InlineData(3, 10)]
    [InlineData(30, 10)]
    [InlineData(150, 10)]
    [InlineData(1000, 10)]
    [InlineData(3, 1000)]
    [InlineData(3, 30_000)]
    public void Growth(int peers, int sources)
    {
        var room = new Room(1, peers, sources: sources);
        room.Run(20);
        var clock = Stopwatch.StartNew();
        var rest = room.Measure(20);
        var share = clock.Elapsed.TotalSeconds / 20 / peers;
        var busy = Write(room, writers: 1, seconds: 10);
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{peers} peers, {sources} sources: at rest {rest}, {share:P3} of a core; one writes ten updates a second: {busy}"));
    }

    /// <summary>Some peers write ten updates a second each.</summary>
    private static Room.Traffic Write(Room room, int writers, int seconds)
    {
        List<Room.Traffic> traffic = [];
        for (var i = 0; i < 10 * seconds; i++)
        {
            foreach (var writer in room.Peers.Take(writers))
            {
                writer.Write();
                traffic.Add(room.Measure(0.1 / writers));
            }
        }

        return new Room.Traffic(
            traffic.Average(static part => part.BytesSent),
            traffic.Average(static part => part.BytesReceived),
            traffic.Average(static part => part.Pulls));
    }
}

using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

/// <summary>
/// If a link reaches only neighbours, peers relay news: live batches at once and unchanged, pulled ones through an early heartbeat.
/// </summary>
public class RelayTests
{
    private static readonly StoreId Store = StoreId.Create("Ledger", "");
    private static readonly TimeSpan Now = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan AfterJitter = TimeSpan.FromMilliseconds(100);

    private static readonly StoreOptions Quiet = new()
    {
        Gossip = new GossipOptions
        {
            HeartbeatInterval = TimeSpan.FromHours(1),
            ReconcileInterval = TimeSpan.FromHours(24),
            PeerTimeout = TimeSpan.FromHours(2),
        },
    };

    private static Replica<Ledger> New(byte number, bool reachesEveryPeer = false)
    {
        var id = new byte[PeerId.Size];
        id[0] = number;
        var replica = new Replica<Ledger>(
            new LedgerTable(), Store, new Source(new PeerId(id), 0), Quiet, new Random(number)) { ReachesEveryPeer = reachesEveryPeer };
        replica.Tick(TimeSpan.Zero);
        replica.Tick(Now);
        replica.Output.Frames.Clear();
        return replica;
    }

    private static void Turn(Replica<Ledger> replica, TimeSpan now)
    {
        replica.Tick(now);
        replica.EndTurn(now);
        replica.StoreOutput();
    }

    private static List<byte[]> Take(Replica<Ledger> replica, uint type)
    {
        var sent = replica.Output.EarlyFrames.Concat(replica.Output.Frames);
        var frames = sent.Select(item => item.Frame).Where(frame => SentFrame.TypeOf(frame) == type).ToList();
        replica.Output.EarlyFrames.Clear();
        replica.Output.Frames.Clear();
        return frames;
    }

    private static byte[] Dispatch(Replica<Ledger> replica)
    {
        replica.Dispatch(LedgerTable.AddedKind, new Added(1), 0);
        Turn(replica, Now);
        return Take(replica, MessageType.Live).Single();
    }

    private static BatchSection Section(byte[] live)
    {
        var reader = SentFrame.MessageOf(live);
        return LiveMessage.Read(ref reader).Single();
    }

    [Fact]
    public void New_batches_are_relayed_once_and_unchanged()
    {
        var (author, relay) = (New(1), New(2));
        var live = Dispatch(author);
        relay.Receive(live, Now);
        Turn(relay, Now);
        var relayed = Assert.Single(Take(relay, MessageType.Live));
        var (given, passedOn) = (Section(live), Section(relayed));
        Assert.Equal(author.Self, passedOn.Source);
        Assert.Equal(given.ChainBefore, passedOn.ChainBefore);
        Assert.True(given.Batches.Single().HeaderBytes.SequenceEqual(passedOn.Batches.Single().HeaderBytes));
        Assert.True(given.Batches.Single().BodyBytes.SequenceEqual(passedOn.Batches.Single().BodyBytes));

        // The same batch again, from the author or from another relay, is not news any more.
        relay.Receive(live, Now);
        relay.Receive(relayed, Now);
        Turn(relay, Now);
        Assert.Empty(Take(relay, MessageType.Live));
    }

    [Fact]
    public void Relayed_batches_do_not_wait_for_the_disk_but_own_ones_do()
    {
        var (author, relay) = (New(1), New(2));
        relay.Receive(Dispatch(author), Now);
        relay.Dispatch(LedgerTable.AddedKind, new Added(2), 0);
        relay.EndTurn(Now);
        Assert.Equal(author.Self, Section(Assert.Single(relay.Output.EarlyFrames).Frame).Source);
        Assert.Equal(relay.Self, Section(Assert.Single(relay.Output.Frames).Frame).Source);
    }

    [Fact]
    public void Nothing_is_relayed_if_a_broadcast_reaches_every_peer()
    {
        var relay = New(2, reachesEveryPeer: true);
        relay.Receive(Dispatch(New(1)), Now);
        Turn(relay, Now);
        Assert.Equal(1, relay.UpdateCount);
        Assert.Empty(relay.Output.EarlyFrames.Concat(relay.Output.Frames));
    }

    [Fact]
    public void A_batch_after_a_gap_is_not_relayed()
    {
        var (author, relay) = (New(1), New(2));
        Dispatch(author);
        relay.Receive(Dispatch(author), Now);
        Turn(relay, Now);
        Assert.Empty(Take(relay, MessageType.Live));
    }

    [Fact]
    public void Only_the_new_part_of_a_section_is_relayed()
    {
        var (author, relay) = (New(1), New(2));
        relay.Receive(Dispatch(author), Now);
        Turn(relay, Now);
        Take(relay, MessageType.Live);
        Dispatch(author);

        // All batches at once, as an author sends them if nobody has received any.
        author.Receive(
            (new PullMessage(1, 100_000, null, null, []) { Token = author.TokenFor(relay.Self) }).ToFrame(Store, relay.Self), Now);
        var reply = Take(author, MessageType.Reply).Single();
        relay.Receive(AsLive(reply, author.Self), Now);
        Turn(relay, Now);
        Assert.Equal(2UL, Section(Assert.Single(Take(relay, MessageType.Live))).Batches.Single().Header.FirstSequence);
        Assert.Equal(2, relay.UpdateCount);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void Pulled_batches_cause_an_early_heartbeat_if_only_neighbours_are_reached(bool reachesEveryPeer, int heartbeats)
    {
        var (author, relay) = (New(1), New(2, reachesEveryPeer));
        Dispatch(author);
        author.Receive(
            (new PullMessage(1, 100_000, null, null, []) { Token = author.TokenFor(relay.Self) }).ToFrame(Store, relay.Self), Now);
        relay.Receive(Take(author, MessageType.Reply).Single(), Now);
        Turn(relay, AfterJitter);
        Assert.Equal(1, relay.UpdateCount);
        Assert.Equal(heartbeats, Take(relay, MessageType.Heartbeat).Count);
    }

    [Fact]
    public void A_ring_of_relays_stops_sending()
    {
        const int count = 7;
        var ring = Enumerable.Range(1, count).Select(i => New((byte)i)).ToArray();
        var frames = new Queue<(int To, byte[] Frame)>();
        var sent = 0;
        ring[0].Dispatch(LedgerTable.AddedKind, new Added(1), 0);
        Collect(0);
        while (frames.TryDequeue(out var next))
        {
            Assert.InRange(++sent, 1, 2 * count);
            ring[next.To].Receive(next.Frame, Now);
            Collect(next.To);
        }

        Assert.All(ring, replica => Assert.Equal(1, replica.UpdateCount));
        Assert.Equal(2 * count, sent);

        void Collect(int from)
        {
            Turn(ring[from], Now);
            foreach (var frame in Take(ring[from], MessageType.Live))
            {
                frames.Enqueue(((from + 1) % count, frame));
                frames.Enqueue(((from + count - 1) % count, frame));
            }
        }
    }

    [Fact]
    public void A_peer_that_sends_no_heartbeats_is_never_asked()
    {
        var (giver, taker) = (New(1), New(2));
        Dispatch(taker);
        var pull = new PullMessage(1, 100_000, null, null, [new DigestEntry(taker.Self, 1, 42)]) { Token = giver.TokenFor(taker.Self) };
        giver.Receive(pull.ToFrame(Store, taker.Self), Now);
        Assert.Single(Take(giver, MessageType.Reply));
        Turn(giver, AfterJitter);
        Assert.Empty(Take(giver, MessageType.Pull));
    }

    /// <summary>Over a broker, all peers have the same news. Neighbours may each have different news.</summary>
    [Fact]
    public void Each_neighbour_that_has_news_is_asked()
    {
        var (a, b, c) = (New(1), New(2), New(3));
        Acquaintance.Of(a, b);
        Acquaintance.Of(c, b);
        Dispatch(a);
        Dispatch(c);
        b.Receive(new HeartbeatMessage(41, default, null, null).ToFrame(Store, a.Self), Now);
        b.Receive(new HeartbeatMessage(43, default, null, null).ToFrame(Store, c.Self), Now);
        var now = AfterJitter;
        for (var i = 0; i < 2; i++, now += AfterJitter)
        {
            Turn(b, now);
            var (peer, pull) = b.Output.Frames.Single(item => SentFrame.TypeOf(item.Frame) == MessageType.Pull);
            b.Output.Frames.Clear();
            var asked = peer == a.Self ? a : c;
            asked.Receive(pull, now);
            b.Receive(Take(asked, MessageType.Reply).Single(), now);
        }

        Turn(b, now);
        Assert.Equal(2, b.UpdateCount);
    }

    /// <summary>The numbers of the asking peer, which seed its random delays and choices.</summary>
    public static TheoryData<byte> Askers => [10, 11, 12, 13, 14, 15];

    [Theory]
    [MemberData(nameof(Askers))]
    public void A_neighbour_is_asked_if_only_the_news_of_its_earlier_heartbeat_has_arrived(byte number)
    {
        var (neighbour, asker) = (New(1), New(number));
        Acquaintance.Of(neighbour, asker);
        var live = Dispatch(neighbour);

        Hear(asker, neighbour, neighbour.DigestHash);
        asker.Receive(live, Now);
        Hear(asker, neighbour, digest: 42);

        Assert.Equal([neighbour.Self], FindAsked(asker, AfterJitter));
    }

    [Theory]
    [MemberData(nameof(Askers))]
    public void A_neighbour_is_asked_if_another_one_no_longer_has_news(byte number)
    {
        var (first, second, asker) = (New(1), New(2), New(number));
        Acquaintance.Of(first, asker);
        Acquaintance.Of(second, asker);

        Hear(asker, first, digest: 41);
        Hear(asker, second, digest: 43);
        Hear(asker, first, asker.DigestHash);

        Assert.Equal([second.Self], FindAsked(asker, AfterJitter));
    }

    [Theory]
    [MemberData(nameof(Askers))]
    public void A_neighbour_is_asked_again_if_a_new_connection_ends_the_pull(byte number)
    {
        var (ahead, empty, asker) = (New(1), New(2), New(number));
        Acquaintance.Of(ahead, asker);
        Acquaintance.Of(empty, asker);
        Dispatch(asker);
        Hear(asker, empty, digest: 0);
        Hear(asker, ahead, digest: 42);
        Assert.Equal([ahead.Self], FindAsked(asker, AfterJitter));

        asker.Connected(AfterJitter);

        Assert.Equal([ahead.Self], FindAsked(asker, 2 * AfterJitter));
    }

    [Fact]
    public void A_peer_that_holds_nothing_more_is_reported_as_reconciled()
    {
        var (a, b) = (New(1), New(2));
        Acquaintance.Of(a, b);
        b.Receive(new HeartbeatMessage(0, default, null, null).ToFrame(Store, a.Self), Now);
        Assert.Equal([a.Self], b.Output.ReconciledPeers);
        b.Output.ReconciledPeers.Clear();

        Dispatch(a);
        b.Receive(new HeartbeatMessage(42, default, null, null).ToFrame(Store, a.Self), Now);
        Assert.Empty(b.Output.ReconciledPeers);
        Turn(b, AfterJitter);
        a.Receive(Take(b, MessageType.Pull).Single(), AfterJitter);
        Assert.Empty(b.Output.ReconciledPeers);
        b.Receive(Take(a, MessageType.Reply).Single(), AfterJitter);
        Assert.Equal([a.Self], b.Output.ReconciledPeers);
    }

    private static void Hear(Replica<Ledger> replica, Replica<Ledger> sender, ulong digest) =>
        replica.Receive(new HeartbeatMessage(digest, default, null, null).ToFrame(Store, sender.Self), Now);

    /// <summary>Takes a turn, and returns the peers that get a pull in it.</summary>
    private static List<Source?> FindAsked(Replica<Ledger> replica, TimeSpan now)
    {
        replica.Output.Frames.Clear();
        Turn(replica, now);
        return [.. replica.Output.Frames.Where(item => SentFrame.TypeOf(item.Frame) == MessageType.Pull).Select(item => item.Peer)];
    }

    private static byte[] AsLive(byte[] reply, Source sender)
    {
        var reader = SentFrame.MessageOf(reply);
        var (author, relay) = (ReplyMessage.Read(ref reader).Sections.Single(), new Feed(Store, sender, 0));
        foreach (var batch in author.Batches) relay.Append(batch);
        return LiveMessage.ToFrame(Store, sender, new FeedSection(relay, 0, relay.BatchCount));
    }

    /// <summary>Each pull that is not answered costs a timeout, so many invented neighbours could delay the real ones for hours.</summary>
    [Fact]
    public void Neighbours_that_have_left_are_not_asked_any_more()
    {
        var options = new StoreOptions();
        var replica = new Replica<Ledger>(new LedgerTable(), Store, Lab.SourceOf(100), options, new Random(1)) { ReachesEveryPeer = false };
        for (byte number = 1; number <= 30; number++)
        {
            var other = New(number);
            other.Dispatch(LedgerTable.AddedKind, new Added(number), 0);
            other.EndTurn(Now);
            other.StoreOutput();
            other.Output.Frames.Clear();
            other.Tick(TimeSpan.FromHours(1));
            foreach (var (to, frame) in other.Output.Frames)
            {
                if (to is null) replica.Receive(frame, Now);
            }
        }

        Assert.Equal(30, replica.Members.Count);
        var asked = 0;
        var allHaveLeft = Now + options.Gossip.PeerTimeout + (2 * options.Gossip.HeartbeatInterval);
        for (var now = Now; now < TimeSpan.FromMinutes(2); now += TimeSpan.FromMilliseconds(50))
        {
            replica.Tick(now);
            replica.EndTurn(now);
            var pulls = replica.Output.Frames.Count(static sent => sent.Peer is not null);
            if (now < allHaveLeft) asked += pulls;
            else Assert.Equal(0, pulls);
            replica.Output.Frames.Clear();
        }

        Assert.True(asked > 1, $"{asked} were asked");
    }

    /// <summary>Somebody could send one reply to everybody. Each peer of a large room would then send its batches to all others.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void In_a_large_room_a_peer_passes_on_only_replies_for_which_it_has_asked(bool hasAsked)
    {
        var peer = new Replica<Ledger>(new LedgerTable(), Lab.Store, Lab.SourceOf(1), new StoreOptions(), new Random(1));
        var author = New(2);
        var section = Section(Dispatch(author));
        Acquaintance.Of(peer, author.Self);
        for (byte number = 22; number >= 2; number--)
        {
            var digest = number == 2 ? 42UL : 0;
            var heartbeat = new HeartbeatMessage(digest, default, null, null, Session: 1, Intervals: 4);
            peer.Receive(heartbeat.ToFrame(Lab.Store, Lab.SourceOf(number)), TimeSpan.Zero);
        }

        peer.Tick(TimeSpan.FromSeconds(10));
        var reader = SentFrame.MessageOf(Take(peer, MessageType.Pull).Single());
        var request = PullMessage.Read(ref reader).Request;
        var reply = ReplyMessage.ToFrame(Lab.Store, author.Self, hasAsked ? request : request + 1, more: false, [], [section]);
        peer.Receive(reply, TimeSpan.FromSeconds(10));
        Assert.NotEqual(0UL, peer.DigestHash);
        Assert.Equal(hasAsked ? 1 : 0, Take(peer, MessageType.Live).Count);
    }
}

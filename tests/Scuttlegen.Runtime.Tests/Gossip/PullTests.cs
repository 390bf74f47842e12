using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

/// <summary>Tests each reason to pull on its own. In a network, one reason would make up for another that does not work.</summary>
public class PullTests
{
    private static readonly StoreId Store = StoreId.Create("Ledger", "");
    private static readonly TimeSpan AfterJitter = TimeSpan.FromMilliseconds(100);

    // No heartbeat and no regular reconciliation during a test.
    private static readonly StoreOptions Quiet = new()
    {
        Gossip = new GossipOptions
        {
            HeartbeatInterval = TimeSpan.FromHours(1),
            ReconcileInterval = TimeSpan.FromHours(24),
            PeerTimeout = TimeSpan.FromHours(2),
        },
    };

    private readonly Replica<Ledger> _a = New(1);
    private readonly Replica<Ledger> _b = New(2);

    public PullTests() => Acquaintance.Of(_a, _b);

    private static Replica<Ledger> New(byte number)
    {
        var id = new byte[PeerId.Size];
        id[0] = number;
        var replica = new Replica<Ledger>(new LedgerTable(), Store, new Source(new PeerId(id), 0), Quiet, new Random(number))
        {
            MaxSourcesWithoutComparison = int.MaxValue,
        };

        // The first tick sends the first heartbeat, and plans the first pull, which comes to nothing because no peer is present.
        replica.Tick(TimeSpan.Zero);
        replica.Tick(AfterJitter / 2);
        replica.Output.Frames.Clear();
        return replica;
    }

    /// <summary>A peer that catches up can say how far it has got.</summary>
    [Fact]
    public void Each_answer_says_how_many_updates_are_left()
    {
        for (var i = 0; i < 40; i++)
        {
            _a.Dispatch(LedgerTable.NotedKind, new Noted(new string('x', 30_000)), 0);
            Turn(_a, AfterJitter / 2);
        }

        _a.Output.Frames.Clear();
        var left = new List<long>();
        _b.Receive(Heartbeat(_a, 1), AfterJitter / 2);
        for (var now = AfterJitter * 2; _b.UpdateCount < 40; now += AfterJitter)
        {
            Turn(_b, now);
            foreach (var pull in Take(_b, MessageType.Pull)) _a.Receive(pull, now);
            foreach (var reply in Take(_a, MessageType.Reply)) _b.Receive(reply, now);

            // Updates that have arrived count as missing until the state shows them.
            Assert.Equal(40, _b.UpdateCount + _b.GetStatistics().UpdatesMissing);
            Turn(_b, now + TimeSpan.FromSeconds(1));
            left.Add(_b.GetStatistics().UpdatesMissing);
            Assert.Equal(40, _b.UpdateCount + left[^1]);
        }

        Assert.True(left.Count > 2, string.Join(' ', left));
    }

    private static void Turn(Replica<Ledger> replica, TimeSpan now)
    {
        replica.Tick(now);
        replica.EndTurn(now);
        replica.StoreOutput();
    }

    private static byte[] Dispatch(Replica<Ledger> replica)
    {
        replica.Dispatch(LedgerTable.AddedKind, new Added(1), 0);
        Turn(replica, AfterJitter / 2);
        return Take(replica, MessageType.Live).Single();
    }

    private static List<byte[]> Take(Replica<Ledger> replica, uint type)
    {
        var frames = replica.Output.Frames.Select(item => item.Frame).Where(frame => SentFrame.TypeOf(frame) == type).ToList();
        replica.Output.Frames.Clear();
        return frames;
    }

    private static byte[] Heartbeat(Replica<Ledger> from, ulong digestHash = 0) =>
        new HeartbeatMessage(digestHash, default, null, null).ToFrame(Store, from.Self);

    private List<byte[]> PullsOfBAfterJitter()
    {
        Turn(_b, AfterJitter / 2);
        Turn(_b, AfterJitter);
        return Take(_b, MessageType.Pull);
    }

    /// <summary>Two clones send under one source, each with its own session.</summary>
    [Theory]
    [InlineData(1UL, 0)]
    [InlineData(2UL, 1)]
    public void A_heartbeat_without_news_cancels_only_a_pull_from_its_own_session(ulong session, int pulls)
    {
        var withNews = new HeartbeatMessage(DigestHash: 42, default, null, null, Session: 1);
        var withoutNews = withNews with { DigestHash = 0, Session = session };

        _b.Receive(withNews.ToFrame(Store, _a.Self), AfterJitter / 2);
        _b.Receive(withoutNews.ToFrame(Store, _a.Self), AfterJitter / 2);

        Assert.Equal(pulls, PullsOfBAfterJitter().Count);
    }

    /// <summary>Redux-scuttlebutt never asks for a lost message again, because its clock keeps only the highest timestamp.</summary>
    [Fact]
    public void One_lost_message_is_asked_for_when_the_next_arrives()
    {
        _b.Receive(Heartbeat(_a), AfterJitter / 2);
        Assert.Empty(PullsOfBAfterJitter());
        Dispatch(_a);
        _b.Receive(Dispatch(_a), AfterJitter / 2);
        var pull = Assert.Single(PullsOfBAfterJitter());

        _a.Receive(pull, AfterJitter);
        _b.Receive(Take(_a, MessageType.Reply).Single(), AfterJitter);
        Turn(_b, AfterJitter);
        Assert.Equal(2, _b.UpdateCount);
    }

    /// <summary>Redux-scuttlebutt loses a message if a later one of the same source overtakes it.</summary>
    [Fact]
    public void Messages_that_overtake_one_another_all_arrive()
    {
        byte[][] live = [Dispatch(_a), Dispatch(_a), Dispatch(_a)];
        _b.Receive(Heartbeat(_a), AfterJitter / 2);
        foreach (var frame in live.Reverse()) _b.Receive(frame, AfterJitter / 2);
        var pull = Assert.Single(PullsOfBAfterJitter());
        _a.Receive(pull, AfterJitter);
        _b.Receive(Take(_a, MessageType.Reply).Single(), AfterJitter);
        Turn(_b, AfterJitter);
        Assert.Equal(3, _b.UpdateCount);
        Assert.Equal(3, _b.State.Value - 1);
    }

    [Fact]
    public void A_heartbeat_with_another_digest_causes_a_pull_from_its_sender()
    {
        _b.Receive(Heartbeat(_a, digestHash: 42), AfterJitter / 2);
        Turn(_b, AfterJitter);
        Assert.Equal(_a.Self, _b.Output.Frames.Single(item => SentFrame.TypeOf(item.Frame) == MessageType.Pull).Peer);
    }

    [Fact]
    public void A_heartbeat_with_the_same_digest_causes_no_pull()
    {
        _b.Receive(Heartbeat(_a), AfterJitter / 2);
        Assert.Empty(PullsOfBAfterJitter());
    }

    [Fact]
    public void Frames_that_the_transport_lost_are_asked_for()
    {
        _b.Receive(Heartbeat(_a), AfterJitter / 2);
        Assert.Empty(PullsOfBAfterJitter());
        _b.FramesLost(AfterJitter / 2);
        Assert.Single(PullsOfBAfterJitter());
    }

    [Fact]
    public void A_peer_that_is_asked_by_one_that_is_ahead_asks_in_turn()
    {
        Dispatch(_a);
        _b.Receive(Heartbeat(_a), AfterJitter / 2);
        Assert.Empty(PullsOfBAfterJitter());
        _a.Receive(Heartbeat(_b, digestHash: 42), AfterJitter / 2);
        Turn(_a, AfterJitter);
        _b.Receive(Take(_a, MessageType.Pull).Single(), AfterJitter / 2);
        Assert.Single(PullsOfBAfterJitter());
    }

    [Fact]
    public void A_digest_too_long_for_a_frame_is_sent_in_pages()
    {
        const int sources = 500;
        for (var i = 0; i < sources; i++)
        {
            var author = New((byte)i);
            var source = author.Self with { Incarnation = (ulong)i };
            author = new Replica<Ledger>(new LedgerTable(), Store, source, Quiet, new Random(i));
            author.Dispatch(LedgerTable.AddedKind, new Added(1), 0);
            Turn(author, TimeSpan.Zero);
            var live = Take(author, MessageType.Live).Single();

            // B holds every third of them: its digest alone fills more than one frame.
            _a.Receive(live, AfterJitter / 2);
            if (i % 3 == 0) _b.Receive(live, AfterJitter / 2);
        }

        Turn(_a, AfterJitter / 2);
        _b.MaxFrameBytes = 4096;
        _b.Receive(Heartbeat(_a, digestHash: 42), AfterJitter / 2);
        Turn(_b, AfterJitter);
        var pulls = 0;
        while (Take(_b, MessageType.Pull) is [var pull])
        {
            Assert.InRange(pull.Length, 1, 4096);
            Assert.InRange(++pulls, 1, 200);
            _a.Receive(pull, AfterJitter);
            _b.Receive(Take(_a, MessageType.Reply).Single(), AfterJitter);
        }

        Turn(_b, AfterJitter);
        Assert.Equal(sources, _b.UpdateCount);
    }

    [Fact]
    public void A_reply_carries_at_least_one_batch_whatever_its_budget()
    {
        Dispatch(_a);
        Dispatch(_a);
        _a.Receive((new PullMessage(1, 1, null, null, []) { Token = _a.TokenFor(_b.Self) }).ToFrame(Store, _b.Self), AfterJitter);
        _b.Receive(Take(_a, MessageType.Reply).Single(), AfterJitter);
        Turn(_b, AfterJitter);
        Assert.Equal(1, _b.UpdateCount);
    }

    [Fact]
    public void A_reply_begins_with_the_oldest_batch()
    {
        for (var i = 0; i < 5; i++) Dispatch(_a);
        _b.Receive(Heartbeat(_a), AfterJitter / 2);
        var c = New(3);
        c.Dispatch(LedgerTable.AddedKind, new Added(1), 0);
        Turn(c, AfterJitter / 2);
        _a.Receive(Take(c, MessageType.Live).Single(), AfterJitter);
        Turn(_a, AfterJitter);
        _a.Output.Frames.Clear();

        _a.Receive((new PullMessage(1, 200, null, null, []) { Token = _a.TokenFor(_b.Self) }).ToFrame(Store, _b.Self), AfterJitter);
        _b.Receive(Take(_a, MessageType.Reply).Single(), AfterJitter);
        Turn(_b, AfterJitter);
        Assert.Equal([1UL, 1, 2], _b.GetHistory().Select(update => update.Stamp.Time));
    }

    /// <summary>The asker excludes the source of batches that it cannot accept yet. Otherwise they would fill every answer.</summary>
    [Fact]
    public void Batches_that_cannot_be_taken_yet_do_not_keep_others_out()
    {
        var (waits, small) = (new Source(PeerId.NewRandom(), 1), new Source(PeerId.NewRandom(), 1));
        var feeds = new FeedSet(Store, _a.Self.Peer, new SourceTable(), new TimeLimit(ulong.MaxValue));
        for (ulong i = 1; i <= 5; i++)
        {
            // The critical extension 9 of a newer version.
            var header = new CborWriter(new byte[100]);
            header.WriteArrayHeader(7);
            foreach (var field in (ulong[])[i, 1, i, 0, 0]) header.WriteUInt64(field);
            header.WriteArrayHeader(1);
            header.WriteString("Noted");
            header.WriteMapHeader(1);
            header.WriteUInt64(9);
            header.WriteBytes([]);
            var body = new CborWriter(new byte[31_000]);
            body.WriteUInt32(0);
            body.WriteBytes(new byte[30_000]);
            feeds.Append(feeds.GetOrAdd(waits), Batch.Read(header.Written, body.Written));
        }

        var builder = new BatchBuilder();
        builder.TryAdd("Added", 9, 0, [0x81, 0x05]);
        feeds.Append(feeds.GetOrAdd(small), builder.Seal(1));

        _b.Receive(Heartbeat(_a, digestHash: 42), AfterJitter / 2);
        Turn(_b, AfterJitter);
        for (var rounds = 0; Take(_b, MessageType.Pull) is [var frame]; rounds++)
        {
            Assert.InRange(rounds, 0, 3);
            var reader = SentFrame.MessageOf(frame);
            var pull = PullMessage.Read(ref reader);
            var answer = Scuttlegen.Gossip.Pulls.Respond(feeds, pull, 64 * 1024);
            _b.Receive(ReplyMessage.ToFrame(Store, _a.Self, pull.Request, answer.More, answer.Sections), AfterJitter);
        }

        Turn(_b, AfterJitter);
        Assert.Equal(small, Assert.Single(_b.GetHistory()).Source);
        Assert.Contains("a later version of Scuttlegen", _b.AddTo(new StoreHealth()).UpgradeNeeded?.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_peer_that_leaves_while_it_is_asked_costs_no_timeout()
    {
        var c = New(3);
        Acquaintance.Of(c, _b);
        _b.Receive(Heartbeat(_a, digestHash: 42), AfterJitter / 2);
        _b.Receive(Heartbeat(c), AfterJitter / 2);
        Turn(_b, AfterJitter);
        Assert.Equal(_a.Self, Assert.Single(_b.Output.Frames, item => SentFrame.TypeOf(item.Frame) == MessageType.Pull).Peer);
        _b.Output.Frames.Clear();
        _a.Leave();
        _b.Receive(Take(_a, MessageType.Leave).Single(), AfterJitter);
        Turn(_b, AfterJitter + AfterJitter);
        Assert.Equal(c.Self, Assert.Single(_b.Output.Frames, item => SentFrame.TypeOf(item.Frame) == MessageType.Pull).Peer);
    }

    [Fact]
    public void If_the_table_is_full_a_new_peer_takes_a_members_place()
    {
        var replica = new Replica<Ledger>(
            new LedgerTable(), Store, _a.Self, Quiet with { Gossip = Quiet.Gossip with { MaxPeers = 3 } }, new Random(1));
        for (byte i = 10; i < 60; i++)
        {
            replica.Receive(Heartbeat(New(i)), TimeSpan.Zero);
            Assert.Contains(replica.Members.All, member => member.Source == New(i).Self);
        }

        Assert.Equal(3, replica.Members.All.Count);
        Assert.Equal(
            (50, 47),
            (
                replica.Output.Events.Count(happened => happened is PeerJoined),
                replica.Output.Events.Count(happened => happened is PeerLeft)));
    }

    [Fact]
    public void A_full_inbox_drops_frames_until_it_is_emptied()
    {
        var inbox = new Inbox(maxBytes: 1000);
        Assert.True(inbox.TryAdd(new byte[950]));
        Assert.False(inbox.TryAdd(new byte[1]));
        Assert.Equal(1, inbox.Dropped);
        Assert.Equal(950, Assert.Single(inbox.TakeAll().Frames!).Length);
        Assert.True(inbox.TryAdd(new byte[800]));
        Assert.Single(inbox.TakeAll().Frames!);
        Assert.Empty(inbox.TakeAll().Frames!);
    }

    [Fact]
    public void An_inbox_that_is_not_full_takes_a_frame_of_any_size()
    {
        var inbox = new Inbox(maxBytes: 1000);
        Assert.True(inbox.TryAdd(new byte[100]));
        Assert.True(inbox.TryAdd(new byte[5000]));
        Assert.False(inbox.TryAdd(new byte[5000]));
        Assert.Equal([100, 5000], inbox.TakeAll().Frames!.Select(static frame => frame.Length));
    }
}

using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

/// <summary>How often a peer sends heartbeats depends on how many others hear them.</summary>
public class HeartbeatTests
{
    private readonly Replica<Ledger> _replica = new(new LedgerTable(), Lab.Store, Lab.SourceOf(1), new StoreOptions(), new Random(1));
    private double _now;

    [Theory]
    [InlineData(1, 60, 60)]
    [InlineData(9, 60, 60)]
    [InlineData(49, 4, 13)]
    [InlineData(999, 0, 1)]
    public void The_more_peers_hear_a_heartbeat_the_fewer_are_sent(int others, int fewest, int most)
    {
        Hear(others, intervals: 1);
        Assert.InRange(CountHeartbeats(60, others, intervals: 1), fewest, most);
        Assert.Equal(others, _replica.Members.Count);
    }

    [Fact]
    public void The_state_version_follows_the_unused_fields_of_hosts()
    {
        var heartbeat = new HeartbeatMessage(1, default, null, null, Session: 1, Intervals: 1, StateVersion: 300);
        var frame = heartbeat.ToFrame(Lab.Store, Lab.SourceOf(2));
        Assert.EndsWith("0100F6F619012C", Convert.ToHexString(frame), StringComparison.Ordinal);

        _replica.Receive(frame, TimeSpan.Zero);
        Assert.True(Assert.Single(_replica.Members.All) is { StateVersion: 300, Asks: null });
    }

    [Fact]
    public void A_peer_with_many_neighbours_sends_every_heartbeat()
    {
        _replica.ReachesEveryPeer = false;
        Hear(99, intervals: 1);
        Assert.Equal(60, CountHeartbeats(60, 99, intervals: 1));
    }

    /// <summary>Its sender would ignore comparisons, so this peer would never get its updates.</summary>
    [Fact]
    public void A_heartbeat_without_intervals_is_refused_and_its_sender_is_named()
    {
        var sender = Lab.SourceOf(7);
        var whole = new HeartbeatMessage(1, default, null, null, Session: 1).ToFrame(Lab.Store, sender);
        var reader = new CborReader(whole);
        reader.ReadArrayHeader();
        reader.SkipValues(4);
        var head = reader.Position;

        // One field less in the array, and without the last byte, which holds the intervals.
        _replica.Receive([.. whole[..head], (byte)(whole[head] - 1), .. whole[(head + 1)..^1]], TimeSpan.Zero);
        _replica.EndTurn(TimeSpan.Zero);
        var refused = Assert.Single(_replica.Output.Events.OfType<FrameRefused>());
        Assert.Equal((sender, Refusal.UnknownVersion), (refused.Peer, refused.Refusal));
        Assert.Equal(0, _replica.Members.Count);
    }

    /// <summary>The other peers of a large room may have left, so that this one knows only a few.</summary>
    [Fact]
    public void A_member_is_present_for_as_long_as_it_has_said()
    {
        Hear(1, intervals: 10);
        CountHeartbeats(50, 0, intervals: 1);
        Assert.Equal(1, _replica.Members.Count);
        CountHeartbeats(2, 0, intervals: 1);
        Assert.Equal(0, _replica.Members.Count);
    }

    [Fact]
    public void Nobody_can_claim_to_be_present_for_ever()
    {
        Hear(1, uint.MaxValue);
        CountHeartbeats(2 + (5 * 4096 / 5), 0, intervals: 1);
        Assert.Equal(0, _replica.Members.Count);
    }

    /// <summary>Lets some seconds pass, during which the others are heard once in four of them.</summary>
    private int CountHeartbeats(int seconds, int others, uint intervals)
    {
        var count = 0;
        for (var end = _now + seconds; _now < end; _now++)
        {
            if (_now % 4 == 0) Hear(others, intervals);
            _replica.Tick(TimeSpan.FromSeconds(_now));
            count += _replica.Output.Frames.Count(static item => SentFrame.TypeOf(item.Frame) == MessageType.Heartbeat);
            _replica.Output.Frames.Clear();
        }

        return count;
    }

    private void Hear(int others, uint intervals)
    {
        for (var i = 0; i < others; i++)
        {
            var heartbeat = new HeartbeatMessage(_replica.DigestHash, default, null, null, Session: 1, Intervals: intervals);
            _replica.Receive(
                heartbeat.ToFrame(Lab.Store, Lab.SourceOf(2) with { Incarnation = (ulong)i }), TimeSpan.FromSeconds(_now));
        }
    }
}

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

    /// <summary>Such a peer takes others for gone after five intervals without a heartbeat.</summary>
    [Fact]
    public void A_peer_is_never_silent_for_long_if_an_older_one_is_in_the_room()
    {
        Hear(999, intervals: 1);
        Hear(1, intervals: null, first: 999);
        for (var i = 0; i < 20; i++) Assert.InRange(CountHeartbeats(4, 1000, intervals: null), 1, 4);
    }

    /// <summary>The other peers of a large room may have left, so that this one knows only a few.</summary>
    [Fact]
    public void A_member_is_present_for_as_long_as_it_has_said()
    {
        Hear(1, intervals: 10);
        CountHeartbeats(50, 0, null);
        Assert.Equal(1, _replica.Members.Count);
        CountHeartbeats(2, 0, null);
        Assert.Equal(0, _replica.Members.Count);
    }

    [Fact]
    public void Nobody_can_claim_to_be_present_for_ever()
    {
        Hear(1, uint.MaxValue);
        CountHeartbeats(2 + (5 * 4096 / 5), 0, null);
        Assert.Equal(0, _replica.Members.Count);
    }

    /// <summary>Lets some seconds pass, during which the others are heard once in four of them.</summary>
    private int CountHeartbeats(int seconds, int others, uint? intervals)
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

    private void Hear(int others, uint? intervals, int first = 0)
    {
        for (var i = first; i < first + others; i++)
        {
            var heartbeat = new HeartbeatMessage(_replica.DigestHash, default, null, null, Session: 1, Intervals: intervals);
            _replica.Receive(
                heartbeat.ToFrame(Lab.Store, Lab.SourceOf(2) with { Incarnation = (ulong)i }), TimeSpan.FromSeconds(_now));
        }
    }
}

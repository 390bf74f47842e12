using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

/// <summary>A device whose only neighbour is a host sends few frames, as long as both hold the same updates.</summary>
public sealed class HostHeartbeatTests
{
    private readonly List<uint> _sentByDevice = [];
    private readonly Lab _lab;
    private readonly Lab.Peer _host, _device;

    public HostHeartbeatTests()
    {
        _lab = new Lab(1) { Tap = Note };
        (_host, _device) = (_lab.Add(1, options: new StoreOptions { Hosting = new() }), _lab.Add(2));
        _host.Replica.ReachesEveryPeer = _device.Replica.ReachesEveryPeer = false;
        Run(10);
    }

    [Fact]
    public void An_idle_device_sends_a_tenth_of_the_frames_and_stays_a_member()
    {
        Assert.InRange(Run(200), 15, 25);
        Assert.InRange(_sentByDevice.Count(static type => type == MessageType.Pull), 2, 6);
        Assert.Equal((1, 0, 0), (_host.Replica.Members.Count, _host.Count<PeerLeft>(), _device.Count<PeerLeft>()));
    }

    [Theory]
    [InlineData("a connection")]
    [InlineData("a member")]
    [InlineData("an update")]
    [InlineData("a transport without connections")]
    public void A_room_without_devices_rests_until(string cause)
    {
        _lab.Cut(_host, _device);
        _host.Replica.Disconnected();
        Run(90);
        Assert.InRange((_host.Replica.NextDeadline - _lab.Now).TotalSeconds, 10, 20);

        if (cause == "a connection") _host.Replica.Connected(_lab.Now);
        else if (cause == "a member") _lab.Heal();
        else if (cause == "an update") _host.Write(1);
        else _host.Replica.ReachesEveryPeer = true;
        Run(2);
        Assert.InRange((_host.Replica.NextDeadline - _lab.Now).TotalSeconds, -1, 1);
    }

    [Theory]
    [InlineData(AccessRole.Reader)]
    [InlineData(AccessRole.Writer)]
    public void A_device_in_an_idle_room_hears_the_host_for_minutes(AccessRole role)
    {
        // Of a reader's frames, a room takes only those that ask.
        _lab.Loses = frame => role == AccessRole.Reader && IsOfDevice(frame) && GossipFrame.UseOf(frame) == GossipFrameUse.Tells;
        for (var second = 0; second < 600; second++)
        {
            Run(1);
            Assert.InRange((_host.Replica.NextDeadline - _lab.Now).TotalSeconds, -1, 1);
        }

        Assert.Equal(role == AccessRole.Reader ? 0 : 1, _host.Replica.Members.Count);
        Assert.Equal((1, 0), (_device.Replica.Members.Count, _device.Count<PeerLeft>()));
    }

    [Fact]
    public void Updates_that_arrive_cause_no_heartbeats()
    {
        var heartbeats = 0;
        for (var i = 0; i < 20; i++)
        {
            _lab.Run(0.5);
            _host.Write(i);
            heartbeats += Run(0.5);
        }

        Assert.InRange(heartbeats, 0, 4);
        _lab.AssertAgree();
    }

    [Fact]
    public void A_lost_update_of_the_device_is_repaired_within_two_intervals()
    {
        _lab.Loses = static frame => SentFrame.TypeOf(frame) == MessageType.Live;
        for (var i = 1; i <= 10; i++)
        {
            _device.Write(i);
            Run(2.2);
            Assert.Equal(i, _host.Replica.UpdateCount);
        }
    }

    [Fact]
    public void A_host_that_has_restarted_soon_knows_the_device()
    {
        for (var i = 0; i < 10; i++)
        {
            _host.Start();
            _host.Replica.ReachesEveryPeer = false;
            Run(1.1);
            Assert.Equal(1, _host.Replica.Members.Count);
        }
    }

    [Fact]
    public void The_device_misses_the_host_as_soon_as_any_other_peer()
    {
        _host.Crash();
        Run(6.1);
        Assert.Equal(1, _device.Count<PeerLeft>());
    }

    [Fact]
    public void A_device_with_another_neighbour_sends_every_heartbeat_until_that_has_gone()
    {
        var tab = _lab.Add(3);
        _lab.Cut(tab, _host);
        Run(2);
        Assert.InRange(Run(20), 19, 21);

        tab.Crash();
        Run(7);
        Assert.InRange(Run(100), 7, 14);
        Assert.Equal(0, _host.Count<PeerLeft>());
    }

    /// <returns>How many heartbeats the device has sent meanwhile.</returns>
    private int Run(double seconds)
    {
        _sentByDevice.Clear();
        _lab.Run(seconds);
        return _sentByDevice.Count(static type => type == MessageType.Heartbeat);
    }

    private static bool IsOfDevice(byte[] frame)
    {
        var reader = new CborReader(frame);
        reader.ReadArrayHeader();
        reader.SkipValues(2);
        return reader.ReadSource() == Lab.SourceOf(2);
    }

    private void Note(byte[] frame)
    {
        if (IsOfDevice(frame)) _sentByDevice.Add(SentFrame.TypeOf(frame));
    }
}

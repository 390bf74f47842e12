using System.Collections.Immutable;
using Scuttlegen.Testing;

namespace Scuttlegen.Authority.Tests;

/// <summary>Guards and reducers can read the authority's clock.</summary>
public sealed class ServerTimeTests
{
    private readonly SimulatedNetwork<TenderStore, Tender> _network = new(peers: 2);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_slow_clock_does_not_beat_a_deadline(int actions)
    {
        _network.Dispatch(0, new Tendered());
        _network.Settle();
        _network.JumpClock(0, TimeSpan.FromHours(2));
        if (actions == 1) _network.Dispatch(1, new Tendered());
        else _network.Dispatch(1, new Tendered(), new Tendered());
        Assert.Equal(1 + actions, _network[1].Times.Count);

        _network.Settle();
        Assert.Single(_network[1].Times);
    }

    [Fact]
    public void Offline_work_gets_the_time_of_its_verdict_also_after_a_restart()
    {
        _network.Disconnect(1);
        for (var i = 0; i < 100; i++) _network.Dispatch(1, new Tendered(), new Tendered());
        var guess = _network[1].Times[0];
        _network.JumpClock(0, TimeSpan.FromDays(1));
        _network.Settle();
        var times = _network[1].Times;
        Assert.Equal(200, times.Count(time => time >= guess.AddDays(1)));

        _network.Crash(1);
        _network.Start(1);
        Assert.Equal(times, _network[1].Times);
    }

    [Theory]
    [InlineData(-9, 0)]
    [InlineData(-600, -1)]
    public void Only_a_large_correction_of_the_clock_sets_the_time_back(int minutes, int order)
    {
        _network.Dispatch(1, new Tendered());
        _network.Settle();
        _network.JumpClock(0, TimeSpan.FromMinutes(minutes));
        _network.Dispatch(1, new Tendered());
        _network.Settle();
        Assert.Equal(order, _network[1].Times[1].CompareTo(_network[1].Times[0]));
    }

    [Fact]
    public void Peers_agree_on_it_through_crashes_restores_and_cuts() => Simulate.Store<TenderStore>(
        QuickRun.Shorten(150), static _ => new Tendered(), new SimulationOptions { CutsLogs = true });
}

public sealed record Tender(ImmutableList<DateTimeOffset> Times);

[GossipAction]
public sealed partial record Tendered;

[GossipStore(typeof(Tender), StateVersion = 1, HasAuthority = true)]
public sealed partial class TenderStore
{
    [Guard]
    public static bool IsInTime(Tender tender, Tendered action, ReplayContext context) =>
        tender.Times.IsEmpty || context.ServerTime <= tender.Times[0].AddHours(1);

    [Reducer]
    public static Tender Apply(Tender tender, Tendered action, ReplayContext context) => new(tender.Times.Add(context.ServerTime));
}

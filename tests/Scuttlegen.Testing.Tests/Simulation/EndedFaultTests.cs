using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

public sealed class EndedFaultTests
{
    [Theory]
    [InlineData(6, null)]
    [InlineData(7, typeof(InvalidOperationException))]
    public void Only_level_7_refuses_to_end_a_fault_that_Settle_has_ended(int level, Type? refusal)
    {
        var network = SettledAfterFaults(level);

        Assert.Equal(refusal, Record.Exception(() => network.Connect(1))?.GetType());
        Assert.Equal(refusal, Record.Exception(() => network.Start(1))?.GetType());
    }

    [Fact]
    public void New_faults_last_through_Run_and_can_be_ended()
    {
        var network = SettledAfterFaults(level: 7);
        network.Disconnect(1);
        network.Crash(1);
        network.Start(1);
        network.Dispatch(0, new BillSplit(2));
        network.Run(TimeSpan.FromMinutes(1));
        Assert.Equal(Bill.Initial, network.Peers[1].Process!.State);

        network.Connect(1);
        network.Settle();
        Assert.Equal(new Bill(50), network.Peers[1].Process!.State);
    }

    private static NetworkRun SettledAfterFaults(int level)
    {
        var version = new ApplicationVersion<Bill>(BillStore.TableAt(level), typeof(BillStore));
        var network = new NetworkRun(version, new LinkFaults());
        network.AddPeer(version);
        network.AddPeer(version);
        network.Disconnect(1);
        network.Crash(1);
        network.Settle();
        return network;
    }
}

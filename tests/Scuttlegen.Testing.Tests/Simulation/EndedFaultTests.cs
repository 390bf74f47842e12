using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

public sealed class EndedFaultTests
{
    [Fact]
    public void A_fault_that_Settle_has_ended_cannot_be_ended_again()
    {
        var network = SettledAfterFaults();

        Assert.Throws<InvalidOperationException>(() => network.Connect(1));
        Assert.Throws<InvalidOperationException>(() => network.Start(1));
    }

    [Fact]
    public void New_faults_last_through_Run_and_can_be_ended()
    {
        var network = SettledAfterFaults();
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

    private static NetworkRun SettledAfterFaults()
    {
        var version = new ApplicationVersion<Bill>(BillStore.NewTable(), typeof(BillStore));
        var network = new NetworkRun(version, new LinkFaults());
        network.AddPeer(version);
        network.AddPeer(version);
        network.Disconnect(1);
        network.Crash(1);
        network.Settle();
        return network;
    }
}

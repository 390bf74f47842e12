using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

/// <summary>Stories in which groups of actions and versions of rules meet late updates and cuts.</summary>
public sealed class ShopTests
{
    [Fact]
    public void An_action_that_only_throws_undoes_its_group_after_a_late_update()
    {
        var network = new SimulatedNetwork<ShopStore, Shop>(peers: 2) { AllowsExceptions = true };
        network.Disconnect(1);
        network.Dispatch(0, new PriceSet(5));
        network.Run(TimeSpan.FromSeconds(1));
        network.Dispatch(1, new PriceExpected(0), new Bought(1));
        Assert.Equal(1, network[1].Sold);
        network.Settle();
        Assert.Equal((0, 0), (network[0].Sold, network[1].Sold));
    }

    [Fact]
    public void A_peer_knows_that_a_rule_ends_before_it_runs_the_next_version()
    {
        var network = new SimulatedNetwork<ShopStore, Shop>(peers: 1);
        var second = network.AddPeer<SecondShopStore, Shop>();
        network.Dispatch(second, new Bought(50));
        Assert.Throws<ActionRefusedException>(() => network.Dispatch(0, new Bought(20)));
        network.Settle();
        Assert.Equal(50, network[0].Sold);
    }

    [Fact]
    public void A_peer_does_not_cut_if_it_lacks_the_rules_of_the_minimum_version()
    {
        var network = new SimulatedNetwork<ThirdShopStore, Shop>(peers: 1);
        var old = network.AddPeer<ShopStore, Shop>();
        network.Dispatch(0, new MinimumVersionRaised(3));
        network.Cut(0);
        network.Settle();
        network.Dispatch(old, new Bought(1));
        network.Settle();
        var refusal = Assert.Throws<CutRefusedException>(() => network.Cut(old));
        Assert.Contains("version 3", refusal.Message, StringComparison.Ordinal);
    }
}

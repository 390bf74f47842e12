using Scuttlegen;
using Scuttlegen.Testing;

namespace Shopping.Tests;

/// <summary>Tests the rules in simulated networks. Peer 0 is the server.</summary>
public sealed class ShoppingListTests
{
    [Fact]
    public void An_offline_change_shows_at_once_and_is_confirmed_later()
    {
        var network = new SimulatedNetwork<ShoppingStore, ShoppingList>(peers: 2);
        network.Settle();
        network.Disconnect(1);
        network.Dispatch(1, new ItemAdded("milk"));
        network.Run(TimeSpan.FromMinutes(1));
        Assert.Equal(["milk"], network[1].Items.Keys);
        Assert.Empty(network.ConfirmedStateOf(1).Items);

        network.Settle();
        Assert.Equal(["milk"], network.ConfirmedStateOf(1).Items.Keys);
    }

    /// <summary>
    /// Fails if your code changes what stored updates did. Replace the sample by a room's log, with its name and store.Genesis.
    /// Delete Logs/shopping.db.replay.json to record again: for a new log, a release, or an intended change.
    /// </summary>
    [Fact]
    public void A_stored_log_gives_the_recorded_states() => Simulate.Replay<ShoppingStore>("Logs/shopping.db", o => o with
    {
        Room = "sample",
        Genesis = Genesis.Parse(
            "scuttlegen:hXRzY3V0dGxlZ2VuIGdlbmVzaXMgMVggRxPw7Qps_Iew9j3keX3BEOaQpFMoXqguyum4cqyLN-NQdXt_JstpThE1JpYPt2EFgmAAXtiP2g"),
    });

    /// <summary>Tries many small networks with crashes, lost messages and wrong clocks. A failure tells its story.</summary>
    [Fact]
    public void All_peers_agree_in_the_end() => Simulate.Store<ShoppingStore, ShoppingList>(seeds: 20);
}

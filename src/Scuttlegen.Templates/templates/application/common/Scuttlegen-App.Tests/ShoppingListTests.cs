using Scuttlegen.Testing;

namespace Shopping.Tests;

public sealed class ShoppingListTests
{
    [Fact]
    public void An_item_is_on_the_list_until_it_is_bought()
    {
        var list = ShoppingRules.Add(ShoppingList.Initial, new ItemAdded("milk"));
        Assert.Equal(["milk"], list.Items.Keys);
        Assert.Empty(ShoppingRules.Buy(list, new ItemBought("milk")).Items);
    }

    [Fact]
    public void If_one_buys_while_another_adds_nothing_else_is_lost()
    {
        var network = new SimulatedNetwork<ShoppingStore, ShoppingList>(peers: 2);
        network.Dispatch(0, new ItemAdded("milk"));
        network.Settle();
        network.Disconnect(1);
        network.Dispatch(0, new ItemBought("milk"));
        network.Dispatch(1, new ItemAdded("bread"));
        network.Settle();
        Assert.Equal(["bread"], network[0].Items.Keys);
    }

    [Fact]
    public void If_two_increase_an_amount_at_once_both_count()
    {
        var network = new SimulatedNetwork<ShoppingStore, ShoppingList>(peers: 2);
        network.Dispatch(0, new ItemAdded("milk"));
        network.Settle();
        network.Dispatch(0, new ItemIncreased("milk"));
        network.Dispatch(1, new ItemIncreased("milk"));
        network.Settle();
        Assert.Equal(3, network[0].Items["milk"]);
    }

    /// <summary>
    /// Fails if your code changes what stored updates did. Replace the sample by a copy of a log from the folder "data".
    /// Delete Logs/shopping.db.replay.json to record again: for a new log, a release, or an intended change.
    /// </summary>
    [Fact]
    public void A_stored_log_gives_the_recorded_states() => Simulate.Replay<ShoppingStore>("Logs/shopping.db");

    /// <summary>Tries many small networks with crashes, lost messages and wrong clocks. If one fails, the message tells the story.</summary>
    [Fact]
    public void All_peers_agree_in_the_end() => Simulate.Store<ShoppingStore, ShoppingList>();
}

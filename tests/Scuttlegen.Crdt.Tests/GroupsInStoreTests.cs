using System.Globalization;
using System.Text.Json;
using Scuttlegen.Testing;
using Xunit;

namespace Scuttlegen.Crdt.Tests;

/// <summary>Where the last writer wins, actions that were dispatched as one win or lose together.</summary>
public sealed class GroupsInStoreTests
{
    /// <summary>
    /// Two peers write the same registers while they are apart: one with three actions of a group, the other with a single action. Before
    /// that, the other peer has written some updates, so the single action comes before or after the group.
    /// </summary>
    [Theory]
    [InlineData(0, "group")]
    [InlineData(1, "single")]
    [InlineData(2, "single")]
    [InlineData(3, "single")]
    [InlineData(4, "single")]
    public void A_group_wins_or_loses_as_a_whole(int ahead, string winner)
    {
        var network = new SimulatedNetwork<SignsStore, Signs>(peers: 2);
        network.Dispatch(0, new SignWritten("before", "c"));
        network.Dispatch(0, new SignWritten("group", "a"), new SignWritten("group", "c"), new SignWritten("group", "b"));
        for (var i = 0; i < ahead; i++) network.Dispatch(1, new SignWritten("before", "d"));
        network.Dispatch(1, new SignWritten("single", "a", "b"));
        network.Settle();
        var signs = network[0];
        Assert.Equal((winner, winner, winner, winner), (signs.Map["a"], signs.Map["b"], signs.First.Value, signs.Last.Value));
    }

    [Theory]
    [InlineData("x", "y")]
    [InlineData("y", "x")]
    public void Within_a_group_the_last_action_wins(string first, string last)
    {
        var network = new SimulatedNetwork<SignsStore, Signs>(peers: 1);
        network.Dispatch(0, new SignWritten(first, "a"), new SignWritten(last, "a"), new SignErased("b"), new SignWritten(first, "b"));
        Assert.Equal((last, last, first), (network[0].Map["a"], network[0].First.Value, network[0].Map["b"]));
        network.Dispatch(0, new SignWritten(first, "a"), new SignErased("a"));
        Assert.False(network[0].Map.ContainsKey("a"));
        network.Settle();
    }

    /// <summary>A peer that begins with a saved state or a snapshot must go on like one that has applied the updates itself.</summary>
    [Fact]
    public void Writes_of_a_group_merge_alike_after_they_were_read_from_bytes()
    {
        var network = new SimulatedNetwork<SignsStore, Signs>(peers: 1);
        network.Dispatch(0, new SignWritten("zebra", "a"), new SignWritten("apple", "b"));
        var (first, last) = (network[0].First, network[0].Last);
        Assert.Equal(ReadBack(first).Merge(ReadBack(last)).Value, first.Merge(last).Value);

        // The stamps that the registers show may be used for further writes.
        var (one, other) = (network[0].Map.Set("x", "zebra", first.Stamp).Value, network[0].Map.Set("x", "apple", last.Stamp).Value);
        Assert.Equal(ReadBack(one).Merge(ReadBack(other))["x"], one.Merge(other)["x"]);

        static T ReadBack<T>(T value) => JsonSerializer.Deserialize<T>(WholeJson.Of(value))!;
    }

    /// <summary>
    /// Every update writes the same text on both signs, some with two actions and some with one. If an update comes too late for a cut, it
    /// meets a snapshot in which later writes have won.
    /// </summary>
    [Fact]
    public void Signs_that_are_always_written_together_never_differ()
    {
        var result = Simulate.Store<SignsStore, Signs>(
            signs => signs.First == signs.Last
                && signs.Map.TryGetValue("a", out var a) == signs.Map.TryGetValue("b", out var b)
                && a == b,
            (random, _) =>
            {
                var text = random.Next(1000).ToString(CultureInfo.InvariantCulture);
                return random.Next(2) == 0
                    ? new SignWritten(text, "a", "b")
                    : new IGossipAction[] { new SignWritten(text, "a"), new SignWritten("", "c"), new SignWritten(text, "b") };
            },
            options: new SimulationOptions { CutsLogs = true });
        Assert.True(result.Events["a cut"] > 50);
    }

    /// <summary>Each move depends on the one before it, and the ids of the folders are not in the order of the moves.</summary>
    [Fact]
    public void Moves_in_a_tree_keep_their_order()
    {
        var network = new SimulatedNetwork<LibraryStore, Library>(peers: 1);
        foreach (var name in (string[])["a", "b", "c"]) network.Dispatch(0, new FolderCreated(TreeNodeId.Root, name));
        var ids = network[0].Folders.ToDictionary(static node => node.Value, static node => node.Id);
        network.Dispatch(
            0,
            new FolderMoved(ids["c"], ids["b"]),
            new FolderMoved(ids["b"], ids["a"]),
            new FolderMoved(ids["c"], TreeNodeId.Root));
        Assert.True(network[0].Folders.IsBelow(ids["b"], ids["a"]));
        Assert.False(network[0].Folders.IsBelow(ids["c"], ids["a"]));
        network.Settle();
    }

    [Theory]
    [InlineData("apple", "zebra")]
    [InlineData("zebra", "apple")]
    public void The_last_action_of_a_group_names_a_folder(string first, string last)
    {
        var network = new SimulatedNetwork<LibraryStore, Library>(peers: 1);
        network.Dispatch(0, new FolderCreated(TreeNodeId.Root, "old"));
        var id = network[0].Folders.Single().Id;
        network.Dispatch(0, new FolderRenamed(id, first), new FolderRenamed(id, last));
        Assert.Equal(last, network[0].Folders.Single().Value);
    }

    /// <summary>To find out what does not count, a store applies its updates again.</summary>
    [Fact]
    public async Task A_guard_sees_the_last_write_of_a_group_also_when_the_store_is_asked()
    {
        await using var store = await SignsStore.OpenAsync(null, TestContext.Current.CancellationToken);
        IGossipAction[] group = [new SignWritten("zebra", "a"), new SignWritten("apple", "a"), new SignRead("apple")];
        Assert.True(store.CanDispatch(group, out _));
        store.Dispatch(group);
        Assert.Empty(store.History.Unapplied());
    }

    /// <summary>The author reduces the action as it was dispatched, the other peer as it was read from bytes.</summary>
    [Fact]
    public void A_stamp_of_a_group_that_an_action_carries_acts_alike_on_all_peers()
    {
        var network = new SimulatedNetwork<SignsStore, Signs>(peers: 2);
        network.Dispatch(0, new SignWritten("mango", "a"), new SignWritten("zebra", "a"));
        network.Dispatch(0, new SignCorrected("apple", network[0].Written));
        network.Settle();
        Assert.Equal(("zebra", "zebra"), (network[0].First.Value, network[1].First.Value));
    }
}

[GossipAction]
public sealed partial record SignRead(string Text);

[GossipAction]
public sealed partial record SignCorrected(string Text, Stamp At);

[GossipAction]
public sealed partial record SignWritten(string Text, params string[] Signs);

[GossipAction]
public sealed partial record SignErased(string Sign);

/// <summary>Texts on signs. Two registers hold what the map holds under "a" and "b".</summary>
public sealed record Signs(LWWMap<string, string> Map, LWWRegister<string> First, LWWRegister<string> Last, Stamp Written = default)
{
    public static Signs Initial { get; } = new(LWWMap<string, string>.Empty, LWWRegister<string>.Empty, LWWRegister<string>.Empty);
}

public static class SignsReducer
{
    [Reducer]
    public static Signs Write(Signs state, SignWritten action, ReplayContext context)
    {
        foreach (var sign in action.Signs)
        {
            state = state with { Map = state.Map.Set(sign, action.Text, context.Stamp).Value };
            if (sign == "a") state = state with { First = state.First.Set(action.Text, context.Stamp).Value };
            if (sign == "b") state = state with { Last = state.Last.Set(action.Text, context.Stamp).Value };
        }

        return state with { Written = context.Stamp };
    }

    [Guard]
    public static bool IsShown(Signs state, SignRead action) => state.First.TryGetValue(out var text) && text == action.Text;

    [Reducer]
    public static Signs Read(Signs state, SignRead action) => state;

#pragma warning disable SCUT4007 // Peers must agree even if a reducer ignores this advice.
    [Reducer]
    public static Signs Correct(Signs state, SignCorrected action) => state with { First = state.First.Set(action.Text, action.At).Value };
#pragma warning restore SCUT4007

    [Reducer]
    public static Signs Erase(Signs state, SignErased action, ReplayContext context) =>
        state with { Map = state.Map.Remove(action.Sign, context.Stamp).Value };
}

[GossipStore(typeof(Signs), StateVersion = 1, OrdersByClock = false)]
public sealed partial class SignsStore;

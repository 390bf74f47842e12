using System.Text.RegularExpressions;
using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

public sealed partial class SimulateTests(ITestOutputHelper output)
{
    [Fact]
    public void A_correct_store_passes_and_meets_every_kind_of_fault()
    {
        var result = Simulate.Store<TaskBoardStore, TaskBoard>(board => board.Columns.Count < 1000);
        output.WriteLine(result.ToString());
        Assert.Equal(100, result.Networks);
        Assert.True(result.Updates > 500);
        Assert.Contains("The guard 'TaskBoardReducers.IsOpen' refuses the update.", result.Unapplied.Keys);
        string[] expected =
        [
            "a clock that jumps", "a crash", "a disk restored from a backup", "a frame into a cut connection", "a frame sent twice",
            "a lost frame", "a peer disconnected", "a slow disk", "a write that a crash cut short", "an action dispatched",
            "an action refused before it was logged",
        ];
        Assert.Equal(expected, result.Events.Keys);
    }

    [Fact]
    public void The_type_of_the_state_can_be_left_out()
    {
        var result = Simulate.Store<TaskBoardStore>(
            seeds: 7, actions: static random => random.Next(9) == 0 ? null : new TaskMoved(random.NextGuid(), Column.Open));
        Assert.Equal(7, result.Networks);
        Assert.Empty(result.Unapplied);
        Assert.Throws<SimulationException>(() => Simulate.Store<NumberedTasksStore>());
        Assert.Throws<ArgumentException>(() => Simulate.Store<string>());
    }

    [Fact]
    public void A_broken_invariant_is_reported_with_the_shortest_story()
    {
        var thrown = FindTaskThatIsDoneTwice();
        output.WriteLine(thrown.Message);
        Assert.Equal(SimulationFault.Invariant, thrown.Fault);
        Assert.Equal(
            """
            var network = new SimulatedNetwork<TaskListStore, TaskList>(peers: 2, invariant: list => list.Done.Distinct().Count() == list.Done.Count);
            network.Dispatch(0, new TaskAdded(Guid.Parse("id")));
            network.Run(TimeSpan.FromSeconds(1));
            network.Dispatch(0, new TaskFinished(Guid.Parse("id")));
            network.Dispatch(1, new TaskFinished(Guid.Parse("id")));
            network.Run(TimeSpan.FromSeconds(1));
            """,
            Id().Replace(thrown.Code, "\"id\""));
    }

    [Fact]
    public void The_same_seeds_give_the_same_report() => Assert.Equal(FindTaskThatIsDoneTwice().Message, FindTaskThatIsDoneTwice().Message);

    [Fact]
    public void An_impure_reducer_is_named()
    {
        var thrown = Assert.Throws<SimulationException>(() => Simulate.Store<NumberedTasksStore, NumberedTasks>());
        output.WriteLine(thrown.Message);
        Assert.Equal(SimulationFault.Divergence, thrown.Fault);
        Assert.Contains("\nNumberedTasksReducers.Add is not deterministic", thrown.Finding, StringComparison.Ordinal);
    }

    [Fact]
    public void An_upgrade_that_rewrites_the_past_is_found()
    {
        var thrown = Assert.Throws<SimulationException>(() =>
            Simulate.Upgrade<OldTaskBoardStore, OldTaskBoard, TaskBoardStore, TaskBoard>());
        output.WriteLine(thrown.Message);
        Assert.Equal(SimulationFault.Upgrade, thrown.Fault);
        Assert.Equal("An upgrade changes State.Columns[id] from Open to Done.", Id().Replace(thrown.Finding, "id"));
        Assert.Equal(
            """
              peer 0 dispatches TaskMoved { Task = id, Column = Done }
              peer 0 dispatches TaskMoved { Task = id, Column = Open }
              peer 0 is upgraded
            """,
            Id().Replace(thrown.Story, "id"));
    }

    [Fact]
    public void A_copy_of_the_old_version_that_draws_other_ids_is_named()
    {
        var thrown = Assert.Throws<SimulationException>(() =>
            Simulate.Upgrade<CopiedTicketsStore, CopiedTickets, TicketsStore, Tickets>(seeds: 10));
        Assert.StartsWith("An upgrade changes State.Ids[0] from ", thrown.Finding, StringComparison.Ordinal);
        Assert.EndsWith(
            "mark the copy with [DrawsAs(\"Scuttlegen.Testing.Tests.Simulation.TicketsReducers.Draw(TicketDrawn)\")].",
            thrown.Finding, StringComparison.Ordinal);
        Simulate.Upgrade<MarkedTicketsStore, MarkedTickets, TicketsStore, Tickets>(seeds: 10);
    }

    /// <summary>An old peer does not know the rule, and does what it forbids. The upgrade corrects that.</summary>
    [Fact]
    public void A_rule_that_begins_with_a_version_keeps_the_past() =>
        Simulate.Upgrade<OldTaskBoardStore, OldTaskBoard, KeptTaskBoardStore, KeptTaskBoard>();

    [Fact]
    public void An_upgrade_may_change_what_the_user_allows()
    {
        Simulate.Upgrade<OldTaskBoardStore, OldTaskBoard, TaskBoardStore, TaskBoard>(
            (before, after) => before.Columns.Count == after.Columns.Count);
        var thrown = Assert.Throws<SimulationException>(() => Simulate.Upgrade<OldTaskBoardStore, OldTaskBoard, TaskBoardStore, TaskBoard>(
            (before, after) => before.Columns.Values.SequenceEqual(after.Columns.Values)));
        Assert.Contains("this does not hold: (before, after) => before.Columns.Values", thrown.Finding, StringComparison.Ordinal);
    }

    /// <summary>New actions change what old ones did. Numbers and keys have other types, but the same values.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void New_actions_and_new_types_of_equal_values_are_no_changes(bool cutsLogs)
    {
        var result = Simulate.Upgrade<OldStockStore, OldStock, StockStore, Stock>(options: new SimulationOptions { CutsLogs = cutsLogs });
        output.WriteLine(result.ToString());
        Assert.Equal(cutsLogs, result.Events.ContainsKey("a cut"));
    }

    [Fact]
    public void A_simulation_that_would_try_nothing_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Simulate.Store<StockStore>(seeds: 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => Simulate.Store<StockStore>(options: new SimulationOptions { MaxPeers = 0 }));
        Assert.Throws<ArgumentOutOfRangeException>(() => Simulate.Store<StockStore>(options: new SimulationOptions { MaxActions = 0 }));
        Assert.Throws<ArgumentException>(
            () => Simulate.Store<StockStore>(actions: _ => new IGossipAction[] { new Stocked(true, 1), new Bought(1) }));
    }

    [Fact]
    public void Actions_that_are_made_lazily_are_printed_as_they_were_dispatched()
    {
        var thrown = Assert.Throws<SimulationException>(() => Simulate.Store<StockStore, Stock>(
            stock => stock.Counts.Values.Sum() < 150,
            (random, _) => Enumerable.Range(0, 2).Select(IGossipAction (_) => new Stocked(true, random.Next(100)))));
        var counts = Count().Matches(thrown.Story).Select(static match => int.Parse(match.Groups[1].Value, null));
        Assert.InRange(counts.Sum(), 150, 350);
    }

    [Fact]
    public void Versions_of_one_store_have_one_name()
    {
        var thrown = Assert.Throws<ArgumentException>(
            () => Simulate.Upgrade<OldTaskBoardStore, OldTaskBoard, TaskListStore, TaskList>());
        Assert.Contains("Name = \"TaskListStore\"", thrown.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Several_actions_are_dispatched_as_one_and_printed_so()
    {
        var thrown = Assert.Throws<SimulationException>(() => Simulate.Store<StockStore, Stock>(
            stock => stock.Counts.Count < 2,
            (random, _) => new IGossipAction[] { new Stocked(true, random.Next(9)), new Stocked(false, random.Next(9)) }));
        Assert.Equal(
            """
            var network = new SimulatedNetwork<StockStore, Stock>(peers: 1, invariant: stock => stock.Counts.Count < 2);
            network.Dispatch(0, new Stocked(true, 0), new Stocked(false, 0));
            """,
            thrown.Code);
        Assert.Equal(
            "  peer 0 dispatches [Stocked { IsLeft = True, Count = 0 }, Stocked { IsLeft = False, Count = 0 }]", thrown.Story);
    }

    [Fact]
    public void Cuts_are_a_part_of_the_story()
    {
        var options = new SimulationOptions { CutsLogs = true };
        var thrown = Assert.Throws<SimulationException>(
            () => Simulate.Store<StockStore, Stock>(stock => stock.Late == 0, options: options));
        output.WriteLine(thrown.Message);
        Assert.Matches(@"\nnetwork\.Cut\(\d\);\n", thrown.Code);
        Assert.Matches(@"\n  peer \d cuts its log\n", thrown.Story);
    }

    [Fact]
    public void A_store_whose_log_cannot_be_cut_is_refused()
    {
        var options = new SimulationOptions { CutsLogs = true };
        var thrown = Assert.Throws<CutRefusedException>(() => Simulate.Store<TaskListStore, TaskList>(options: options));
        Assert.Contains("StateVersion = 1", thrown.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_exception_of_the_user_comes_through() => Assert.Throws<NotSupportedException>(() =>
        Simulate.Store<TaskListStore, TaskList>(actions: (_, _) => throw new NotSupportedException()));

    private static SimulationException FindTaskThatIsDoneTwice() => Assert.Throws<SimulationException>(() =>
        Simulate.Store<TaskListStore, TaskList>(
            list => list.Done.Distinct().Count() == list.Done.Count,
            (random, list) => list.Open.IsEmpty || random.Next(2) == 0
                ? new TaskAdded(random.NextGuid())
                : new TaskFinished(list.Open[random.Next(list.Open.Count)])));

    [GeneratedRegex("Count = ([0-9]+)")]
    private static partial Regex Count();

    [GeneratedRegex("\"?[0-9a-f]{8}-[0-9a-f-]{27}\"?")]
    private static partial Regex Id();
}

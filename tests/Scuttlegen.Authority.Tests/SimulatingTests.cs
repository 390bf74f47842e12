using Scuttlegen.Testing;

namespace Scuttlegen.Authority.Tests;

/// <summary>An application's own simulation, as a user writes it.</summary>
public sealed class SimulatingTests
{
    // Renaming a free seat throws.
    private static SimulationOptions Lenient => new() { AllowsExceptions = true };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void With_an_authority_a_closed_hall_never_changes(bool cutsLogs)
    {
        var result = Simulate.Store<TheatreStore, Theatre>(
            actions: Act, transition: StaysClosed, seeds: 60, options: Lenient with { CutsLogs = cutsLogs });
        Assert.Contains(result.Unapplied.Keys, static cause => cause.Contains("TheatreRules.IsOpen", StringComparison.Ordinal));
        Assert.Equal(cutsLogs, result.Events.ContainsKey("a cut"));
    }

    [Fact]
    public void Without_an_authority_the_simulation_finds_the_late_edit()
    {
        var failure = Assert.Throws<SimulationException>(
            static () => Simulate.Store<EarlierStore, Theatre>(actions: Act, transition: StaysClosed, options: Lenient));
        Assert.Equal(SimulationFault.Invariant, failure.Fault);
        Assert.Contains("new SimulatedNetwork<EarlierStore, Theatre>(transition: StaysClosed, ", failure.Message, StringComparison.Ordinal);
        Assert.Contains("peer 0 dispatches Closed", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Actions_may_be_left_out() => Assert.Throws<SimulationException>(
        static () => Simulate.Store<TheatreStore, Theatre>(transition: static (_, after) => after.Hall.Seats.Count == 0, options: Lenient));

    [Fact]
    public void A_story_shows_both_states_and_resumes_a_restored_authority()
    {
        var network = new SimulatedNetwork<TheatreStore, Theatre>(peers: 2);
        network.Dispatch(1, new Booked(1, "Ann"));
        Assert.Equal((1, 0), (network[1].Hall.Seats.Count, network.ConfirmedStateOf(1).Hall.Seats.Count));
        network.Settle();
        network.BackUp(0);
        network.Dispatch(1, new Booked(2, "Bob"));
        network.Settle();

        // The restored authority reuses its sequences, so its feed forks.
        network.Disconnect(0);
        network.Restore(0);
        network.Dispatch(0, new Booked(3, "Cy"));
        network.Run(TimeSpan.FromSeconds(1));
        network.Settle();
        Assert.Equal("1: Ann #1, 2: Bob #3, 3: Cy #2", network.ConfirmedStateOf(1).Hall.ToString());
    }

    private static object Act(Random random, Theatre state, int peer) =>
        peer == 0 && random.Next(4) == 0 ? new Closed()
        : random.Next(2) == 0 ? new Booked(random.Next(3), "Ann")
        : new Renamed(random.Next(3), $"Peer {peer}");

    private static bool StaysClosed(Theatre before, Theatre after) =>
        !before.Hall.IsClosed || (after.Hall.IsClosed && before.Hall.ToString() == after.Hall.ToString());
}

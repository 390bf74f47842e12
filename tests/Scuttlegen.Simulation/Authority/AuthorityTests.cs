namespace Scuttlegen.Simulation;

public class AuthorityTests
{
    private static readonly Lazy<(IReadOnlyCollection<string> Failures, HashSet<string> Seen)> Outcome = new(static () =>
    {
        var seen = new HashSet<string>();
        return (Runs.RunAll(0, QuickRun.IsOn ? 6 : 60, Extras.Authority, (_, scenario) => seen.UnionWith(scenario.Seen.Keys)), seen);
    });

    [Fact]
    public void Verdicts_are_final_and_all_peers_show_them_under_random_faults() => Assert.Empty(Outcome.Value.Failures);

    [Fact]
    public void Peers_that_free_confirmed_updates_show_the_same_verdicts_and_histories()
    {
        var seen = new HashSet<string>();
        var extras = Extras.Authority | Extras.Unloading;
        Assert.Empty(Runs.RunAll(0, QuickRun.IsOn ? 6 : 60, extras, (_, scenario) => seen.UnionWith(scenario.Seen.Keys)));
        if (!QuickRun.IsOn) Assert.Contains("confirmed updates unloaded", seen);
    }

    /// <summary>Each of these seeds has found a fault that few others find.</summary>
    [Theory]
    [InlineData(105)]
    [InlineData(195)]
    [InlineData(595)]
    [InlineData(5527)]
    [InlineData(6522)]
    [InlineData(11882)]
    [InlineData(16807)]
    [InlineData(1000149)]
    [InlineData(3000894)]
    [InlineData(3001086)]
    [InlineData(3003494)]
    [InlineData(3003636)]
    [InlineData(3004214)]
    [InlineData(3004335)]
    [InlineData(3005586)]
    [InlineData(5004213)]
    [InlineData(5520173)]
    [InlineData(194060397)]
    [InlineData(194060493)]
    [InlineData(930000851)]
    [InlineData(930002590)]
    [InlineData(1220101483)]
    [InlineData(1920109246)]
    public void A_seed_that_once_failed_passes(int seed) => Assert.Null(Runs.Run(seed, Extras.Authority, trace: null, out _));

    /// <summary>A fault that never happens would not be tested.</summary>
    [Fact, Slow]
    public void Every_fault_happens()
    {
        string[] expected =
        [
            "a cloned disk",
            "a confirmed state folded again after an upgrade",
            "a covered batch forgotten",
            "a crash after storing, before it was told",
            "a crash around a write",
            "a cut made",
            "a full disk",
            "a handover",
            "a host with checkpoints",
            "a keeper as the only relay",
            "a key that comes late",
            "a known copy of a device",
            "a known copy of a server",
            "a letter beside a rejected one",
            "a local action",
            "a log that is switched on",
            "a restored backup",
            "a rival chain",
            "a round that runs as a job",
            "a snapshot fetched",
            "a torn tail",
            "an authority on probation",
            "an authority resumed",
            "an authority upgraded",
            "an old client that stops",
            "an opening from a saved state",
            "an opening that leaves batches on the disk",
            "an own update accepted",
            "an own update rejected",
            "an unnoticed copy of a device",
            "an unnoticed copy of a server",
            "an unreadable update rejected",
            "an update confirmed under another stamp",
            "an update that exhausts the authority",
            "changed reducers",
            "confirmations lost",
            "replays beside the history",
            "several actions as one",
            "stamps taken back",
        ];
        Assert.Empty(expected.Except(Outcome.Value.Seen));
    }

    [Fact]
    public void A_seed_replays_to_the_same_events()
    {
        List<string>[] traces = [[], []];
        foreach (var trace in traces) new AuthorityScenario(6, trace.Add).Run();
        Assert.Equal(traces[0], traces[1]);
    }
}

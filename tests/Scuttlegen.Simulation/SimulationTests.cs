using System.Collections.Concurrent;

namespace Scuttlegen.Simulation;

public class SimulationTests
{
    // Several tests look at the same seeds, which are run only once.
    private static readonly ConcurrentDictionary<(Extras, int), Lazy<Outcome>> Outcomes = new();

    public static TheoryData<int> Blocks => [.. Enumerable.Range(0, QuickRun.Shorten(10))];

    [Theory]
    [MemberData(nameof(Blocks))]
    public void Peers_converge_and_lose_no_update_under_random_faults(int block) => Assert.Empty(Run(Extras.None, block).Failures);

    [Theory]
    [MemberData(nameof(Blocks))]
    public void Peers_converge_and_lose_no_update_when_disks_are_restored_and_copied(int block)
    {
        var (failures, seen) = Run(Extras.Copies, block);
        Assert.Empty(failures);
        string[] expected =
        [
            "a card touched where it was",
            "a cloned disk",
            "a feed frozen",
            "a restored backup",
            "an incarnation changed",
            "an update that keeps its place",
            "updates issued again",
        ];
        Assert.Empty(expected.Except(seen));
    }

    [Theory]
    [MemberData(nameof(Blocks))]
    public void Peers_converge_and_lose_no_update_when_logs_are_cut(int block) => Assert.Empty(Run(Extras.Cuts, block).Failures);

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Peers_that_unload_agree_with_one_that_does_not(int extras)
    {
        var seen = new HashSet<string>();

        // Fewer than half of the stories are long enough to unload, so a tenth of the seeds may have none.
        var seeds = QuickRun.IsOn ? 8 : 30;
        Assert.Empty(Runs.RunAll(first: 0, seeds, Extras.Unloading | (Extras)extras, (_, scenario) => seen.UnionWith(scenario.Seen.Keys)));
        Assert.Contains("updates unloaded", seen);
        if (QuickRun.IsOn) return;

        string[] always =
            ["an opening that keeps no update", "a refold", "a refold of dropped updates", "a turn with unloaded local actions"];
        Assert.Empty(always.Except(seen));
        string[] afterForks =
        [
            "updates unloaded, with re-issues", "a refold with re-issues", "an opening from a saved state, with re-issues",
            "an opening that resumes its feeds, with evidence",
        ];
        if (((Extras)extras).HasFlag(Extras.Copies)) Assert.Empty(afterForks.Except(seen));
    }

    [Fact]
    public void Peers_that_are_up_to_date_and_run_the_same_build_have_the_same_state()
    {
        var seen = new HashSet<string>();
        Assert.Empty(Runs.RunAll(first: 0, count: 100, Extras.Status, (_, scenario) => seen.UnionWith(scenario.Seen.Keys)));
        string[] conditions = ["ClockBehind", "LockedUpdates", "Muted", "UnreadableUpdates", "WriterMuted", "WriterOverQuota"];
        Assert.All(conditions, condition => Assert.Contains($"the condition {condition}", seen));
    }

    /// <summary>Each of these seeds has found a fault that few others find.</summary>
    [Theory]
    [InlineData(2001722, nameof(Extras.None))]
    [InlineData(7310187, nameof(Extras.None))]
    [InlineData(7311010, nameof(Extras.None))]
    [InlineData(4003636, nameof(Extras.Copies))]
    [InlineData(8000741, nameof(Extras.Copies))]
    [InlineData(940008619, nameof(Extras.Copies))]
    [InlineData(1210101204, nameof(Extras.Copies))]
    [InlineData(1770100615, nameof(Extras.Copies))]
    [InlineData(1770101503, nameof(Extras.Copies))]
    [InlineData(5520276, nameof(Extras.Cuts))]
    [InlineData(1230107335, nameof(Extras.Cuts))]
    [InlineData(632328051, "Unloading")]
    [InlineData(7100111, "Unloading, Copies, Cuts")]
    [InlineData(820000364, "Unloading, Copies, Cuts")]
    [InlineData(84205167, "Unloading, Copies, Cuts")]
    [InlineData(1391486488, "Unloading, Copies, Cuts")]
    public void A_seed_that_once_failed_passes(int seed, string extras) =>
        Assert.Null(Runs.Run(seed, Enum.Parse<Extras>(extras), trace: null, out _));

    [Fact, Slow]
    public void Logs_are_cut_in_every_way()
    {
        var seen = Enumerable.Range(0, 4).SelectMany(static block => Run(Extras.Cuts, block).Seen);
        string[] expected =
        [
            "a covered batch forgotten",
            "a cut made",
            "a cut made by an old version",
            "a cut refused",
            "a snapshot fetched",
            "a snapshot with members that an old version does not know",
        ];
        Assert.Empty(expected.Except(seen));
    }

    /// <summary>A fault that never happens would not be tested.</summary>
    [Fact, Slow]
    public void Every_fault_and_every_topology_happens()
    {
        var seen = Enumerable.Range(0, 2).SelectMany(static block => Run(Extras.None, block).Seen);
        string[] expected =
        [
            "a clock that jumps",
            "a crash after storing, before it was told",
            "a forged batch",
            "a frame sent twice",
            "a frame too large for its link",
            "a full disk",
            "a full inbox",
            "a host that asks for fewer heartbeats",
            "a key rotated",
            "a key that comes late",
            "a lost frame",
            "a plug pulled",
            "a reducer that throws",
            "a relay that is given a key",
            "a state hash told",
            "a torn tail",
            "a wrong key",
            "an admission that says not yet",
            "an admission that says yes",
            "an opening from a saved state",
            "an opening that leaves batches on the disk",
            "an unknown kind",
            "attacked with a batch cut out of its feed",
            "attacked with a batch in another's name",
            "attacked with a batch sent again",
            "attacked with a batch without its signature",
            "attacked with a damaged signature",
            "attacked with a forged proof",
            "attacked with a heartbeat in another's name",
            "attacked with a pull that knows too much",
            "attacked with a time far ahead, forged",
            "attacked with a time far ahead, signed",
            "attacked with the next batch forged",
            "several actions as one",
            "the topology All",
            "the topology Line",
            "the topology Ring",
            "the topology Star",
            "updates lost that nobody was told are safe",
            "updates replayed",
            "updates rewound",
            "updates that cannot be read yet",
        ];
        Assert.Empty(expected.Except(seen));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void A_seed_replays_to_the_same_history(int extras)
    {
        var scenarios = new[] { new Scenario(7, (Extras)extras), new Scenario(7, (Extras)extras) };
        foreach (var scenario in scenarios) scenario.Run();
        Assert.Equal(scenarios[0].Digest(), scenarios[1].Digest());
    }

    private static Outcome Run(Extras extras, int block) => Outcomes.GetOrAdd((extras, block), _ => new(() =>
    {
        var seeds = extras switch { Extras.None => 100, Extras.Copies => 40, _ => 50 };
        var seen = new HashSet<string>();
        return new Outcome(Runs.RunAll(block * seeds, seeds, extras, (_, scenario) => seen.UnionWith(scenario.Seen.Keys)), seen);
    })).Value;

    private sealed record Outcome(IReadOnlyCollection<string> Failures, HashSet<string> Seen);
}

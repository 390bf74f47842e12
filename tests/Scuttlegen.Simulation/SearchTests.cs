namespace Scuttlegen.Simulation;

public class SearchTests
{
    [Fact]
    public void A_search_goes_on_after_a_failure_and_prints_the_rate_of_each_mode()
    {
        Search.Mode[] modes =
        [
            new("--odd", Threads: 2, static seed => seed % 2 == 1 ? $"replay {seed}" : null),
            new("--sound", Threads: 1, static _ => null),
        ];
        var lines = new List<string>();
        Assert.False(Search.Run(modes, first: 10, mostSeeds: 4, TimeSpan.FromDays(1), lines.Add));
        Assert.Equal(["replay 11", "replay 13"], lines[..2].Order());
        Assert.Matches(@"^--odd: seeds 10 to 13, .* 2 of 4 failed \(50\.00 %\) 11 13$", lines[2]);
        Assert.Matches(@"^--sound: seeds 10 to 13, .* 0 of 4 failed \(0\.00 %\)$", lines[3]);
    }

    [Fact]
    public void A_search_without_time_runs_one_seed()
    {
        var seeds = new List<int>();
        Assert.True(Search.Run([new("--sound", Threads: 2, Note)], first: 7, int.MaxValue, TimeSpan.Zero, static _ => { }));
        Assert.Equal([7], seeds);

        string? Note(int seed)
        {
            seeds.Add(seed);
            return null;
        }
    }
}

using System.Diagnostics;

namespace Scuttlegen.Simulation.Host;

public sealed class HostSimulationTests
{
    [Fact]
    public async Task One_seed_of_each_scenario_passes()
    {
        var report = await RunAsync("--decisions", "--search", "0", "--first", "0");
        Assert.Equal(2, report.Split('\n').Count(static line => line.Contains(" 0 of 1 failed", StringComparison.Ordinal)));
    }

    [Fact, Slow]
    public async Task The_status_beside_an_archive_is_true_and_strangers_cost_little()
    {
        var report = await RunAsync("--archive", "--seeds", "20");
        string[] faults =
        [
            "a deleted entry", "a damaged entry", "a restamp", "a future date on a lost disk", "an unsigned program", "a stranger's date",
            "a stranger's gap", "a stranger's damage", "a silent stranger", "a peer that is CatchingUp", "a link that drops",
        ];
        Assert.All(faults, fault => Assert.Contains($" x {fault}{Environment.NewLine}", report, StringComparison.Ordinal));
    }

    [Fact, Slow]
    public async Task Effects_tables_and_health_are_right_under_random_faults()
    {
        var report = await RunAsync("--seeds", "20");
        string[] faults =
        [
            "the host crashes", "a restore", "a rollback", "an upgrade", "a cut", "a reported gap", "a repeated call", "bill: Fails",
            "mail: Hangs", "table: Fails", "a healthy host", "a degraded host", "a used-up budget", "a room fills up",
            "a host with checkpoints", "a wait for a photo", "an ended wait for a photo",
        ];
        Assert.All(faults, fault => Assert.Contains($" x {fault}{Environment.NewLine}", report, StringComparison.Ordinal));
    }

    [Fact, Slow]
    public async Task Each_accepted_order_is_booked_once_under_random_faults()
    {
        var report = await RunAsync("--decisions", "--first", "11", "--seeds", "10");
        string[] faults =
        [
            "a crash", "a frozen host", "a commit without an answer", "a stale claim", "an unlogged decision", "a reason",
            "an order beside a broken one", "a skipped fee", "a restore beside the database", "a missed decision", "an accepted undo",
            "a first sync", "a half-read order", "an undo on an older device",
            "a normalized edit", "a row outside of the query", "an unsaved edit", "a returned cut", "a shared refresh",
        ];
        Assert.All(faults, fault => Assert.Contains($" x {fault}{Environment.NewLine}", report, StringComparison.Ordinal));
    }

    [Fact, Slow]
    public Task The_seeds_of_a_host_that_have_failed_pass() => AssertPassAsync(
        "--host",
        [
            5520032, // A backlog on probation.
            5520096, // A checkpoint is due, but covers nothing.
            910000022, // A failed room opens during a health check.
            911000428, // Two crashes while one order is judged.
            1820100853, // A full disk keeps a note of the probation until the next crash.
            1820100904, // Two crashes while the text is judged that would fill the room.
            1820100972, // A room closes in the turn that stores a confirmation, and the effect is removed.
            1900200390,
            1910100341, // A room keeps failing while its projection hangs.
        ]);

    [Fact, Slow]
    public Task The_seeds_of_an_archive_that_have_failed_pass() => AssertPassAsync(
        "--archive",
        [
            398311103, // Two silent strangers occupy the pulls while a third one announces updates.
        ]);

    [Fact, Slow]
    public Task The_seeds_of_decisions_that_have_failed_pass() => AssertPassAsync(
        "--decisions",
        [
            147210166, // A first opening meets a room that has just failed.
            147210000, // A frozen instance opens a room after its successor has.
            1230000607, // A superseded opening writes only local values.
            1230000705,
            1350100042, // A rival cut deletes an order, but not its undo. Orders return whose decisions are erased.
            1350100140, // A fatal update is reported beside failed entries.
            1350100527,
            1450100266, // A snapshot covers a rejected update that is in no feed.
            1760100679, // A room with an open report is deleted and restored.
            1760100983,
            398311137, // A build without handlers accepts an order directly after a decision whose content is erased.
            120, // A build without handlers takes the position of an unlogged decision.
            142, // A lost cut returns, and replaces the chain with a scheduled decision.
        ],
        "a horizon");

    [Fact]
    [Slow]
    public async Task A_seed_repeats_its_run_in_another_process() =>
        Assert.Equal(await TraceAsync(), await TraceAsync());

    private static Task<string> TraceAsync() => RunAsync("--seeds", $"{QuickRun.Shorten(3)}", "--trace");

    private static async Task AssertPassAsync(string mode, int[] seeds, params string[] faults)
    {
        var report = await RunAsync(mode, "--pinned", string.Join(',', seeds));
        Assert.Contains($"{seeds.Length} seeds passed", report, StringComparison.Ordinal);
        Assert.All(faults, fault => Assert.Contains($" x {fault}{Environment.NewLine}", report, StringComparison.Ordinal));
    }

    private static Task<string> RunAsync(params string[] options) =>
        RunAsync(new ProcessStartInfo("dotnet", [typeof(HostRuns).Assembly.Location, "--host", .. options]));

    internal static async Task<string> RunAsync(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = true;
        using var process = Process.Start(start)!;
        await using var killing = TestContext.Current.CancellationToken.Register(process.Kill);
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, output);
        return output;
    }
}

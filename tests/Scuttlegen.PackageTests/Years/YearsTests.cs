namespace Scuttlegen.PackageTests.Years;

/// <summary>Takes the published program of the template <c>worker</c> through simulated years. A month has 30 days.</summary>
public sealed class YearsTests(Packages packages) : IDisposable
{
    // The log grows until its first full month is pruned.
    private const int GrowingMonths = 8;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-years-");
    private readonly List<MonthFigures> _months = [];

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact, Trait("Run", "Long")]
    public async Task Nothing_is_lost_through_an_outage_an_upgrade_a_restore_and_a_new_machine()
    {
        QuickRun.LeaveOut("build further projects from the packages");
        await RunAsync(months: 6, daysPerStep: 10, items: 4, isLong: false);
        Assert.Equal(3 * 6 * 4, _months[^1].Items);
    }

    /// <summary><c>eng/run-years.sh</c> runs this, and plots its figures.</summary>
    [Fact, Trait("Run", "ByHand")]
    public async Task Two_years_with_Native_AOT()
    {
        await RunAsync(months: 24, daysPerStep: 1, items: 50, isLong: true);
        AssertLevel("disk", static month => month.Disk);
        AssertLevel("archive", static month => month.Archive);
        AssertLevel("memory", static month => month.Memory);
        AssertLevel("start time", static month => month.Start);
    }

    private static Task HappenAsync(WorkerFleet fleet, int day, string upgrade) => day switch
    {
        40 or 490 => fleet.BeginOutageAsync(),
        80 or 530 => fleet.EndOutageAsync(),
        110 => fleet.UpgradeOfficeAsync(upgrade),
        120 => fleet.UpgradeOthersAsync(),
        140 or 590 => fleet.RestoreSouthAsync(),
        170 or 620 => fleet.ReplaceSouthAsync(),
        _ => Task.CompletedTask,
    };

    private static double Median(double[] values) => values.Order().ElementAt(values.Length / 2);

    private async Task RunAsync(int months, int daysPerStep, int items, bool isLong)
    {
        await using var hub = await NatsServer.StartAsync("jetstream { store_dir: store }");
        var project = new WorkerProject(packages, _folder.FullName, isNative: isLong);
        await using var fleet = new WorkerFleet(_folder.FullName, await project.PublishFirstAsync(), hub) { ArchivesSingly = !isLong };
        var upgrade = await project.PublishUpgradeAsync();
        await fleet.SetUpAsync();
        for (var day = daysPerStep; day <= months * 30; day += daysPerStep)
        {
            await fleet.WorkAsync(day, items);
            await HappenAsync(fleet, day, upgrade);
            if (day % 30 == 0) Record(await fleet.EndMonthAsync(), $"{months}-months.csv");
        }
    }

    private void Record(MonthFigures figures, string file)
    {
        _months.Add(figures);
        var rows = _months.Select(static (month, index) => FormattableString.Invariant(
            $"{index + 1},{month.Start:F3},{month.Memory:F0},{month.Disk:F3},{month.Archive:F3},{month.Items}"));
        var folder = Directory.CreateDirectory(Path.Combine(SampleProcess.RepositoryRoot, "artifacts", "years"));
        File.WriteAllLines(Path.Combine(folder.FullName, file), ["month,start in s,memory in MB,log in MB,archive in MB,items", .. rows]);
    }

    /// <summary>Compares the two halves of the later months. Fails if the figure rises half as fast as the store's age does.</summary>
    private void AssertLevel(string name, Func<MonthFigures, double> figure)
    {
        var level = _months[GrowingMonths..];
        Assert.Single(level.DistinctBy(static month => month.Items));

        var half = level.Count / 2;
        double[] values = [.. level.Select(figure)];
        var rise = (Median(values[half..]) / Median(values[..half])) - 1;
        var riseOfAge = half / (GrowingMonths + ((half + 1) / 2.0));
        Assert.True(rise < riseOfAge / 2, $"The {name} keeps growing: {string.Join(", ", _months.Select(figure))}");
    }
}

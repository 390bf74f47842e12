using System.IO.Compression;
using Microsoft.Playwright;
using ReleaseProgram;

namespace Scuttlegen.Browser.Tests;

/// <summary>The one database in which a released device kept all its rooms, with a checkpoint, tables, reasons and summaries.</summary>
public sealed class ReleasedDepotTests(Chromium chromium) : IDisposable
{
    private const string FileName = "depots-indexeddb.zip";
    private const string DatabasesFile = "databases.json";
    private const string DescriptionFile = "device.txt";

    private static readonly string Released = Path.Combine(AppContext.BaseDirectory, "Released");
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-released-depots-");

    public static TheoryData<string> Versions =>
        [.. new DirectoryInfo(Released).EnumerateFiles(FileName, SearchOption.AllDirectories).Select(static file => file.Directory!.Name)];

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Versions))]
    public Task The_database_of_a_release_opens_offline_and_then_sends_its_work(string version) =>
        CheckAsync(Path.Combine(Released, version, FileName));

    /// <summary><c>eng/freeze-release.sh</c> runs this, and names the folder that gets the file.</summary>
    [Fact]
    [Trait("Run", "ByHand")]
    public async Task The_database_of_this_version_can_be_put_back()
    {
        var folder = _folder.CreateSubdirectory("recorded").FullName;
        await using (var host = new DepotHost(folder, database: null) { Time = new PastClock() })
        await using (var user = await chromium.NewUserAsync())
        {
            var page = await StartAsync(host, user);
            await RunAsync(page, host, "work");
            await DepotBackup.WhenShownAsync(host, DepotBackup.Settled("Accepted", left: 8));
            await host.FillAsync(Site.PlainRoom);
            await DepotBackup.UntilAsync(
                async () => (await RunAsync(page, host, "sync")).Contains("harbour has a cut: True"), static () => "A checkpoint is made.");
            host.IsReachable = false;
            await RunAsync(page, host, "leave pending");
            File.WriteAllLines(Path.Combine(folder, DescriptionFile), await RunAsync(page, host, step: null));
            File.WriteAllText(Path.Combine(folder, DatabasesFile), await page.EvaluateAsync<string>(ReleasedDatabaseTests.ReadAll));
        }

        var zip = Path.Combine(Environment.GetEnvironmentVariable("SCUTTLEGEN_RELEASE_FOLDER") ?? _folder.FullName, FileName);
        ZipFile.CreateFromDirectory(folder, zip);
        await CheckAsync(zip);
    }

    private static async Task<IPage> StartAsync(DepotHost host, IBrowserContext user)
    {
        host.ConfigureBuilder = ReleasedRoomsTests.AddPage;
        host.ConfigureApplication = ReleasedRoomsTests.ServePage;
        await host.StartAsync();
        return await ReleasedRoomsTests.OpenTabAsync(host.Origin, user);
    }

    private static Task<string[]> RunAsync(IPage page, DepotHost host, string? step) => page.EvaluateAsync<string[]>(
        "all => DotNet.invokeMethodAsync('ReleasePage', 'RunDepotAsync', ...all)",
        new object?[] { host.Address, Convert.ToHexString(Identities.SeedOf(101)), host.Time is PastClock, step });

    private async Task CheckAsync(string zip)
    {
        var folder = _folder.CreateSubdirectory("restored").FullName;
        ZipFile.ExtractToDirectory(zip, folder);
        await using var host = new DepotHost(folder, database: null) { IsReachable = false };
        await using var user = await chromium.NewUserAsync();
        var page = await StartAsync(host, user);
        await page.EvaluateAsync(ReleasedDatabaseTests.WriteAll, File.ReadAllText(Path.Combine(folder, DatabasesFile)));
        var offline = await RunAsync(page, host, step: null);
        Assert.Equal(File.ReadAllLines(Path.Combine(folder, DescriptionFile)), offline);
        Assert.Equal(["harbour counts: 1 pending, 2 rejected", "mill counts: 1 pending, 2 rejected"], offline[..2]);

        // The host's rooms are copies, so they have paused.
        await host.ResumeAsync();
        host.IsReachable = true;
        var online = await RunAsync(page, host, "sync");
        Assert.Equal(["harbour counts: 0 pending, 2 rejected", "mill counts: 0 pending, 2 rejected"], online[..2]);
        await DepotBackup.WhenShownAsync(host, DepotBackup.Settled("Pending", left: 7));
    }
}

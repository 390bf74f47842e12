using System.IO.Compression;
using System.Reflection;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Playwright;
using ReleaseProgram;

namespace Scuttlegen.Browser.Tests;

/// <summary>The rooms that a released device left in IndexedDB, with pending and rejected work, beside the folder of its host.</summary>
public sealed class ReleasedRoomsTests(Chromium chromium) : IDisposable
{
    private const string FileName = "rooms-indexeddb.zip";
    private const string DatabasesFile = "databases.json";
    private const string DescriptionFile = "device.txt";

    private static readonly string Released = Path.Combine(AppContext.BaseDirectory, "Released");
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-released-rooms-");

    public static TheoryData<string> Versions =>
        [.. new DirectoryInfo(Released).EnumerateFiles(FileName, SearchOption.AllDirectories).Select(static file => file.Directory!.Name)];

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Versions))]
    public Task The_rooms_of_a_release_open_offline_and_then_send_their_work(string version) =>
        CheckAsync(Path.Combine(Released, version, FileName));

    /// <summary><c>eng/freeze-release.sh</c> runs this, and names the folder that gets the file.</summary>
    [Fact]
    [Trait("Run", "ByHand")]
    public async Task The_rooms_of_this_version_can_be_put_back()
    {
        var folder = _folder.CreateSubdirectory("recorded").FullName;
        await using (var host = new SiteHost(folder, database: null) { Time = new PastClock() })
        await using (var user = await chromium.NewUserAsync())
        {
            var page = await StartAsync(host, user);
            await SiteBackup.WorkAsync(host, step => RunAsync(page, host, step));
            File.WriteAllLines(Path.Combine(folder, DescriptionFile), await RunAsync(page, host, step: null));
            File.WriteAllText(Path.Combine(folder, DatabasesFile), await page.EvaluateAsync<string>(ReleasedDatabaseTests.ReadAll));
        }

        var zip = Path.Combine(Environment.GetEnvironmentVariable("SCUTTLEGEN_RELEASE_FOLDER") ?? _folder.FullName, FileName);
        ZipFile.CreateFromDirectory(folder, zip);
        await CheckAsync(zip);
    }

    /// <summary>Starts the host, and opens the page that it serves.</summary>
    internal static async Task<IPage> StartAsync(SiteHost host, IBrowserContext user)
    {
        host.ConfigureBuilder = AddPage;
        host.ConfigureApplication += ServePage;
        await host.StartAsync();
        return await OpenTabAsync(host, user);
    }

    internal static void AddPage(WebApplicationBuilder builder)
    {
        var assets = typeof(ReleasedRoomsTests).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .Single(static attribute => attribute.Key == "ReleasePageAssets").Value;
        builder.WebHost.UseSetting(WebHostDefaults.StaticWebAssetsKey, assets).UseStaticWebAssets();
    }

    internal static void ServePage(WebApplication site) => site.UseStaticFiles(new StaticFileOptions { ServeUnknownFileTypes = true });

    internal static Task<IPage> OpenTabAsync(SiteHost host, IBrowserContext user) => OpenTabAsync(host.Origin, user);

    internal static async Task<IPage> OpenTabAsync(Uri origin, IBrowserContext user)
    {
        var page = await user.NewPageAsync();
        await page.GotoAsync($"{origin}index.html");
        await page.EvaluateAsync("() => Blazor.start()");
        return page;
    }

    internal static Task<string[]> RunAsync(IPage page, SiteHost host, string? step) => page.EvaluateAsync<string[]>(
        "all => DotNet.invokeMethodAsync('ReleasePage', 'RunAsync', ...all)",
        new object?[] { host.Address, Convert.ToHexString(Identities.SeedOf(101)), host.Time is PastClock, step });

    private async Task CheckAsync(string zip)
    {
        var folder = _folder.CreateSubdirectory("restored").FullName;
        ZipFile.ExtractToDirectory(zip, folder);
        await using var host = new SiteHost(folder, database: null) { IsReachable = false };
        await using var user = await chromium.NewUserAsync();
        var page = await StartAsync(host, user);
        await page.EvaluateAsync(ReleasedDatabaseTests.WriteAll, File.ReadAllText(Path.Combine(folder, DatabasesFile)));
        var offline = await RunAsync(page, host, step: null);
        Assert.Equal(File.ReadAllLines(Path.Combine(folder, DescriptionFile)), offline);
        Assert.Equal(["harbour counts: 4 pending, 2 rejected", "mill counts: 4 pending, 2 rejected"], offline[..2]);

        // The host's rooms are copies, so they have paused.
        await host.ResumeAsync();
        host.IsReachable = true;
        var online = await RunAsync(page, host, "sync");
        Assert.Equal(["harbour counts: 0 pending, 2 rejected", "mill counts: 0 pending, 2 rejected"], online[..2]);
        var hosted = await host.DescribeAsync();
        Assert.Empty(hosted.Except(offline));
        Assert.Equal(4, hosted.Count(static line => line.Contains(" photo: ", StringComparison.Ordinal)));
    }
}

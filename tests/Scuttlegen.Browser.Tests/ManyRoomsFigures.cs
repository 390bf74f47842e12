using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using ReleaseProgram;
using Scuttlegen.Rooms;
using static Scuttlegen.Browser.Tests.OneDeviceTests;

namespace Scuttlegen.Browser.Tests;

/// <summary>Prints what many small rooms cost a browser: their first sync, and then a start that opens one of them.</summary>
[Trait("Run", "ByHand")]
public sealed class ManyRoomsFigures(Chromium chromium) : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-many-rooms-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(1)]
    [InlineData(100)]
    [InlineData(1000)]
    public async Task Small_rooms(int count)
    {
        RoomHost<Site> rooms = null!;
        await using var host = new SiteHost(_folder.FullName, database: null);
        host.ConfigureApplication = application => rooms = application.Services.GetRequiredService<RoomHost<Site>>();
        await using var user = await chromium.NewLastingUserAsync();
        var tab = await ReleasedRoomsTests.StartAsync(host, user);
        for (var i = 0; i < count; i++)
        {
            await rooms.CreateAsync($"r{i}", TestContext.Current.CancellationToken);
            await host.AddAsync($"r{i}", "Rust");
        }

        await MeasureAsync(tab, "Follow", count);
        for (var start = 0; start < 3; start++) await MeasureAsync(await ReleasedRoomsTests.OpenTabAsync(host, user), "Peek", "r0");

        async Task MeasureAsync(IPage page, params object[] call)
        {
            await CallAsync<object>(page, "Begin", host.Address, Convert.ToHexString(Identities.SeedOf(101)), false);
            var browser = await user.NewCDPSessionAsync(page);
            await browser.SendAsync("Performance.enable", new() { ["timeDomain"] = "threadTicks" });
            var watch = Stopwatch.StartNew();
            var before = Environment.CpuUsage.TotalTime;
            var result = await CallAsync<object>(page, call);
            var tasks = (await browser.SendAsync("Performance.getMetrics"))!.Value.GetProperty("metrics").EnumerateArray()
                .Single(static metric => metric.GetProperty("name").GetString() == "TaskDuration").GetProperty("value").GetDouble();
            TestContext.Current.TestOutputHelper!.WriteLine(
                $"{count} rooms, {call[0]} ({result}): {watch.Elapsed.TotalSeconds:F2} s; processor time of the page {tasks:F2} s, "
                + $"of the host {(Environment.CpuUsage.TotalTime - before).TotalSeconds:F2} s");
            await page.CloseAsync();
        }
    }
}

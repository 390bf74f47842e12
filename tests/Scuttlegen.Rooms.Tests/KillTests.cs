using System.Collections.Concurrent;
using System.Globalization;
using Microsoft.EntityFrameworkCore;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class KillTests
{
    [Fact, Slow]
    public Task A_host_that_is_killed_loses_nothing() => KillAsync(devices: 4, rooms: 6, writes: 12, kills: 3);

    [Fact]
    [Trait("Run", "ByHand")]
    public Task A_host_with_many_devices_that_is_killed_loses_nothing() => KillAsync(devices: 50, rooms: 200, writes: 40, kills: 10);

    private static async Task KillAsync(int devices, int rooms, int writes, int kills)
    {
        await using var company = new Company();
        string[] names = [.. Enumerable.Range(0, rooms).Select(static number => $"site-{number}")];
        await company.StartAsync(names);
        await company.StopAsync();
        await using var office = KilledHost.OpenOffice(company.Folder);
        await office.Database.EnsureCreatedAsync(Soon);
        var (total, acknowledged) = (devices * writes, new ConcurrentDictionary<string, (string Room, int Number)>());
        var host = await KilledHost.StartAsync(company);
        try
        {
            var writing = Task.WhenAll(Enumerable.Range(0, devices).Select(WriteAsync));
            for (var kill = 1; kill <= kills; kill++)
            {
                await Waiting.UntilAsync(() => acknowledged.Count >= total * kill / (kills + 1) || writing.IsCompleted);
                host.Kill();
                await host.WaitForExitAsync(Soon);
                host.Dispose();
                host = await KilledHost.StartAsync(company);
            }

            await writing;

            // No device is connected any more. The host has to find the unfinished rooms by itself.
            host.Kill();
            await host.WaitForExitAsync(Soon);
            host.Dispose();
            host = await KilledHost.StartAsync(company);
            await Waiting.UntilAsync(async () => await office.Findings.CountAsync(static row => row.Report > 0) == total);
        }
        finally
        {
            host.Kill();
            await host.WaitForExitAsync(Soon);
            host.Dispose();
        }

        await company.StartAsync();
        var rows = await office.Findings.AsNoTracking().ToListAsync(Soon);
        Assert.Equal(Enumerable.Range(1, total), rows.Select(static row => (int)row.Report).Order());
        Assert.Equal(total, await office.Reports.CountAsync(Soon));
        foreach (var room in names)
        {
            var site = await company.Host.ReadAsync(room, Soon);
            Assert.Equal(Office.RowsOf(room, site).ToHashSet(), rows.Where(row => row.Room == room).ToHashSet());
            Assert.All(site.Findings, finding => Assert.Equal((room, finding.Number), acknowledged[finding.Text]));
        }

        async Task WriteAsync(int device)
        {
            var random = new Random(device);
            await using var set = company.Device(string.Create(CultureInfo.InvariantCulture, $"user{device}-phone"));
            for (var write = 0; write < writes; write++)
            {
                var (room, text) = (names[random.Next(rooms)], $"{device}.{write}");
                await using var lease = await set.OpenAsync(room, Soon);
                Assert.Null(await lease.Store.DecideAsync(new Found(text)));
                acknowledged[text] = (room, lease.Store.ConfirmedState.Findings.Single(finding => finding.Text == text).Number);
            }
        }
    }
}

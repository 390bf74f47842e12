using System.Diagnostics;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

/// <summary>Prints the figures of a host, for <c>docs/reference/benchmarks.md</c>. Run each method alone, with live output.</summary>
[Trait("Run", "ByHand")]
public sealed class RoomFigures(ITestOutputHelper output)
{
    private const int Stored = 100_000, Open = 2000, Updates = 1000;

    [Fact]
    public Task Many_rooms() => PrintIdleAsync(Stored);

    [Fact]
    public Task Idle_rooms() => PrintIdleAsync(Open);

    [Fact]
    public async Task Opening()
    {
        const int Rooms = 20, Rounds = 11;
        await using var company = new Company { Configure = static (rooms, _) => rooms.Limit(maxOpen: 1) };
        await company.StartAsync([.. Enumerable.Range(0, Rooms).Select(static number => $"site-{number}")]);
        for (var number = 0; number < Rooms * Updates; number++)
            await company.Host.DispatchAsync($"site-{number / Updates}", new Found($"finding {number}"), Soon);
        var times = new List<double>();
        for (var number = 0; number < Rooms * Rounds; number++)
        {
            var watch = Stopwatch.StartNew();
            Assert.Equal(Updates, (await company.Host.ReadAsync($"site-{number % Rooms}", Soon)).Findings.Count);
            if (number >= Rooms) times.Add(watch.Elapsed.TotalMilliseconds);
        }

        times.Sort();
        output.WriteLine($"close one and open one: median {times[times.Count / 2]:0.0} ms, 99 % {times[times.Count * 99 / 100]:0.0} ms");
    }

    [Fact]
    public async Task Effects()
    {
        const int Count = 200_000;
        var (handled, done) = (0, new TaskCompletionSource());
        await using var company = new Company();
        company.Configure = (rooms, _) =>
            rooms.OnConfirmed<Dropped>("empty", _ => Task.FromResult(++handled == Count && done.TrySetResult()));
        await company.StartAsync("site");
        using var use = await company.Host.Rooms.UseAsync("site", isVisit: true, Soon);
        var watch = Stopwatch.StartNew();
        for (var number = 0; number < Count; number++) ((SiteStore)use.Room.Store).Dispatch(new Dropped(""));
        await done.Task.WaitAsync(Soon);
        output.WriteLine($"dispatched, confirmed and handled: {Count / watch.Elapsed.TotalSeconds:N0} a second");
    }

    private async Task PrintIdleAsync(int stored)
    {
        await using var company = new Company { Configure = static (rooms, _) => rooms.Limit(Open, TimeSpan.FromHours(1)) };
        await company.StartAsync([.. Enumerable.Range(0, stored).Select(static number => $"site-{number}")]);
        await company.StopAsync();
        await company.StartAsync();
        await PrintAsync($"{stored} closed rooms");
        for (var number = 0; number < Open; number++) await company.Host.DispatchAsync($"site-{number}", new Found("rust"), Soon);
        Assert.Equal(Open, company.Host.Rooms.Count);
        await PrintAsync($"{Open} of them open");
    }

    private async Task PrintAsync(string what)
    {
        // The work that follows an opening, and the compiling of its code, are not part of the figure.
        await Task.Delay(TimeSpan.FromSeconds(30), Soon);
        var before = Environment.CpuUsage.TotalTime;

        // A resting room takes one turn in this time.
        var period = TimeSpan.FromSeconds(16);
        await Task.Delay(period, Soon);
        var load = (Environment.CpuUsage.TotalTime - before) / period;
        var files = Directory.GetFileSystemEntries("/proc/self/fd").Length;
        output.WriteLine($"{what}: {Environment.WorkingSet >> 20} MiB, {files} handles, {load:P1} of a core while idle");
    }
}

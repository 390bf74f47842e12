using System.Globalization;
using Microsoft.Playwright;

namespace Canvas.Tests;

/// <summary>Ten peers draw at once while a browser shows it. These run only if they are asked for.</summary>
[Trait("Run", "ByHand")]
public sealed class CrowdTests(Chromium chromium)
{
    private const int Peers = 10;
    private const string ShowsAll = "count => document.getElementById('sheet').dataset.pieces == count";

    /// <summary>Strokes whose ends are far apart, so that no name covers another.</summary>
    private static readonly int[] RestingPlaces = [2, 17, 28, 38, 58, 60, 69, 73, 79, 92];

    [Fact(Explicit = true)]
    public async Task The_picture_in_the_readme_is_drawn_by_ten_peers()
    {
        await using var user = await chromium.NewUserAsync(new() { ViewportSize = new() { Width = 1160, Height = 830 } });
        await using var studio = new Studio();
        var artist = await studio.EnterAsync(user);
        await using var crowd = await Crowd.JoinAsync(await studio.OpensAsync(), Peers);
        await crowd.DrawAsync(Landscape.Strokes, 6, TimeSpan.FromMilliseconds(40));
        await artist.Page.WaitForFunctionAsync(ShowsAll, 6 * Landscape.Strokes.Count);
        for (var peer = 0; peer < Peers; peer++)
        {
            var hand = crowd.Point(peer, Landscape.Strokes[RestingPlaces[peer]]);
            await artist.SeesHandAsync(hand.Name, (float)hand.Place!.X / Drawing.Width, (float)hand.Place.Y / Drawing.Height);
        }

        await artist.Page.ScreenshotAsync(new() { Path = Path.Combine(SampleProcess.RepositoryRoot, "docs/images/canvas.png") });
    }

    /// <summary>
    /// Prints how smooth the page stays. The time between frames also depends on what else the machine does, the processor time does not.
    /// </summary>
    [Theory(Explicit = true)]
    [InlineData(3, 8)]
    [InlineData(30, 1)]
    public async Task Figures(int strokesPerSecondAndPeer, int pieces)
    {
        const int Seconds = 10;
        await using var user = await chromium.NewUserAsync(new() { ViewportSize = new() { Width = 1200, Height = 860 } });
        await using var studio = new Studio();
        var page = (await studio.EnterAsync(user)).Page;
        await using var crowd = await Crowd.JoinAsync(await studio.OpensAsync(), Peers);
        var strokes = Enumerable.Range(0, Peers * strokesPerSecondAndPeer * Seconds).Select(Scribble).ToList();

        var cpu = await page.Context.NewCDPSessionAsync(page);
        await cpu.SendAsync("Performance.enable", new() { ["timeDomain"] = "threadTicks" });
        var before = await ReadBusyTimeAsync(cpu);
        await page.EvaluateAsync("""
            () => {
              window.frameTimes = [];
              let last = performance.now();
              requestAnimationFrame(function next(now) { frameTimes.push(now - last); last = now; requestAnimationFrame(next); });
            }
            """);
        await crowd.DrawAsync(strokes, pieces, TimeSpan.FromSeconds(1.0 / strokesPerSecondAndPeer / pieces));
        var frames = (await page.EvaluateAsync<double[]>("() => frameTimes")).Order().ToArray();
        var busy = await ReadBusyTimeAsync(cpu) - before;
        await page.WaitForFunctionAsync(ShowsAll, pieces * strokes.Count);
        TestContext.Current.TestOutputHelper!.WriteLine(string.Create(CultureInfo.InvariantCulture, $"""
            {Peers} peers, {strokesPerSecondAndPeer} strokes a second each, {pieces} pieces a stroke;
            {frames.Length} frames in {frames.Sum() / 1000:0.0} s: median {frames[frames.Length / 2]:0.0} ms,
            95 % {frames[frames.Length * 95 / 100]:0.0} ms, 99 % {frames[frames.Length * 99 / 100]:0.0} ms, longest {frames[^1]:0} ms;
            processor time of the page's thread: {1000 * busy / Seconds / 60:0.0} ms a frame, at 60 frames a second
            """));
    }

    /// <summary>Returns how long the page's thread has had the processor, in seconds.</summary>
    private static async Task<double> ReadBusyTimeAsync(ICDPSession session)
    {
        var answer = await session.SendAsync("Performance.getMetrics");
        return answer!.Value.GetProperty("metrics").EnumerateArray()
            .Single(metric => metric.GetProperty("name").GetString() == "TaskDuration").GetProperty("value").GetDouble();
    }

    private static Stroke Scribble(int number)
    {
        var (x, y) = (100 + number * 137 % 1400, 100 + number * 211 % 800);
        var points = Enumerable.Range(0, 25).SelectMany(i => new[] { (short)(x + 4 * i), (short)(y + 40 * Math.Sin(i * .5)) });
        return new Stroke(number * 7919 % 0xFFFFFF, 4, [.. points]);
    }
}

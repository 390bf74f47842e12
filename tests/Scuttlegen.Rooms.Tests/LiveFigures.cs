using System.Diagnostics;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Scuttlegen.Attachments;
using Scuttlegen.Sync;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

/// <summary>Prints the figures of presence and attachments, for <c>docs/reference/benchmarks.md</c>. Run each method alone.</summary>
[Trait("Run", "ByHand")]
public sealed class LiveFigures(ITestOutputHelper output)
{
    [Fact]
    public async Task Pointer()
    {
        await using var company = await new Company().StartAsync("site");
        await using var ann = company.Device("ann-laptop");
        await using var bob = company.Device("bob-laptop");
        using var moving = (await ann.OpenAsync("site", Soon)).Store.Join(new Looking("0"));
        using var watching = (await bob.OpenAsync("site", Soon)).Store.Join(new Looking(""));
        await Waiting.UntilAsync(() => watching.Others.Length == 1);

        // A move has arrived when it or a later one shows.
        var (movedAt, delays) = (new long[1000], new List<double>());
        using var subscription = watching.SubscribeToOthers(others =>
        {
            var shown = int.Parse(others[0].Value.At, provider: null);
            while (delays.Count < shown) delays.Add(Stopwatch.GetElapsedTime(movedAt[delays.Count]).TotalMilliseconds);
        });
        using var frames = new PeriodicTimer(TimeSpan.FromMilliseconds(16));
        for (var move = 0; move < movedAt.Length && await frames.WaitForNextTickAsync(Soon); move++)
        {
            movedAt[move] = Stopwatch.GetTimestamp();
            moving.Set(new Looking($"{move + 1}"));
        }

        await Waiting.UntilAsync(() => delays.Count == movedAt.Length);
        var sorted = delays.Skip(100).Order().ToList();
        output.WriteLine($"median {sorted[sorted.Count / 2]:0} ms, 99 % {sorted[sorted.Count * 99 / 100]:0} ms, worst {sorted[^1]:0} ms");
    }

    [Fact]
    public async Task Transfer()
    {
        const long Length = 1L << 30;
        await using var company = new Company { ConfigureDevices = static options => options with { MaxAttachmentBytes = 2 * Length } };
        company.Configure = (rooms, _) => rooms.UseAttachmentFolder(Path.Combine(company.Folder, "files")).LimitAttachments(Length);
        await company.StartAsync("site");
        await using var ann = company.Device("ann-laptop");
        await using var bob = company.Device("bob-laptop");
        var (ofAnn, ofBob) = ((await ann.OpenAsync("site", Soon)).Store.Attachments, (await bob.OpenAsync("site", Soon)).Store.Attachments);

        // The first round loads and compiles the code.
        foreach (var length in (long[])[Length / 16, Length])
        {
            await using var file = File.Create(Path.Combine(company.Folder, "original"));
            for (var noise = Attachments.Files.Draw(1 << 20); file.Length < length;) await file.WriteAsync(noise, Soon);
            file.Flush(flushToDisk: true);
            Attachment added = default;
            await MeasureAsync("add", file, async () => added = await ofAnn.AddAsync(file, Soon));
            await MeasureAsync("upload", file, () => ofAnn.WhenUploadedAsync(added, cancellationToken: Soon));
            await MeasureAsync("fetch and pin", file, () => ofBob.PinAsync(added, cancellationToken: Soon));
            await MeasureAsync("plain upload to Kestrel", file, () => UploadPlainlyAsync(file, Path.Combine(company.Folder, "copy")));
        }
    }

    private async Task MeasureAsync(string name, Stream file, Func<Task> work)
    {
        var length = file.Length;
        file.Position = 0;
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive);
        var (memory, allocated, processor) = (Environment.WorkingSet, GC.GetTotalAllocatedBytes(), Environment.CpuUsage);
        var (most, watch) = (memory, Stopwatch.StartNew());
        using (new Timer(_ => most = Math.Max(most, Environment.WorkingSet), null, 0, 20)) await work();
        output.WriteLine(
            $"{length >> 20} MiB, {name}: {length / 1e6 / watch.Elapsed.TotalSeconds:0} MB/s, {(most - memory) >> 20} MiB more memory, "
            + $"{(GC.GetTotalAllocatedBytes() - allocated) >> 20} MiB allocated, "
            + $"{(Environment.CpuUsage.TotalTime - processor.TotalTime).TotalSeconds:0.0} s of processor time");
    }

    private static async Task UploadPlainlyAsync(Stream file, string path)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(static kestrel =>
        {
            kestrel.Limits.MaxRequestBodySize = null;
            kestrel.Listen(IPAddress.Loopback, 0);
        });
        await using var server = builder.Build();
        server.Run(async (HttpContext context) =>
        {
            await using var copy = File.Create(path);
            await context.Request.Body.CopyToAsync(copy, 1 << 20, Soon);
            copy.Flush(flushToDisk: true);
        });
        await server.StartAsync(Soon);
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var content = new StreamContent(file, 1 << 20);
        (await client.PutAsync(new Uri(server.Urls.Single()), content, Soon)).EnsureSuccessStatusCode();
    }
}

using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.IO.Compression;
using System.Net.Http.Headers;

namespace ReleaseProgram;

/// <summary>What other programs rely on at a host of rooms, a fact in each line. Later releases may add facts.</summary>
public static class SiteTour
{
    /// <summary>The host's metrics, and its route for whole files.</summary>
    public static async Task<IReadOnlyList<string>> ListAsync()
    {
        var folder = Directory.CreateTempSubdirectory("scuttlegen-site-tour-");
        try
        {
            await using var host = new SiteHost(folder.FullName, database: null);
            await host.StartAsync();
            await using var device = new SqliteSiteDevice(host.Address, "ann", 2, folder.FullName, host.Time);
            var path = $"/sites/{Site.PlainRoom}/files/{await device.UploadAsync(Site.PlainRoom, "Photo")}";
            using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = host.Origin };
            List<string> facts = [.. ListMetrics(), $"GET {path}, signed out: {HostingTour.Describe(await http.GetAsync(path))}"];
            http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", "ann");
            facts.Add($"GET {path}: {HostingTour.Describe(await http.GetAsync(path))}");
            http.DefaultRequestHeaders.Range = new RangeHeaderValue(1, 3);
            facts.Add($"GET {path}, bytes 1 to 3: {await http.GetStringAsync(path)}");
            return facts;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Adds the commands for attachments to a tour of the tool, if its release has a host.</summary>
    public static async Task AddFilesAsync(ToolTour tour)
    {
        var backup = tour.PathOf(SiteBackup.OfFolder + ".zip");
        if (!File.Exists(backup)) return;
        ZipFile.ExtractToDirectory(backup, tour.PathOf("host"));
        foreach (var command in new[] { "files list @host/photos --json", "files verify @host/photos --json" })
        {
            var (code, output) = await tour.RunAsync(command);
            tour.Note(command, $"exit code {code}");
            tour.NoteJson(command, output);
        }
    }

    private static IEnumerable<string> ListMetrics()
    {
        var facts = new ConcurrentQueue<string>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (!instrument.Name.StartsWith("scuttlegen.rooms.", StringComparison.Ordinal)) return;
            var kind = instrument.GetType().Name.Split('`')[0].Replace("Observable", "");
            facts.Enqueue($"{instrument.Name} of the meter {instrument.Meter.Name}: {kind} in {instrument.Unit}");
        };
        listener.Start();
        return facts.Distinct().Order(StringComparer.Ordinal);
    }
}

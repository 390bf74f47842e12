using System.Collections.Concurrent;
using System.Diagnostics;
using System.IO.Compression;

namespace ReleaseProgram;

/// <summary>Writes a ZIP file with all that a host and its devices have stored, and a text that says what is in it.</summary>
public static class SiteBackup
{
    public const string OfFolder = "rooms-folder";
    public const string OfPostgres = "rooms-postgres";

    /// <summary>The dump of PostgreSQL, in the ZIP file.</summary>
    public const string DumpFile = "dump.sql";

    /// <summary>The number of Ann's device, which has confirmed, rejected and pending work.</summary>
    public const int WorkingDevice = 2;

    /// <summary>The number of Ben's device, which was removed.</summary>
    public const int LostDevice = 3;

    /// <summary>The content of a file that the host has erased.</summary>
    public const string ErasedContent = "Erased";

    /// <summary>Leaves a device with confirmed, rejected and pending work in both rooms, and the host unreachable.</summary>
    /// <param name="host">A <see cref="SiteHost"/> of any release.</param>
    /// <param name="run">Starts the device, calls <see cref="SiteDevice.RunAsync"/>, and stops it.</param>
    public static async Task WorkAsync(dynamic host, Func<string, Task> run)
    {
        await run("work");
        host.IsReachable = false;
        await run("draft");
        foreach (var room in Site.Rooms) await host.BanAsync(room, SiteDevice.Draft);
        host.IsReachable = true;
        await run("sync");
        if (!await host.CutAsync(Site.PlainRoom, true)) throw new InvalidOperationException("There was nothing to cut.");
        await host.AddAsync(Site.PlainRoom, "Dent");
        await run("sync");
        host.IsReachable = false;
        await run("leave pending");
    }

    /// <param name="path">The path of both files, without the extension.</param>
    /// <param name="database">An empty database, which the environment also names to <c>pg_dump</c>; or <see langword="null"/>.</param>
    public static async Task WriteAsync(string path, string? database)
    {
        var folder = Directory.CreateTempSubdirectory("scuttlegen-sites-").FullName;
        try
        {
            var lines = await FillAsync(folder, database);
            if (database is not null) await File.WriteAllLinesAsync(Path.Combine(folder, DumpFile), await DumpAsync());
            ZipFile.CreateFromDirectory(folder, path + ".zip");
            await File.WriteAllLinesAsync(path + ".txt", [.. lines, .. await FinishAsync(folder, database)]);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>In each room, one effect has handled all findings. The other one has failed, and is two findings behind.</summary>
    private static async Task<string[]> FillAsync(string folder, string? database)
    {
        var calls = new ConcurrentQueue<string>();
        await using var host = new SiteHost(folder, database) { Time = new PastClock() };
        host.Handle = (call, _, _) =>
        {
            calls.Enqueue(call);
            return call.Split(' ') is [SiteHost.Mail, _, "Leak" or "Crack"] ? throw new IOException("No mail.") : Task.CompletedTask;
        };
        await host.StartAsync();
        await LoseDeviceAsync(host, folder);
        await WorkAsync(host, async step =>
        {
            await using var working = OpenDevice(host, folder);
            await working.RunAsync(step);
        });
        foreach (var room in Site.Rooms)
        {
            await host.AddAsync(room, "Leak");
            await host.AddAsync(room, "Crack");
            string[] last = [$"{SiteHost.Mail} {room} Leak", $"{SiteHost.Audit} {room} Crack"];
            await Waiting.UntilAsync(
                () => last.All(calls.Contains) && host.ReadRows(room) is [.., "Crack"], () => string.Join(", ", calls));
        }

        await using var device = OpenDevice(host, folder);
        return
        [
            .. Label("host", await host.DescribeAsync()),
            .. Label("devices of ann", await host.DevicesOfAsync("ann")),
            .. Label("device", await device.DescribeAsync()),
        ];
    }

    private static async Task LoseDeviceAsync(SiteHost host, string folder)
    {
        string file;
        await using (var lost = new SqliteSiteDevice(host.Address, "ben", LostDevice, folder, host.Time))
            file = await lost.UploadAsync(Site.PlainRoom, ErasedContent);
        if (!await host.EraseAsync(Site.PlainRoom, file)) throw new InvalidOperationException("The host has not erased the file.");
        await host.RemoveDeviceAsync(LostDevice);
    }

    /// <summary>Notes how this release finishes the work in the backup: the effects with their keys, and the resulting states.</summary>
    private static async Task<string[]> FinishAsync(string folder, string? database)
    {
        var calls = new ConcurrentDictionary<string, string>();
        await using var host = new SiteHost(folder, database) { Handle = (call, key, _) => Task.FromResult(calls[call] = key) };
        await host.StartAsync();
        await using var device = OpenDevice(host, folder);
        await device.RunAsync("sync");
        await Waiting.UntilAsync(
            () => calls.Keys.Count(static call => call.EndsWith(" Pending", StringComparison.Ordinal)) == 2 * Site.Rooms.Length,
            () => string.Join(", ", calls.Keys));
        return
        [
            .. Label("effect", calls.Select(static call => $"{call.Key} {call.Value}").Order(StringComparer.Ordinal)),
            .. Label("finished", await host.DescribeAsync()),
        ];
    }

    private static SqliteSiteDevice OpenDevice(SiteHost host, string folder) => new(host.Address, "ann", WorkingDevice, folder, host.Time);

    private static IEnumerable<string> Label(string label, IEnumerable<string> lines) => lines.Select(line => $"{label}: {line}");

    /// <summary>Plain SQL, without the commands of psql and the settings that only some versions of the server know.</summary>
    private static async Task<IEnumerable<string>> DumpAsync()
    {
        string[] arguments = ["--schema=scuttlegen", "--inserts", "--no-owner", "--encoding=UTF8"];
        using var dump = Process.Start(new ProcessStartInfo("pg_dump", arguments) { RedirectStandardOutput = true })!;
        var sql = await dump.StandardOutput.ReadToEndAsync();
        await dump.WaitForExitAsync();
        if (dump.ExitCode != 0) throw new IOException($"pg_dump has ended with the code {dump.ExitCode}.");
        return sql.Split('\n').Where(static line => !line.StartsWith('\\') && !line.StartsWith("SET ", StringComparison.Ordinal));
    }
}

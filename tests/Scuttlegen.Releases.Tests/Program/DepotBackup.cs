using System.Diagnostics;
using System.IO.Compression;

namespace ReleaseProgram;

/// <summary>Writes a ZIP file with all that a <see cref="DepotHost"/> and its devices have stored, and a text that describes it.</summary>
public static class DepotBackup
{
    public const string OfFolder = "depots-folder";
    public const string OfPostgres = "depots-postgres";

    /// <summary>The number of Ann's device, which has accepted, rejected and pending work, and has heard of a deleted room.</summary>
    public const int WorkingDevice = 2;

    /// <summary>The number of a device that still holds the deleted room. Its user is Ben.</summary>
    public const int AbsentDevice = 3;

    /// <summary>The number of the device of Cleo, who was deleted.</summary>
    public const int DeletedDevice = 4;

    /// <summary>The number of the device of Dan, whose claims were replaced.</summary>
    public const int DismissedDevice = 5;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    /// <param name="path">The path of both files, without the extension.</param>
    /// <param name="database">A database, which the environment also names to <c>pg_dump</c>; or <see langword="null"/>.</param>
    public static async Task WriteAsync(string path, string? database)
    {
        var folder = Directory.CreateTempSubdirectory("scuttlegen-depots-").FullName;
        try
        {
            await BeginAsync(folder, database);
            if (database is null) await File.WriteAllBytesAsync(Path.Combine(folder, DepotHost.Place, "restored"), []);
            var lines = await LeaveWorkAsync(folder, database);
            await using (var stopped = new DepotHost(folder, database)) await stopped.RenameAsync(Site.EncryptedRoom, "Noted");
            if (database is not null) await File.WriteAllLinesAsync(Path.Combine(folder, SiteBackup.DumpFile), await DumpAsync());
            ZipFile.CreateFromDirectory(folder, path + ".zip");
            await File.WriteAllLinesAsync(path + ".txt", [.. lines, .. await FinishAsync(folder, database)]);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Waits until the host and its database show all of these lines, and returns all that they show.</summary>
    /// <param name="host">A <see cref="DepotHost"/> of any release.</param>
    /// <param name="lines">Parts of lines.</param>
    public static async Task<string[]> WhenShownAsync(dynamic host, IEnumerable<string> lines)
    {
        string[] shown = [];
        await UntilAsync(async () => FindMissing(shown = await host.DescribeAsync()) is null, Describe);
        return shown;

        string? FindMissing(string[] all) => lines.FirstOrDefault(part => !all.Any(line => line.Contains(part, StringComparison.Ordinal)));

        string Describe() => $"'{FindMissing(shown)}' in\n{string.Join('\n', shown)}";
    }

    /// <exception cref="TimeoutException">The condition did not hold in time.</exception>
    public static async Task UntilAsync(Func<Task<bool>> condition, Func<string> describe)
    {
        var start = TimeProvider.System.GetTimestamp();
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (!await condition())
        {
            if (TimeProvider.System.GetElapsedTime(start) > Patience)
                throw new TimeoutException($"This did not come about within {Patience}: {describe()}");
            await pace.WaitForNextTickAsync();
        }
    }

    /// <summary>The lines that a host shows once it has charged and projected a reservation in each room, and mirrored the stock.</summary>
    public static IEnumerable<string> Settled(string name, int left) => Site.Rooms.SelectMany(room => new[]
    {
        $"{new ReservationRow(room, name, Charges: 1)}",
        $"{room} parts: {(room == Site.PlainRoom ? 300 : 3)}, the first is {new Part(1, "Part 1", left)}",
    });

    /// <summary>Decisions, a first checkpoint, and the deletion of a room and of a user.</summary>
    private static async Task BeginAsync(string folder, string? database)
    {
        await using var host = new DepotHost(folder, database) { Time = new PastClock() };
        await host.StartAsync();
        await host.CreateAsync(Depot.DeletedRoom);
        foreach (var (user, number) in new[] { ("ben", AbsentDevice), ("cleo", DeletedDevice), ("dan", DismissedDevice) })
        {
            await using var visitor = new SqliteDepotDevice(host.Address, user, number, folder, host.Time);
            await visitor.SyncAsync(number == AbsentDevice ? Depot.DeletedRoom : Site.EncryptedRoom);
        }

        await host.DeleteUserAsync("cleo");
        await host.DismissAsync("dan");
        await using var device = OpenDevice(host, folder);
        await device.SyncAsync(Depot.DeletedRoom);
        await host.DeleteAsync(Depot.DeletedRoom);
        await device.WhenDeletedAsync(Depot.DeletedRoom);
        await device.RunAsync("work");
        await WhenShownAsync(host, Settled("Accepted", left: 8));
        await host.FillAsync(Site.PlainRoom);
        await device.WhenCoveredAsync(Site.PlainRoom, remarks: 10);
        if (!await host.CutAsync(Site.EncryptedRoom)) throw new InvalidOperationException("There was nothing to cut.");
        await device.WhenCoveredAsync(Site.EncryptedRoom, remarks: 0);
    }

    /// <summary>
    /// A checkpoint with a patch. Then each room is left with an effect that has failed after its answer, a decision that fails, an entry
    /// of the schedule, and pending work on the device.
    /// </summary>
    private static async Task<string[]> LeaveWorkAsync(string folder, string? database)
    {
        await using var host = new DepotHost(folder, database) { Time = new PastClock(), Failing = ["charge Answered", "decide Stuck"] };
        await host.StartAsync();
        await using (var device = OpenDevice(host, folder))
        {
            await device.WhenCoveredAsync(Site.PlainRoom, remarks: 10);
            if (database is null) await UntilAsync(host.HasReturnAsync, static () => "The device returns its rooms.");
            await host.ResumeAsync();
            await host.RenameAsync(Site.PlainRoom, "Renamed");
            await host.FillAsync(Site.PlainRoom);
            await device.WhenCoveredAsync(Site.PlainRoom, remarks: 20);
            foreach (var room in Site.Rooms)
            {
                await host.RemindAsync(room, "At once", TimeSpan.Zero);
                await host.RemindAsync(room, "In a month", TimeSpan.FromDays(30));
                await host.ReserveAsync(room, "Answered", user: "eve");
            }

            await WhenShownAsync(
                host, [.. Settled("Answered", left: 7), .. Site.Rooms.Select(static room => $"{room} reminders: In a month; sent: At")]);
            await device.RunAsync("sync");
            foreach (var room in Site.Rooms) await device.ReserveAsync(room, "Stuck", 1);
            await Waiting.UntilAsync(
                () => Site.Rooms.All(room => host.Calls.Contains($"decide {room} Stuck")), () => string.Join(", ", host.Calls));
        }

        host.IsReachable = false;
        await using (var offline = OpenDevice(host, folder)) await offline.RunAsync("leave pending");
        await using var described = OpenDevice(host, folder);
        return
        [
            .. Label("host", await host.DescribeAsync()),
            .. Label("history", await host.ReadHistoryAsync()),
            .. Label("device", await described.DescribeAsync()),
        ];
    }

    /// <summary>Notes how this release finishes the work in the backup.</summary>
    private static async Task<IEnumerable<string>> FinishAsync(string folder, string? database)
    {
        await using var host = new DepotHost(folder, database);
        await host.StartAsync();
        await using var device = OpenDevice(host, folder);
        await device.RunAsync("sync");
        var sent = Site.Rooms.Select(static room => $"{room} reminders: ; sent: At once, In a month");
        return Label("finished", await WhenShownAsync(host, [.. Settled("Pending", left: 5), .. sent, "Name = Noted"]));
    }

    private static SqliteDepotDevice OpenDevice(DepotHost host, string folder) =>
        new(host.Address, "ann", WorkingDevice, folder, host.Time);

    private static IEnumerable<string> Label(string label, IEnumerable<string> lines) => lines.Select(line => $"{label}: {line}");

    /// <summary>Plain SQL, without the commands of psql and the settings that only some versions of the server know.</summary>
    private static async Task<IEnumerable<string>> DumpAsync()
    {
        string[] arguments = ["--schema=" + DepotHost.Place, "--inserts", "--no-owner", "--encoding=UTF8"];
        using var dump = Process.Start(new ProcessStartInfo("pg_dump", arguments) { RedirectStandardOutput = true })!;
        var sql = await dump.StandardOutput.ReadToEndAsync();
        await dump.WaitForExitAsync();
        if (dump.ExitCode != 0) throw new IOException($"pg_dump has ended with the code {dump.ExitCode}.");
        return sql.Split('\n').Where(static line => !line.StartsWith('\\') && !line.StartsWith("SET ", StringComparison.Ordinal));
    }
}

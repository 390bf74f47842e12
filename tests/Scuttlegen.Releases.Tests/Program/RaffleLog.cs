using System.IO.Compression;
using Scuttlegen;
using Scuttlegen.Backups;
using Scuttlegen.Testing;

namespace ReleaseProgram;

/// <summary>The log of a raffle, its automatic backup, and the recording of its replay test.</summary>
public static class RaffleLog
{
    public const string BackupsName = "raffle-backups.zip";
    public const string RecordingName = "raffle.sqlite.replay.json";

    public static Log Log { get; } = new("raffle", WriteAsync, DescribeAsync);

    /// <summary>Opens the log with a schedule that keeps one backup.</summary>
    public static ValueTask<RaffleStore> OpenWithBackupsAsync(string path, string backups, TimeProvider clock) =>
        OpenAsync(path, o => o with { TimeProvider = clock, Backups = new BackupOptions { Folder = backups, Keep = 1 } });

    public static void Replay(string path) => Simulate.Replay<RaffleStore>(path);

    /// <summary>Writes the recording beside the log. The variable <c>CI</c> must not be set.</summary>
    public static void Record(string folder)
    {
        var path = Path.Combine(folder, Log.FileName);
        try
        {
            Replay(path);
        }
        catch (InvalidOperationException) when (File.Exists(Path.Combine(folder, RecordingName)))
        {
            // The run that records always fails. The next one compares.
            Replay(path);
        }
    }

    private static async Task WriteAsync(string path)
    {
        var clock = new Clock();
        await using (var store = await OpenAsync(path, o => o with { TimeProvider = clock }))
        {
            foreach (var entrant in new Entrant[] { new("Zoe", 31), new("Ben", 7), new("Ann", 58) })
            {
                await store.DispatchAsync(new RaffleEntered(entrant));
                clock.Advance();
            }
        }

        var backups = Directory.CreateTempSubdirectory("scuttlegen-backups-");
        await using (await OpenWithBackupsAsync(path, backups.FullName, clock))
            await Waiting.UntilAsync(() => backups.GetFiles("*.db") is [{ Length: > 0 }], static () => "a backup");
        ZipFile.CreateFromDirectory(backups.FullName, Path.Combine(Path.GetDirectoryName(path)!, BackupsName));
        backups.Delete(recursive: true);
    }

    private static Task<IReadOnlyList<string>> DescribeAsync(string path) => StoreReport.DescribeAsync<RaffleStore, Raffle>(
        report => OpenAsync(path, o => o with { LoggerFactory = report }),
        static raffle => new
        {
            raffle.Tickets,
            Entrants = raffle.Entrants.ToArray(),
            Last = raffle.Last.Value,
            Seats = raffle.Seats.ToArray(),
        });

    private static ValueTask<RaffleStore> OpenAsync(string path, Func<StoreOptions, StoreOptions> configure) =>
        RaffleStore.OpenAsync(o => Log.Signed(configure(o)).UseSqlite(path));
}

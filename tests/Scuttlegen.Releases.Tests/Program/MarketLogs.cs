using System.Globalization;
using System.IO.Compression;
using Scuttlegen;
using Scuttlegen.Sqlite;
using Scuttlegen.Testing;

namespace ReleaseProgram;

/// <summary>Logs that an opening would change, such as one with a write-ahead log. So they are kept in an archive, unopened.</summary>
public static class MarketLogs
{
    public const string ArchiveName = "market-logs.zip", TextName = "market.log.txt";

    /// <summary>What a killed process leaves: a write-ahead log with its token, and a saved state with earlier ranges.</summary>
    public const string Crashed = "crashed.sqlite";

    /// <summary>Has a saved state with re-issues.</summary>
    public const string Restamped = "restamped.sqlite";

    /// <summary>A restored backup that has not caught up.</summary>
    public const string Restored = "restored.sqlite";

    /// <summary>Has a retired and an unknown kind, and the recording of a replay test.</summary>
    public const string Retired = "retired.sqlite";

    public static IReadOnlyList<string> Names { get; } = [Crashed, Restamped, Restored, Retired];

    /// <summary>The time at which the logs are written and read.</summary>
    public static DateTimeOffset Today { get; } = new(2026, 6, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Writes the archive, and a text that says what each log holds. The variable <c>CI</c> must not be set.</summary>
    public static async Task WriteAsync(string folder)
    {
        var logs = Directory.CreateTempSubdirectory("scuttlegen-market-");
        await WriteCrashedAsync(PathOf(Crashed));
        await WriteRestampedAsync(PathOf(Restamped));
        await WriteRestoredAsync(PathOf(Restored));
        await WriteRetiredAsync(PathOf(Retired));
        foreach (var file in logs.GetFiles("*-lock")) file.Delete();
        ZipFile.CreateFromDirectory(logs.FullName, Path.Combine(folder, ArchiveName));

        var text = Path.Combine(folder, TextName);
        foreach (var name in Names) await File.AppendAllTextAsync(text, await DescribeAsync(PathOf(name)) + "\n");
        logs.Delete(recursive: true);

        string PathOf(string name) => Path.Combine(logs.FullName, name);
    }

    public static async Task<string> DescribeAsync(string path)
    {
        await using var store = await OpenAsync(path, new SetClock());
        var (count, hash) = (store.History.Count(), store.ComputeStateHash());
        return string.Create(CultureInfo.InvariantCulture, $"{Path.GetFileName(path)}: {count} updates, {store.State}, hash {hash}");
    }

    public static ValueTask<MarketStore> OpenAsync(string path, TimeProvider clock) =>
        MarketStore.OpenAsync(o => Log.Signed(o with { TimeProvider = clock }).UseSqlite(path));

    public static void Replay(string path) => Simulate.Replay<MarketStore>(path);

    private static async Task WriteCrashedAsync(string path)
    {
        var (folder, clock) = (Directory.CreateTempSubdirectory("scuttlegen-running-"), new SetClock());
        var running = Path.Combine(folder.FullName, Crashed);
        await using (var store = await OpenAsync(running, clock)) await RentAsync(store, 20_000);
        await using (var store = await OpenAsync(running, clock))
        {
            await RentAsync(store, 3);
            foreach (var suffix in new[] { "", "-wal", "-state" }) File.Copy(running + suffix, path + suffix);
        }

        folder.Delete(recursive: true);
    }

    private static async Task WriteRestampedAsync(string path)
    {
        var clock = new SetClock();
        await using var store = await OpenAsync(path, clock);
        await RentAsync(store, 10);
        clock.Now = Today.AddYears(1);
        await RentAsync(store, 2);
        clock.Now = Today;
        var restamped = await store.Sync.RestampAsync();
        if (restamped != 2) throw new InvalidOperationException($"{restamped} updates were restamped instead of 2.");
        await RentAsync(store, 1000);
    }

    private static async Task WriteRestoredAsync(string path)
    {
        var folder = Directory.CreateTempSubdirectory("scuttlegen-original-");
        var original = new SqliteFeedStorage(Path.Combine(folder.FullName, Restored));
        await using (var store = await MarketStore.OpenAsync(o => Offline(o).UseSqlite(original)))
        {
            await RentAsync(store, 3);
            await original.BackupAsync(path);
        }

        folder.Delete(recursive: true);
        await using var restored = await MarketStore.OpenAsync(o => Offline(o).UseSqlite(path));
        await Waiting.UntilAsync(() => restored.Sync.TimeSinceRestore is not null, static () => "the store notices the restore");

        static StoreOptions Offline(StoreOptions options) =>
            Log.Signed(options with { TimeProvider = new SetClock() }).UseTransport(new InMemoryNetwork().Connect());
    }

    private static async Task WriteRetiredAsync(string path)
    {
        await using (var store = await OlderApplication.MarketStore.OpenAsync(o =>
            Log.Signed(o with { TimeProvider = new SetClock() }).UseSqlite(path)))
        {
            await store.DispatchAsync(new OlderApplication.StallRented(30));
            await store.DispatchAsync(new OlderApplication.RentsDoubled());
            await store.DispatchAsync(new OlderApplication.RentsHalved());
            await store.DispatchAsync(new OlderApplication.StallRented(4));
        }

        try
        {
            Replay(path);
        }
        catch (InvalidOperationException) when (File.Exists(path + ".replay.json"))
        {
            // The run that records always fails. The next one compares.
            Replay(path);
        }
    }

    private static async Task RentAsync(MarketStore store, int stalls)
    {
        for (var i = 1; i <= stalls; i++)
        {
            store.Dispatch(new StallRented(i % 7));
            if (i % 1000 == 0 || i == stalls) await store.FlushAsync();
        }
    }

    /// <summary>A wall clock that shows <see cref="Today"/> until it is set.</summary>
    public sealed class SetClock : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = Today;

        public override DateTimeOffset GetUtcNow() => Now;
    }
}

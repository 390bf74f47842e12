using System.Globalization;

namespace Scuttlegen.Benchmarks.Throughput;

/// <summary>
/// Whole stores with disk, network and other processes, which BenchmarkDotNet does not measure: <c>throughput sqlite [folder]</c>,
/// <c>throughput history [folder]</c>, <c>throughput nats</c>, <c>throughput rooms</c>. Each figure is of several rounds, each on a store of its own.
/// </summary>
internal static class Throughput
{
    public static async Task<int> RunAsync(string[] arguments)
    {
        switch (arguments)
        {
            case ["sqlite"]:
                await SqliteThroughput.RunAsync(Path.GetTempPath());
                return 0;
            case ["sqlite", var folder]:
                await SqliteThroughput.RunAsync(folder);
                return 0;
            case ["authority", .. var place]:
                await AuthorityFigures.RunAsync(place is [var directory] ? directory : Path.GetTempPath());
                return 0;
            case ["history", "counter"]:
                await HistoryFigures.RunAsync(Path.GetTempPath(), isCounterOnly: true);
                return 0;
            case ["history", .. var folder]:
                await HistoryFigures.RunAsync(folder is [var parent] ? parent : Path.GetTempPath());
                return 0;
            case ["history-open", var which, var path, var name]:
                await HistoryFigures.OpenAsync(which, path, name);
                return 0;
            case ["history-sync", var which, var path]:
                await HistoryFigures.SyncAsync(which, path);
                return 0;
            case ["openings"]:
                await OpeningFigures.RunAsync();
                return 0;
            case ["snapshot", .. var steps]:
                await SnapshotFigures.RunAsync(steps);
                return 0;
            case ["nats"]:
                await NatsThroughput.RunAsync();
                return 0;
            case ["key-value"]:
                await KeyValueComparison.RunAllAsync();
                return 0;
            case ["key-value", var contender]:
                await KeyValueComparison.RunAsync(contender);
                return 0;
            case ["rooms", .. var counts]:
                await RoomFigures.RunAsync(counts);
                return 0;
            case ["archive"]:
                await ArchiveThroughput.RunAsync();
                return 0;
            case ["archived-rooms", var rooms, var servers]:
                await ArchiveThroughput.RunRoomsAsync(
                    int.Parse(rooms, CultureInfo.InvariantCulture), int.Parse(servers, CultureInfo.InvariantCulture));
                return 0;
            case ["receive", var url, var count]:
                await NatsThroughput.ReceiveAsync(url, int.Parse(count, CultureInfo.InvariantCulture));
                return 0;
            default:
                await Console.Error.WriteLineAsync(
                    "throughput sqlite [folder] | throughput history [counter or folder] | throughput snapshot | throughput nats "
                    + "| throughput key-value [contender] | throughput authority [folder] | throughput rooms [peers or peersxrooms, …]");
                return 1;
        }
    }

    public static void Report(string what, int count, IReadOnlyList<TimeSpan> rounds)
    {
        var rates = rounds.Select(round => count / round.TotalSeconds).Order().ToList();
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"| {what} | {rates[^1]:N0} | {rates[rates.Count / 2]:N0} | {rates[0]:N0} |"));
    }

    public static void Header()
    {
        Console.WriteLine("| per second | best | median | worst |");
        Console.WriteLine("| --- | ---: | ---: | ---: |");
    }
}

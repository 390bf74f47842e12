using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Testing;

namespace Scuttlegen.Benchmarks.Log;

/// <summary>Compares a replay test of a million updates with an opening that replays them, in processor time.</summary>
internal static class ReplayTestFigures
{
    private const int Updates = 1_000_000;
    private const int Rounds = 3;

    public static async Task RunAsync()
    {
        Console.WriteLine("| cards | opening, s | test, s | ratio | recording, kB |");
        foreach (var cards in (int[])[10, 10_000, 250_000])
        {
            var folder = Directory.CreateTempSubdirectory("scuttlegen-");
            try
            {
                await MeasureAsync(Path.Combine(folder.FullName, "board.db"), cards);
            }
            finally
            {
                folder.Delete(recursive: true);
            }
        }
    }

    private static async Task MeasureAsync(string log, int cards)
    {
        await WriteAsync(log, cards);
        var recording = Record(log);
        var opening = double.MaxValue;
        var test = double.MaxValue;
        for (var round = 0; round < Rounds; round++)
        {
            // The copy has no saved state beside it.
            var copy = $"{log}.{round}";
            File.Copy(log, copy);
            opening = Math.Min(opening, await TimeOpeningAsync(copy));
            GC.Collect();
            var start = Seconds();
            Simulate.Replay<TaskBoardStore>(log);
            test = Math.Min(test, Seconds() - start);
        }

        Console.WriteLine($"| {cards:N0} | {opening:F1} | {test:F1} | {test / opening:F1} | {recording.Length / 1000} |");
    }

    private static async Task WriteAsync(string log, int cards)
    {
        await using var store = await TaskBoardStore.OpenAsync(o => o.UseSqlite(log));
        for (var i = 0; i < cards; i++) store.Dispatch(new CardAdded($"Card {i}"));
        var ids = store.State.Cards.Keys.ToArray();
        for (var i = cards; i < Updates; i++)
        {
            store.Dispatch(new CardVotedFor(ids[i % cards]));
            if (i % 10_000 == 0) await store.FlushAsync();
        }
    }

    private static FileInfo Record(string log)
    {
        var recording = $"{log}.replay.json";
        try
        {
            Simulate.Replay<TaskBoardStore>(log);
        }
        catch (InvalidOperationException) when (File.Exists(recording))
        {
            // The run that records always fails.
        }

        return new FileInfo(recording);
    }

    private static async Task<double> TimeOpeningAsync(string log)
    {
        GC.Collect();
        var start = Seconds();
        await using var store = await TaskBoardStore.OpenAsync(o => o.UseSqlite(log) with { LoggerFactory = NullLoggerFactory.Instance });
        return Seconds() - start;
    }

    private static double Seconds() => Environment.CpuUsage.TotalTime.TotalSeconds;
}

namespace Scuttlegen.Benchmarks.Throughput;

/// <summary>Opens and closes many small rooms in SQLite. It uses only public members of 0.6.0, so that it runs with that too.</summary>
internal static class OpeningFigures
{
    private const int Rooms = 1000;
    private const int Rounds = 7;

    public static async Task RunAsync()
    {
        var folder = Directory.CreateTempSubdirectory();
        try
        {
            var creating = await MeasureAsync(folder, cards: 10);
            var openings = new List<double>();
            while (openings.Count < Rounds) openings.Add(await MeasureAsync(folder, cards: 0));
            openings.Sort();
            Console.WriteLine($"{Rooms} rooms, processor time: creating {creating:0.00} s; opening again {openings[Rounds / 2]:0.00} s");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<double> MeasureAsync(DirectoryInfo folder, int cards)
    {
        var start = Environment.CpuUsage.TotalTime;
        for (var room = 0; room < Rooms; room++)
        {
            var path = Path.Combine(folder.FullName, $"{room}.db");
            await using var store = await TaskBoardStore.OpenAsync(options => options.UseSqlite(path));
            for (var card = 0; card < cards; card++) store.Dispatch(new CardAdded("a card"));
        }

        return (Environment.CpuUsage.TotalTime - start).TotalSeconds;
    }
}

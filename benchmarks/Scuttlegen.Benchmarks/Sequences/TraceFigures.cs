using System.Globalization;
using Scuttlegen.Crdt;

namespace Scuttlegen.Benchmarks.Sequences;

/// <summary>
/// Recorded editing sessions, beside Yjs and Loro: <c>text FOLDER</c>. The libraries take turns, so that all have the same neighbours on
/// the machine. Processor time of all threads, the collector's included: the median of the rounds, and the least.
/// </summary>
internal static class TraceFigures
{
    private const int Rounds = 5;

    public static void Run(string folder)
    {
        Rival?[] started = [Rival.Start("Yjs", "yjs"), Rival.Start("Loro", "loro")];
        Rival[] rivals = [.. started.OfType<Rival>()];
        if (rivals.Length == 0)
            Console.WriteLine("Without Yjs and Loro: run `npm install` in benchmarks/traces, and this in the folder of the repository.");
        string[] names = ["Scuttlegen", .. rivals.Select(static rival => rival.Name)];
        string[] columns =
        [
            "trace", "patches", "left",
            .. names.Select(static name => name + ", µs a patch"),
            .. names.Select(static name => name + ", bytes"),
            .. names.Select(static name => name + ", ms to load"),
            "bytes of an edit", "short",
            .. rivals.Select(static rival => rival.Name + ", bytes of an update"),
        ];
        Console.WriteLine($"| {string.Join(" | ", columns)} |");
        Console.WriteLine($"| --- {string.Concat(Enumerable.Repeat("| ---: ", columns.Length - 1))}|");
        var generated = Path.Combine(Path.GetTempPath(), "characters.json");
        CharacterTrace.Create(20_000).Save(generated);
        foreach (var path in Directory.GetFiles(folder, "*.json*").Order(StringComparer.Ordinal).Append(generated)) Measure(path, rivals);
        File.Delete(generated);
        foreach (var rival in rivals) rival.Dispose();
    }

    private static void Measure(string path, Rival[] rivals)
    {
        var trace = RecordedTrace.Read(path);
        var replay = new Replay(trace);
        replay.MeasureEdits();
        var results = Enumerable.Range(0, rivals.Length + 1).Select(static _ => new List<Rival.Result>()).ToArray();
        for (var round = -1; round < Rounds; round++)
        {
            var ours = MeasureOurs(trace, replay);
            var theirs = rivals.Select(rival => rival.Replay(path)).ToArray();
            if (round < 0) continue;
            results[0].Add(ours);
            for (var index = 0; index < theirs.Length; index++) results[index + 1].Add(theirs[index]);
        }

        string[] cells =
        [
            trace.Name,
            Number(trace.Patches),
            Number(trace.End.Length),
            .. results.Select(static of => Spread(of.Select(static result => result.Patch))),
            .. results.Select(static of => Number(of[0].Size) + (of.TrueForAll(static result => result.IsRight) ? "" : " (another text)")),
            .. results.Select(static of => Spread(of.Select(static result => result.Load))),
            replay.EditBytes.Edit.ToString("N0", CultureInfo.InvariantCulture),
            .. results.Select(static of => of[0].Update.ToString("N0", CultureInfo.InvariantCulture)),
        ];
        Console.WriteLine($"| {string.Join(" | ", cells)} |");
    }

    private static Rival.Result MeasureOurs(RecordedTrace trace, Replay replay)
    {
        var (text, replaying) = Time(replay.Run);
        var bytes = Replay.Write(text, isCompact: true);
        var (loaded, loading) = Time(() => Replay.Read<ReplicatedText>(bytes).ToString());
        var isRight = text.ToString() == trace.End && loaded == trace.End;
        return new Rival.Result(1000 * replaying / trace.Patches, bytes.Length, loading, replay.EditBytes.Short, isRight);
    }

    internal static (T Result, double Milliseconds) Time<T>(Func<T> run)
    {
        GC.Collect();
        var before = Environment.CpuUsage.TotalTime;
        var result = run();
        return (result, (Environment.CpuUsage.TotalTime - before).TotalMilliseconds);
    }

    private static string Number(int value) => value.ToString("N0", CultureInfo.InvariantCulture);

    internal static string Spread(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return string.Create(CultureInfo.InvariantCulture, $"{sorted[sorted.Length / 2]:N1} ({sorted[0]:N1})");
    }
}

using System.Text.Json;
using Scuttlegen.Crdt;
using Scuttlegen.Wire;
using Numbers = Scuttlegen.Crdt.ReplicatedList<int>;

namespace Scuttlegen.Benchmarks.Sequences;

/// <summary>Offline peers edit a list, and a new peer merges their work, beside Yjs and Loro in turns: <c>lists</c>.</summary>
internal static class ListFigures
{
    private const int WarmUps = 4, Rounds = 5;

    private static readonly Plan[] Plans =
    [
        Create("top", 2, static _ => 0),
        Create("middle", 2, static step => step / 2),
        Create("end", 2, static step => step),
        Create("queue of 100", 2, static step => step < 100 ? step : step % 2 == 0 ? ~0 : 99),
        Create("top, 400 peers", 400, static _ => 0),
    ];

    /// <summary>Each peer makes the same edits. An edit is the index of an insertion, or the complement of that of a removal.</summary>
    internal sealed record Plan(string Name, int Peers, int[] Edits);

    /// <summary>Milliseconds of processor time, with encoding and decoding; and the items at the end.</summary>
    internal sealed record Result(double Edit, double Merge, int Count);

    private static double Milliseconds => Environment.CpuUsage.TotalTime.TotalMilliseconds;

    public static void Run()
    {
        using Rival? yjs = Rival.Start("Yjs", "yjs", "lists.mjs"), loro = Rival.Start("Loro", "loro", "lists.mjs");
        if (yjs is null || loro is null) throw new InvalidOperationException("Run `npm install` in benchmarks/traces first.");
        for (var round = 0; round < WarmUps; round++) Array.ForEach(Plans, static plan => MeasureOurs(plan));
        Console.WriteLine("| editing + merging, ms | Scuttlegen | Yjs | Loro |");
        var path = Path.GetTempFileName();
        foreach (var plan in Plans)
        {
            File.WriteAllText(path, JsonSerializer.Serialize(plan, JsonSerializerOptions.Web));
            var rounds = new List<Result[]>();
            while (rounds.Count < WarmUps + Rounds) rounds.Add([MeasureOurs(plan), yjs.Replay<Result>(path), loro.Replay<Result>(path)]);
            if (rounds[0].DistinctBy(static result => result.Count).Count() > 1) throw new InvalidOperationException("The lists differ.");
            var cells = Enumerable.Range(0, 3).Select(i => $"{Median(round => round[i].Edit):F0} + {Median(round => round[i].Merge):F1}");
            Console.WriteLine($"| {plan.Name} | {string.Join(" | ", cells)} |");

            double Median(Func<Result[], double> read) => rounds.Skip(WarmUps).Select(read).Order().ElementAt(Rounds / 2);
        }

        File.Delete(path);
    }

    private static Plan Create(string name, int peers, Func<int, int> edit) =>
        new(name, peers, [.. Enumerable.Range(0, 8000 / peers).Select(edit)]);

    private static Result MeasureOurs(Plan plan)
    {
        GC.Collect();
        var (began, random, buffer) = (Milliseconds, new Random(1), new byte[1024]);
        var log = new List<(Dot Dot, byte[] Edit)>();
        for (var peer = 0; peer < plan.Peers; peer++)
        {
            random.NextBytes(buffer);
            var (source, list) = (new Source(buffer.AsSpan(0, Source.Size)), Numbers.Empty);
            foreach (var (step, index) in plan.Edits.Index())
            {
                var edit = index < 0 ? list.PrepareRemove(~index) : list.PrepareInsert(index, step);
                var writer = new CborWriter(buffer);
                Numbers.Edit.Write(ref writer, edit);
                log.Add((new Dot(source, (ulong)step + 1, 0), writer.Written.ToArray()));
                list = Apply(list, edit, log[^1].Dot);
            }
        }

        // A store replays the edits of all peers one by one, in the order of their stamps.
        var (edited, merged) = (Milliseconds, Numbers.Empty);
        foreach (var (dot, bytes) in log.OrderBy(static update => StampOf(update.Dot)))
        {
            var reader = new CborReader(bytes);
            merged = Apply(merged, Numbers.Edit.Read(ref reader), dot);
        }

        var items = merged.ToArray();
        return new Result(edited - began, Milliseconds - edited, items.Length);

        static Numbers Apply(Numbers list, Numbers.Edit edit, Dot dot) => list.Apply(edit, dot, StampOf(dot));

        static Stamp StampOf(Dot dot) => new(dot.Sequence, dot.Source);
    }
}

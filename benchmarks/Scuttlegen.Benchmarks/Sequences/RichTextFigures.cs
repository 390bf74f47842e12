using System.Globalization;
using System.Text.Json;
using Scuttlegen.Crdt;

namespace Scuttlegen.Benchmarks.Sequences;

/// <summary>A text of 100,000 characters with 2,000 marks, beside Yjs and Loro in turns: <c>rich-text</c>.</summary>
internal static class RichTextFigures
{
    private const int WarmUps = 4, Rounds = 9;

    private static readonly (string Name, Func<Result, double> Read, bool IsTime)[] Rows =
    [
        ("a key, µs", static result => result.Alone.Key, true),
        ("… with the change for an editor", static result => result.Observed.Key, true),
        ("a change of format, µs", static result => result.Alone.Format, true),
        ("… with the change for an editor", static result => result.Observed.Format, true),
        ("loading, ms", static result => result.Load, true),
        ("bytes of the document", static result => result.Size, false),
        ("bytes of a key", static result => result.Alone.KeyBytes, false),
        ("bytes of a change of format", static result => result.Alone.FormatBytes, false),
        ("changes that the editor got", static result => result.Observed.Events, false),
        ("formats on characters at the end", static result => result.Observed.Formatted, false),
    ];

    /// <summary>Microseconds and sent bytes for each edit; and two counts that show whether all libraries did the same.</summary>
    internal sealed record Session(double Key, double KeyBytes, double Format, double FormatBytes, int Events, int Formatted);

    internal sealed record Result(Session Alone, Session Observed, double Load, int Size);

    public static void Run()
    {
        Rival?[] started = [Rival.Start("Yjs", "yjs", "rich-text.mjs"), Rival.Start("Loro", "loro", "rich-text.mjs")];
        Rival[] rivals = [.. started.OfType<Rival>()];
        if (rivals.Length == 0)
            Console.WriteLine("Without Yjs and Loro: run `npm install` in benchmarks/traces, and this in the folder of the repository.");
        var (plan, path) = (RichTextPlan.Create(), Path.GetTempFileName());
        File.WriteAllText(path, JsonSerializer.Serialize(plan, JsonSerializerOptions.Web));
        var rounds = new List<Result[]>();
        while (rounds.Count < WarmUps + Rounds) rounds.Add([MeasureOurs(plan), .. rivals.Select(rival => rival.Replay<Result>(path))]);
        File.Delete(path);
        foreach (var rival in rivals) rival.Dispose();

        Console.WriteLine($"| | Scuttlegen | {string.Concat(rivals.Select(static rival => rival.Name + " | "))}");
        Console.WriteLine($"| --- {string.Concat(Enumerable.Repeat("| ---: ", rivals.Length + 1))}|");
        foreach (var (name, read, isTime) in Rows)
        {
            var cells = Enumerable.Range(0, rivals.Length + 1).Select(library => isTime
                ? TraceFigures.Spread(rounds.Skip(WarmUps).Select(round => read(round[library])))
                : read(rounds[0][library]).ToString("N0", CultureInfo.InvariantCulture));
            Console.WriteLine($"| {name} | {string.Join(" | ", cells)} |");
        }
    }

    private static Result MeasureOurs(RichTextPlan plan)
    {
        var source = Source.NewIncarnation(PeerId.NewRandom());
        var replica = RichReplica.Of(plan, source);
        var (text, marks) = (Replay.Write(replica.Text, isCompact: true), Replay.Write(replica.Marks, isCompact: true));
        var (_, loading) = TraceFigures.Time(() => Replay.Read<TextMarks>(marks).Spans(Replay.Read<ReplicatedText>(text)));
        var alone = Edit(plan, replica, isObserved: false);
        return new Result(alone, Edit(plan, RichReplica.Of(plan, source), isObserved: true), loading, text.Length + marks.Length);
    }

    private static Session Edit(RichTextPlan plan, RichReplica replica, bool isObserved)
    {
        replica.IsObserved = isObserved;
        var (key, keyBytes) = Each(plan.Keys, typed => replica.Edit([new(typed.Index, 0, typed.Text)], typed.Formats));
        var (format, formatBytes) = Each(plan.Formats, changed => replica.Edit([], [changed]));
        var formatted = replica.Marks.Spans(replica.Text).Sum(static span => span.Text.Length * span.Formats.Count);
        return new Session(key, keyBytes, format, formatBytes, replica.Events, formatted);

        (double Microseconds, double Bytes) Each<T>(List<T> steps, Action<T> edit)
        {
            replica.SentBytes = 0;
            var (sent, time) = TraceFigures.Time(() =>
            {
                steps.ForEach(edit);
                return replica.SentBytes;
            });
            return (1000 * time / steps.Count, (double)sent / steps.Count);
        }
    }
}

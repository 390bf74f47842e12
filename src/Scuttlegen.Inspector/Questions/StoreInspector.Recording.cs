using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Scuttlegen.Inspector;

/// <content>Writes a stretch of the history as a test that replays it.</content>
internal sealed partial class StoreInspector
{
    private const int CharactersPerLine = 100;

    private void WriteTest(JsonElement question, Utf8JsonWriter json)
    {
        var history = _watch.History;
        var first = question.GetNumber("first", 0, Math.Max(0, history.Count - 1));
        var count = question.GetNumber("count", 0, history.Count - first);
        var type = _health.GetType().FullName!.Replace('+', '.');
        var options = _store.Genesis is { } genesis
            ? $"o => o with {{ Genesis = Scuttlegen.Genesis.Parse(\"{genesis}\") }}"
            : "null";
        var name = count == 1
            ? $"Update_{first + 1}_leads_to_the_same_state"
            : $"Updates_{first + 1}_to_{first + count}_lead_to_the_same_state";
        var recording = history.Record(first, count);
        var code = new StringBuilder();
        if (!_store.Replay(recording.Span).IsAsRecorded)
        {
            code.AppendLine("// This test fails already. Either a reducer is not deterministic, or the state holds a comparer that is not")
                .AppendLine("// recorded (rule SCUT4013).");
        }

        code.AppendLine("// Needs the package Scuttlegen.Testing, and 'using Scuttlegen.Testing;'.")
            .AppendLine("[Fact]")
            .AppendLine(CultureInfo.InvariantCulture, $"public async Task {name}()")
            .AppendLine("{")
            .Append(CultureInfo.InvariantCulture, $"    await using var store = await {type}.OpenAsync({options}, ")
            .AppendLine("CancellationToken.None);")
            .AppendLine()
            .AppendLine("    // The state before these updates, and the updates:");
        for (var place = first; place < first + Math.Min(count, 50); place++)
        {
            var update = history[place];
            var line = $"    // {Scalar.Print(place + 1)} {NameOf(update, null)} {Describe(update, ReadActions(history, place))}";
            code.AppendLine(line.ReplaceLineEndings(" ").TrimEnd());
        }

        if (count > 50) code.AppendLine(CultureInfo.InvariantCulture, $"    // and {count - 50} more");
        code.AppendLine("    var replayed = store.Replay(\"\"\"");
        foreach (var line in Convert.ToBase64String(recording.Span).Chunk(CharactersPerLine))
            code.Append("        ").Append(line).AppendLine();
        code.AppendLine("        \"\"\");")
            .AppendLine()
            .AppendLine("    // Or say what replayed.After should be.")
            .AppendLine("    Assert.True(replayed.IsAsRecorded, $\"The updates now lead to another state: {replayed.After}\");")
            .AppendLine("}");
        json.WriteString("code", code.ToString().ReplaceLineEndings("\n"));
    }
}

using System.Text.Json;
using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector;

/// <content>
/// Finds the update that gave a part of the state its value. The search goes backwards through the history, and follows the part if it
/// moves in a list.
/// </content>
internal sealed partial class StoreInspector
{
    // After this time, the answer only says how far the search has come. The page then asks again from there.
    private static readonly TimeSpan LongestAnswer = TimeSpan.FromMilliseconds(250);

    // If the search would take longer than this, it compares only states that are several updates apart. It may then miss that a value was
    // changed and changed back.
    private static readonly TimeSpan LongestSearch = TimeSpan.FromSeconds(10);

    // If the value differs between two such states, the search goes through the updates between them in this many steps.
    private const int StepsPerStride = 8;

    private const int MaxLosers = 3;

    private void FindReason(JsonElement question, Utf8JsonWriter json)
    {
        var history = _watch.History;
        ThrowIfHalted(history);
        var first = question.GetNumber("place", -1, history.Count - 1, missing: -1) + 1;
        var (end, stride) = (first, question.GetNumber("stride", 1, int.MaxValue / StepsPerStride, missing: 1));
        var path = question.GetStrings("path");
        var started = _time.GetTimestamp();
        var slices = path.Length == 0 ? KindFacts.AllSlices : _store.FindSlice(path[0]);
        foreach (var (start, states) in history.EncodeChangesBackwards(end, stride, slices))
        {
            var earlier = states is var (before, after)
                ? Origins.Find(StateValue.Read(before, _layouts.State), StateValue.Read(after, _layouts.State), path)
                : path;
            if (earlier is null)
            {
                if (end - start > 1)
                {
                    WriteNext(Math.Max(1, (end - start) / StepsPerStride));
                    return;
                }

                json.WriteNumber("setBy", start);
                WritePath(json, path);
                return;
            }

            (end, path) = (start, earlier);
            var elapsed = _time.GetElapsedTime(started);
            if (elapsed < LongestAnswer) continue;
            var isSlow = elapsed * ((double)end / (first - end)) > LongestSearch;
            WriteNext(isSlow ? stride * StepsPerStride : stride);
            return;
        }

        json.WriteBoolean("initial", true);

        void WriteNext(int nextStride)
        {
            json.WriteStartObject("next");
            json.WriteNumber("place", end - 1);
            json.WriteNumber("stride", nextStride);
            WritePath(json, path);
            json.WriteEndObject();
        }
    }

    /// <summary>Says what an update has replaced in a part, where that part was before, and which later updates lost against it.</summary>
    private void ShowOutcome(JsonElement question, Utf8JsonWriter json)
    {
        var (history, path) = (_watch.History, question.GetStrings("path"));
        ThrowIfHalted(history);
        if (history.Count == 0) throw new FormatException("There is no such update.");
        var place = question.GetNumber("place", 0, history.Count - 1);
        var (before, after) = (StateAfter(history, place), StateAfter(history, place + 1));
        var (former, wording) = (Origins.FindReplaced(before, after, path), GetWording());
        _names.Recall(before);
        var change = new Change([.. after.Follow(path)], former is null ? null : before.Find(former), after.Find(path));
        ValueJson.WriteWords(json, change, wording);
        if (former is not null) WritePath(json, former);
        json.WriteStartArray("lost");
        foreach (var lost in FindLosers(history, place, question.GetNumber("until", 0, history.Count - 1)).Take(MaxLosers))
            json.WriteNumberValue(lost);
        json.WriteEndArray();
    }

    /// <summary>
    /// Finds later updates that try the same as an update, and change nothing. They have its kind and, if the action has several members or
    /// an id, its first member. The log does not say which updates were concurrent.
    /// </summary>
    private IEnumerable<int> FindLosers(HistoryInspection history, int place, int until)
    {
        var (winners, started) = (ReadActions(history, place), _time.GetTimestamp());
        for (var later = place + 1; later <= until && _time.GetElapsedTime(started) < LongestAnswer; later++)
        {
            if (!history[later].GetParts().Any(part => winners.Exists(winner => winner.Kind == part.Kind))) continue;
            if (!ReadActions(history, later).Exists(rival => winners.Exists(winner => Competes(winner, rival)))) continue;
            if (history.EncodeStep(later) is var (before, after) && before.Bytes.Span.SequenceEqual(after.Bytes.Span)) yield return later;
        }

        static bool Competes((string Kind, Value Action) winner, (string Kind, Value Action) rival) =>
            winner.Kind == rival.Kind && winner.Action.Parts.ToList() switch
            {
                [] => true,
                [var only] when !Ids.IsUnique(Ids.Of(only.Value) ?? "") => true,
                [var first, ..] => first.Value.IsSameAs(rival.Action.Parts.First().Value),
            };
    }

    private static void WritePath(Utf8JsonWriter json, IEnumerable<string> path)
    {
        json.WriteStartArray("path");
        foreach (var key in path) json.WriteStringValue(key);
        json.WriteEndArray();
    }
}

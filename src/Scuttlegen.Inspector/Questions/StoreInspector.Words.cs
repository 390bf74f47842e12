using System.Text.Json;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Inspector;

/// <content>Keeps the names up to date, says updates in words, and searches the state.</content>
internal sealed partial class StoreInspector
{
    private const int MaxHits = 50;

    // After so many ids in one member were in no state, the member is taken to name nothing.
    private const int MaxMisses = 3;

    private static readonly TimeSpan LongestStateSearch = TimeSpan.FromSeconds(2);

    private readonly Names _names = new();
    private readonly Dictionary<string, int> _misses = [];
    private HistoryInspection? _named;

    /// <summary>Says values with the names of the newest state.</summary>
    private Wording GetWording()
    {
        FollowNames();
        return new Wording(_names);
    }

    private void FollowNames()
    {
        var history = _watch.History;
        if (_named != history && TryGetState(history, history.Count) is { } state)
        {
            _names.Follow(state);
            _names.Access = state.Parts.Select(static part => (part.Value as ObjectValue)?.Object).OfType<AccessControl>().FirstOrDefault();
        }

        _named = history;
    }

    /// <summary>A state for its names. If it cannot be shown, ids stay as they are, and the question for the state says why.</summary>
    private Value? TryGetState(HistoryInspection history, int count)
    {
        try
        {
            return history.IsHalted ? null : StateAfter(history, count);
        }
        catch (Exception exception) when (exception is WireFormatException or NotSupportedException or InsufficientExecutionStackException)
        {
            return null;
        }
    }

    /// <summary>The actions of an update, or of a run of key strokes, in words.</summary>
    private IEnumerable<(string Kind, Value Action)> Say(
        HistoryInspection history, List<(string Kind, Value Action)> actions, int first, int last, Wording wording) =>
        actions.Select(said => (said.Kind, first == last
            ? wording.Apply(said.Action, "", said.Kind)
            : wording.ApplyToRun(said.Action, said.Kind, _strokes.Describe(history, first, last))));

    /// <summary>A row in words. While there is time, looks for the names of removed things in the states around the row.</summary>
    private string SayRow(HistoryInspection history, int first, int last, long started)
    {
        var (missed, actions) = (new HashSet<string>(), ReadActions(history, first));
        var wording = new Wording(_names) { Missed = member => missed.Add(member) };
        for (var count = first + 1; ; count--)
        {
            missed.Clear();
            var words = Describe(history[first], Say(history, actions, first, last, wording));
            missed.RemoveWhere(member => _misses.GetValueOrDefault(member) >= MaxMisses);
            if (missed.Count == 0 || _time.GetElapsedTime(started) > LongestAnswer) return words;
            if (count >= first && TryGetState(history, count) is { } state)
            {
                _names.Recall(state);
                continue;
            }

            foreach (var member in missed) _misses[member] = _misses.GetValueOrDefault(member) + 1;
            return words;
        }
    }

    /// <summary>All texts by which a search finds a row: its author, kinds, values and their meanings.</summary>
    private string GetSearchText(HistoryInspection history, int first, int last)
    {
        var (update, wording) = (history[first], GetWording());
        var texts = ReadActions(history, first) is { Count: > 0 } actions
            ? actions.Concat(Say(history, actions, first, last, wording)).Select(static a => $"{a.Kind} {Summary.OfAll(a.Action)}")
            : [$"{update.Action}"];
        return string.Join('\n', texts.Append(_names.Find(update.Source)));
    }

    /// <summary>Lists the values whose way and text have all words of a search. One must be in the value or its name.</summary>
    private void SearchState(JsonElement question, Utf8JsonWriter json)
    {
        var (history, wording, terms) = (_watch.History, GetWording(), new SearchTerms(question.FindString("search")));
        var state = StateAfter(history, question.GetNumber("place", -1, history.Count - 1, missing: -1) + 1);
        var (path, hits, started) = (new List<Part>(), 0, _time.GetTimestamp());
        json.WriteStartArray("hits");
        var isComplete = Search(state);
        json.WriteEndArray();
        json.WriteBoolean("complete", isComplete);

        bool Search(Value value)
        {
            foreach (var part in value.Parts)
            {
                if (hits == MaxHits || _time.GetElapsedTime(started) > LongestStateSearch) return false;
                path.Add(part);
                var text = part.Value.HasParts ? "" : wording.FindMeaning(part.Value, part.Key) ?? part.Value.Text;
                var own = $"{part.Name ?? part.Key}\n{text}\n{part.Value.Text}";
                if (terms.IsAnyIn(own) && wording.Describe(path) is var way && terms.AreAllIn($"{way}\n{own}"))
                    WriteHit(way, part.Value.HasParts ? Summary.Of(wording.Apply(part.Value)) : terms.Excerpt(text));
                else if (!Search(part.Value)) return false;
                path.RemoveAt(path.Count - 1);
            }

            return true;
        }

        void WriteHit(string way, string text)
        {
            hits++;
            json.WriteStartObject();
            WritePath(json, path.Select(static part => part.Key));
            json.WriteString("way", way);
            json.WriteString("text", text);
            json.WriteEndObject();
        }
    }
}

using System.Text.Json;
using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector;

/// <content>The state after any update.</content>
internal sealed partial class StoreInspector
{
    // The states that were read last. The page asks for parts of them, and for what has changed between two.
    private readonly List<(HistoryInspection History, int Count, Value State)> _states = [];

    private void ShowState(JsonElement question, Utf8JsonWriter json)
    {
        var history = _watch.History;
        var count = question.GetNumber("place", -1, history.Count - 1, missing: -1) + 1;
        var value = StateAfter(history, count).Find(question.GetStrings("path"))
            ?? throw new FormatException("There is no such value at this place.");
        json.WriteNumber("place", count - 1);
        json.WritePropertyName("value");
        ValueJson.Write(json, value, question.GetNumber("skip", 0, int.MaxValue), GetWording());
    }

    private void ShowChanges(JsonElement question, Utf8JsonWriter json)
    {
        const int Most = 200;
        var history = _watch.History;
        var place = question.GetNumber("place", 0, Math.Max(0, history.Count - 1));
        json.WriteNumber("place", place);
        json.WriteStartArray("changes");
        if (history.Count > 0)
        {
            ThrowIfHalted(history);
            var changes = history.EncodeStep(place) is var (before, after)
                ? Change.Between(StateValue.Read(before, _layouts.State), StateValue.Read(after, _layouts.State))
                : Change.Between(StateAfter(history, place), StateAfter(history, place + 1));
            foreach (var change in changes.Take(Most)) ValueJson.Write(json, change, GetWording());
        }

        json.WriteEndArray();
    }

    private static void ThrowIfHalted(HistoryInspection history)
    {
        if (history.IsHalted)
            throw new InvalidOperationException("The history is halted: states cannot be computed before the store is opened again.");
    }

    /// <summary>The state after the first <paramref name="count"/> updates.</summary>
    private Value StateAfter(HistoryInspection history, int count)
    {
        var kept = _states.FindIndex(state => state.History == history && state.Count == count);
        if (kept >= 0) return _states[kept].State;
        ThrowIfHalted(history);
        var state = history.EncodeStateAfter(count) is { } encoded ? StateValue.Read(encoded, _layouts.State)
            : history.StateAfter(count) is { } value ? ObjectValue.TryRead(value, value.GetType().Name, default)
            : null;
        if (state is null)
            throw new NotSupportedException("The type of the state has no canonical form (rule SCUT4001), and cannot be written to JSON.");
        if (_states.Count == 4) _states.RemoveAt(0);
        _states.Add((history, count, state));
        return state;
    }
}

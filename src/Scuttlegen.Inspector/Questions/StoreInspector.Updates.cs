using System.Text.Json;
using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector;

/// <content>The timeline: a window of updates at a time.</content>
internal sealed partial class StoreInspector
{
    private const int MaxRows = 200;

    private void ListUpdates(JsonElement question, Utf8JsonWriter json)
    {
        var history = _watch.History;
        var rows = FindRows(question);
        var places = rows?.Places;
        var matches = places?.Count ?? history.Count;
        var first = question.GetNumber("first", 0, matches);
        var count = question.GetNumber("count", 0, Math.Min(MaxRows, matches - first));
        json.WriteNumber("version", _watch.Version);
        json.WriteNumber("total", history.Count);
        json.WriteNumber("covered", _health.Statistics.UpdatesCut);
        if (history.ConfirmedCount is { } confirmed) json.WriteNumber("pending", history.Count - confirmed);
        json.WriteNumber("matches", matches);
        if (rows?.Seen < history.Count) json.WriteNumber("searched", rows.Seen);
        json.WriteNumber("first", first);
        if (question.TryGetProperty("near", out _))
            json.WriteNumber("index", IndexOf(places, question.GetNumber("near", 0, history.Count)));
        if (question.FindString("selected") is { } selected && FindPlace(history, Stamp.Parse(selected, null)) is { } now)
        {
            json.WriteNumber("selected", now);
            json.WriteNumber("index", IndexOf(places, now));
        }

        json.WriteStartArray("rows");
        int[] shown = [.. Enumerable.Range(first, count).Select(index => places?[index] ?? index)];
        if (count > 0) FollowNames();
        var (causes, started) = (_causes.Find(history, shown), _time.GetTimestamp());
        foreach (var (index, cause) in causes.Index())
        {
            var (place, from) = (shown[index], rows?.Firsts[first + index] ?? shown[index]);
            json.WriteStartObject();
            json.WriteString("words", SayRow(history, from, place, started));
            if (from < place) json.WriteNumber("from", from);

            // A run must not hide a key stroke without effect.
            var earlier = from < place ? history.Judge(from, place - from).FirstOrDefault(static cause => cause is not null) : null;
            WriteRow(json, history, place, cause ?? earlier);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    /// <summary>The rows that a question's filter lets through; <see langword="null"/> for one row for each update.</summary>
    private FilteredPlaces? FindRows(JsonElement question)
    {
        var filter = UpdateFilter.Read(question);
        if (filter.IsEmpty) return null;
        if (_filtered?.Filter != filter) _filtered = new FilteredPlaces(_store, filter, _strokes, GetSearchText);

        // Searching and folding read each action. In a long log, the page asks again and again until they are done.
        var started = _time.GetTimestamp();
        var mayPause = filter.Search is not null || filter.Folds;
        var onlyRows = mayPause && question.GetNumber("count", 0, MaxRows) > 0 && _filtered.Seen > 0;
        _filtered.Follow(_watch, () => mayPause && (onlyRows || _time.GetElapsedTime(started) > LongestAnswer));
        return _filtered;
    }

    /// <summary>The index of the first match at or after a place.</summary>
    private static int IndexOf(List<int>? places, int place)
    {
        if (places is null) return place;
        var index = places.BinarySearch(place);
        return index < 0 ? ~index : index;
    }

    /// <summary>Where an update is now. Late updates before it have moved it.</summary>
    private static int? FindPlace(HistoryInspection history, Stamp stamp) =>
        history.CountUpTo(stamp) - 1 is var place && place >= 0 && history[place].Stamp == stamp ? place : null;

    private void WriteRow(Utf8JsonWriter json, HistoryInspection history, int place, UnappliedCause? cause)
    {
        var update = history[place];
        json.WriteNumber("place", place);
        json.WriteString("stamp", update.Stamp.ToString());

        // What this peer cannot read has no time here.
        if (update.Timestamp > DateTimeOffset.UnixEpoch) json.WriteNumber("at", update.Timestamp.ToUnixTimeMilliseconds());
        json.WriteString("kind", NameOf(update, cause));
        json.WriteString("text", Describe(update, ReadActions(history, place)));
        json.WriteStartArray("kinds");
        foreach (var part in update.GetParts()) json.WriteStringValue(part.Kind ?? cause?.Kind);
        json.WriteEndArray();
        if (update.Sequence == 0) json.WriteBoolean("local", true);
        else if (history.ConfirmedCount is { } confirmed)
            json.WriteString("verdict", place >= confirmed ? "pending" : cause is null ? "accepted" : "rejected");
        if (place == history.ConfirmedCount) json.WriteBoolean("border", true);
        if (cause is not null)
        {
            json.WriteString("reason", cause.Reason.ToString());
            json.WriteString("cause", Explain(cause));
        }

        if (_health.Health.DivergenceCause?.Stamp == update.Stamp) json.WriteBoolean("diverges", true);
        if (_watch.FindLate(update.Stamp) is { } late)
        {
            json.WriteNumber("arrived", late.At.ToUnixTimeMilliseconds());
            json.WriteNumber("passed", late.Passed);
        }
    }

    private static string Explain(UnappliedCause cause) =>
        cause.DecidedBy == $"{nameof(AccessControl)}.{nameof(AccessControl.IsAllowed)}"
            ? "At this place in the order, the author has no role that may write."
            : cause.Message;

    /// <summary>Writes a whole action, or the part of it that the page asks for. The timeline shows only its beginning.</summary>
    private void ShowAction(JsonElement question, Utf8JsonWriter json)
    {
        var history = _watch.History;
        var actions = history.Count == 0 ? [] : history.EncodeActions(question.GetNumber("place", 0, history.Count - 1));
        var (first, count) = question.TryGetProperty("part", out _)
            ? (question.GetNumber("part", 0, Math.Max(0, actions.Length - 1)), 1)
            : (0, actions.Length);
        json.WriteStartArray("actions");
        foreach (var action in actions.Skip(first).Take(count))
        {
            var value = CborValue.Read(action.Value, _layouts.OfKind(action.Kind)).Find(question.GetStrings("path"))
                ?? throw new FormatException("The action has no such value.");
            json.WriteStartObject();
            json.WriteString("kind", action.Kind);
            json.WritePropertyName("value");
            ValueJson.Write(json, value, question.GetNumber("skip", 0, int.MaxValue), GetWording(), action.Kind);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    /// <summary>The members of an action in one line, or a line for each of several actions.</summary>
    private static string Describe(Update update, IEnumerable<(string Kind, Value Action)> values)
    {
        const int Most = 20;
        var actions = values.ToList();
        if (actions.Count == 0) return update.Action?.ToString() ?? "";
        if (actions is [var only]) return Summary.Of(only.Action);
        var lines = actions.Take(Most).Select(static action => $"{action.Kind} {Summary.Of(action.Action)}".TrimEnd());
        return string.Join(";\n", actions.Count > Most ? lines.Append($"and {actions.Count - Most} more") : lines);
    }

    private List<(string Kind, Value Action)> ReadActions(HistoryInspection history, int place) =>
        [.. history.EncodeActions(place).Select(action => (action.Kind, CborValue.Read(action.Value, _layouts.OfKind(action.Kind))))];

    private static string NameOf(Update update, UnappliedCause? cause) =>
        update.Action is ActionGroup group ? $"{group.Count} actions"
        : update.Kind ?? cause?.Kind ?? (cause?.Reason == UnappliedReason.MissingRoomKey ? "(encrypted)" : "(not readable)");
}

using System.Text.Json;

namespace Scuttlegen.Inspector;

/// <summary>
/// Writes values for the page. Of a large value, it writes only the beginning: the page asks for the rest when somebody opens it.
/// </summary>
internal static class ValueJson
{
    /// <summary>The most parts of one value in one answer.</summary>
    public const int MaxParts = 100;

    // The most parts in one answer, over all levels.
    private const int MaxTotal = 2000;

    /// <summary>Writes a value as an object.</summary>
    /// <param name="json">Where to write.</param>
    /// <param name="value">The value.</param>
    /// <param name="skip">How many of its parts the page has already.</param>
    /// <param name="wording">Finds the titles and meanings of the parts.</param>
    /// <param name="kind">The kind of the action that the value belongs to; empty for a state.</param>
    public static void Write(Utf8JsonWriter json, Value value, int skip, Wording wording, string kind = "")
    {
        var left = MaxTotal;
        json.WriteStartObject();
        WriteMembers(json, value, skip, wording, kind, ref left);
        json.WriteEndObject();
    }

    /// <summary>Writes a change as an object. With a wording, its member <c>words</c> says the same for people.</summary>
    public static void Write(Utf8JsonWriter json, Change change, Wording? wording = null)
    {
        json.WriteStartObject();
        json.WriteStartArray("names");
        foreach (var part in change.Path) json.WriteStringValue(part.Name ?? part.Key);
        json.WriteEndArray();
        json.WriteStartArray("path");
        foreach (var part in change.Path) json.WriteStringValue(part.Key);
        json.WriteEndArray();
        WriteSides(json, Summary.Of(change));
        if (wording is not null) WriteWords(json, change, wording);
        json.WriteEndObject();
    }

    /// <summary>Writes the member <c>words</c>: the way to a change, and the values before and after it.</summary>
    public static void WriteWords(Utf8JsonWriter json, Change change, Wording wording)
    {
        json.WriteStartObject("words");
        json.WriteString("way", wording.Describe(change.Path));
        WriteSides(json, wording.Describe(change));
        json.WriteEndObject();
    }

    private static void WriteSides(Utf8JsonWriter json, (string? Before, string? After) sides)
    {
        if (sides.Before is { } before) json.WriteString("before", before);
        if (sides.After is { } after) json.WriteString("after", after);
    }

    private static void WriteMembers(Utf8JsonWriter json, Value value, int skip, Wording wording, string kind, ref int left)
    {
        json.WriteString("form", NameOf(value.Form));
        if (value.Type.Length > 0) json.WriteString("type", value.Type);
        if (!value.HasParts)
        {
            json.WriteString("text", value.Text);
            return;
        }

        json.WriteNumber("count", value is CborValue encoded ? encoded.Count : value.Parts.Count());
        if (left <= 0) return;
        json.WriteStartArray("parts");
        foreach (var part in value.Parts.Skip(skip).Take(MaxParts))
        {
            left--;
            json.WriteStartObject();
            json.WriteString("name", part.Name ?? part.Key);
            json.WriteString("key", part.Key);
            if (wording.FindTitle(part) is { } title) json.WriteString("title", title);
            if (wording.FindMeaning(part.Value, part.Key, kind) is { } meaning) json.WriteString("meaning", meaning);
            WriteMembers(json, part.Value, 0, wording, kind, ref left);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    public static string NameOf(ValueForm form) => form switch
    {
        ValueForm.Null => "null",
        ValueForm.Boolean => "boolean",
        ValueForm.Number => "number",
        ValueForm.Text => "text",
        ValueForm.Plain => "plain",
        ValueForm.Record => "record",
        ValueForm.List => "list",
        ValueForm.Set => "set",
        _ => "map",
    };
}

using System.Buffers;

namespace Scuttlegen.Inspector;

/// <summary>Recognizes ids and titles by their looks. The contract does not say which values these are.</summary>
internal static class Ids
{
    private const int ShortestUnique = 32, Shown = 8;

    private static readonly SearchValues<char> Letters = SearchValues.Create("0123456789ABCDEFabcdef-.:");

    // The best one first. The JSON of a tree calls a node's content "value".
    private static readonly string[] Titles = ["Title", "Name", "DisplayName", "Label", "Subject", "Text", "value"];

    /// <summary>Whether a text looks like a UUID, a key, a stamp or another id that is unique in the whole state.</summary>
    public static bool IsUnique(string text) => text.Length >= ShortestUnique && !text.AsSpan().ContainsAnyExcept(Letters);

    public static string Shorten(string id) => $"{id.AsSpan(0, Shown)}…";

    /// <summary>The text of a value that may be an id, also if a record of one member wraps it.</summary>
    public static string? Of(Value value) => value.Form switch
    {
        ValueForm.Number or ValueForm.Text or ValueForm.Plain => value.Text,
        ValueForm.Record when value.Parts.Take(2).ToList() is [{ Key: "Value" or "Id" or "Guid" } only] => Of(only.Value),
        _ => null,
    };

    /// <summary>The key of an entry as text; <see langword="null"/> for other parts. JSON may write a map as an object.</summary>
    public static string? KeyOf(Part part) => part.Name is { } name
        ? name[(name.LastIndexOf(": ", StringComparison.Ordinal) is >= 0 and var colon ? colon + 2 : 0)..]
        : IsUnique(part.Key) ? part.Key : null;

    /// <summary>Whether a member holds the id of the record that it belongs to.</summary>
    public static bool IsOwn(string member) => member is "Id" or "id" or "ID";

    /// <summary>The title or name of a record; <see langword="null"/> if it has none.</summary>
    public static string? TitleOf(Value value)
    {
        if (value.Form != ValueForm.Record) return null;
        var members = value.Parts.Where(static part => Titles.Contains(part.Key)).OrderBy(static part => Array.IndexOf(Titles, part.Key));
        return members.Select(static part => TextOf(part.Value) ?? TitleOf(part.Value)).FirstOrDefault(static title => title is not null);
    }

    /// <summary>A value as a name, if it is a text that people can read.</summary>
    public static string? TextOf(Value value) =>
        value is { Form: ValueForm.Text, Text: { Length: > 0 } text } && !IsUnique(text) ? Summary.ShortenName(text) : null;
}

using System.Text;

namespace Scuttlegen.Values;

/// <summary>Prints values for people, in one line. The runtime, the inspector, the simulation and the tool all use this class.</summary>
/// <param name="maxLength">The most characters of a line. A longer one ends with an ellipsis.</param>
/// <param name="quote">Marks a text as one.</param>
/// <param name="isCSharp">Whether records look as C# prints them, <c>Card { Id = 1 }</c>, and not <c>{Id: 1}</c>.</param>
internal sealed class ValuePrinter(int maxLength, Func<string, string> quote, bool isCSharp = false)
{
    // How many equal characters to show before the place where two texts differ.
    private const int Context = 20;

    public string Print(Value value) => Shorten(Append(new StringBuilder(), value).ToString());

    /// <summary>Prints the parts of a value without brackets around them.</summary>
    public string PrintParts(Value value) => Shorten(AppendParts(new StringBuilder(), value).ToString());

    /// <summary>Prints both values of a change. Two long texts begin shortly before the place where they differ.</summary>
    public (string? Before, string? After) Print(Change change)
    {
        var (old, now) = change is (_, { Form: ValueForm.Text } x, { Form: ValueForm.Text } y) ? (x.Text, y.Text) : ("", "");
        var skipped = old.AsSpan().CommonPrefixLength(now) - Context;
        if (skipped > 0 && char.IsLowSurrogate(old[skipped])) skipped--;
        return skipped > 0
            ? (Shorten($"…{old.AsSpan(skipped)}"), Shorten($"…{now.AsSpan(skipped)}"))
            : (change.Before is null ? null : Print(change.Before), change.After is null ? null : Print(change.After));
    }

    /// <summary>Prints the way to a change, such as <c>.Cards[3].Title</c>.</summary>
    public string PrintPath(Change change) => string.Concat(change.Path.Select(part =>
        part.MapKey is { } key ? $"[{Print(key)}]" : char.IsAsciiDigit(part.Key[0]) ? $"[{part.Key}]" : $".{part.Key}"));

    /// <summary>Cuts a text that is too long, but never within a surrogate pair.</summary>
    public string Shorten(string text) =>
        text.Length <= maxLength ? text : text[..(maxLength - (char.IsHighSurrogate(text[maxLength - 2]) ? 2 : 1))] + "…";

    private StringBuilder Append(StringBuilder text, Value value) => value.Form switch
    {
        ValueForm.Text => text.Append(quote(value.Text)),
        ValueForm.Record when isCSharp => AppendParts(text.Append(value.Type).Append(" { "), value).Append(" }"),
        ValueForm.Record or ValueForm.Map => AppendParts(text.Append(value.IsCase ? $"{value.Type} {{" : "{"), value).Append('}'),
        ValueForm.List or ValueForm.Set => AppendParts(text.Append(value.IsCase ? $"{value.Type} [" : "["), value).Append(']'),
        _ => text.Append(value.Text),
    };

    private StringBuilder AppendParts(StringBuilder text, Value value)
    {
        foreach (var (index, part) in value.Parts.TakeWhile(_ => text.Length <= maxLength).Index())
        {
            if (index > 0) text.Append(", ");
            if (part.MapKey is { } key) Append(text, key).Append(": ");
            else if (value.Form is ValueForm.Record or ValueForm.Map) text.Append(part.Name ?? part.Key).Append(isCSharp ? " = " : ": ");
            Append(text, part.Value);
        }

        return text;
    }
}

using System.Globalization;
using System.Text;
using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>Formats one entry for a terminal. Text of other peers can neither begin a line of its own nor control the terminal.</summary>
internal static class LogLine
{
    private const int MaxLength = 1000;

    public static string Of(string category, LogLevel level, int id, string message, Exception? exception)
    {
        var severity = level == LogLevel.Warning ? "warning" : "error";
        var line = Escape(string.Create(CultureInfo.InvariantCulture, $"{severity}: {category}[{id}] {message}"));
        if (exception is null) return line;
        if (!message.Contains(exception.Message, StringComparison.Ordinal))
            line += Escape($" {exception.GetType().Name}: {exception.Message}");
        return FindPlace(exception) is { } place ? line + Environment.NewLine + Escape(place) : line;
    }

    public static string Shorten(string text) => text.Length <= MaxLength ? text : text[..MaxLength] + "…";

    /// <summary>The innermost frame of the application's own code.</summary>
    private static string? FindPlace(Exception exception) => Array.Find(
        exception.StackTrace?.Split(Environment.NewLine) ?? [],
        static frame => frame.StartsWith(' ')
            && !frame.Contains(" System.", StringComparison.Ordinal)
            && !frame.Contains(" Scuttlegen.", StringComparison.Ordinal));

    private static string Escape(string text)
    {
        var escaped = new StringBuilder();
        foreach (var character in Shorten(text))
        {
            var isInvisible = char.GetUnicodeCategory(character)
                is UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;
            if (isInvisible) escaped.Append("\\u").Append(((int)character).ToString("x4", CultureInfo.InvariantCulture));
            else escaped.Append(character);
        }

        return escaped.ToString();
    }
}

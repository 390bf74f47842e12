using System.Globalization;
using System.Text;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Tool.Serving;

/// <summary>Warns of a name that looks like another one. A store's id comes from the exact text, so the name is not corrected.</summary>
internal static partial class LookalikeNames
{
    public static void Warn(KeptStore store, EventLog log)
    {
        if (FindOddity(store.Name) is { } inName) LookalikeName(log, "name", store.Name, inName);
        if (FindOddity(store.Room) is { } inRoom) LookalikeName(log, "room", store.Room, inRoom);
    }

    private static string? FindOddity(string name)
    {
        if (name.AsSpan().Trim().Length < name.Length) return "begins or ends with white space";
        foreach (var letter in name.EnumerateRunes())
        {
            // The tool runs without ICU, so it cannot normalize. These are the accents, the vowels of Hangul, and the marks of Kana.
            if (letter.Value is (>= 0x300 and <= 0x36F) or (>= 0x1161 and <= 0x1175) or 0x3099 or 0x309A)
                return $"has a decomposed letter (U+{letter.Value:X4})";
            var isHidden = Rune.GetUnicodeCategory(letter) is UnicodeCategory.Format or UnicodeCategory.Control
                || Rune.IsWhiteSpace(letter);
            if (isHidden && letter.Value != ' ') return $"has an invisible character (U+{letter.Value:X4})";
        }

        return null;
    }

    [LoggerMessage(0, LogLevel.Warning, "The {Part} '{Name}' {Oddity}. Peers that write it differently have another store.")]
    private static partial void LookalikeName(ILogger logger, string part, string name, string oddity);
}

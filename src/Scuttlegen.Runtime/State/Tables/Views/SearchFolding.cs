using System.Collections.Concurrent;
using System.Globalization;
using System.Text;

namespace Scuttlegen.Tables;

/// <summary>
/// Removes letter case and accents from texts, so that an ordinal search can replace the culture's much slower one. The culture decides
/// for each letter: in German, <c>ä</c> becomes <c>a</c> and <c>ß</c> becomes <c>ss</c>, while Swedish keeps its <c>ä</c>.
/// </summary>
internal sealed class SearchFolding(CultureInfo culture)
{
    // The letters that those without a decomposition may stand for, such as ø, ł or ß. A combining accent equals the empty text.
    private static readonly string[] Plain =
        ["", "ss", "ae", "oe", .. Enumerable.Range('a', 26).Select(static letter => ((char)letter).ToString())];

    private readonly ConcurrentDictionary<char, string> _letters = [];

    /// <summary>A bit for each ASCII letter and digit that a folded text contains.</summary>
    public static ulong LettersOf(string folded)
    {
        var letters = 0UL;
        foreach (var letter in folded)
        {
            if (letter is >= 'a' and <= 'z') letters |= 1UL << (letter - 'a');
            else if (letter is >= '0' and <= '9') letters |= 1UL << (letter - '0' + 26);
        }

        return letters;
    }

    public string Fold(string text)
    {
        if (Ascii.IsValid(text) && !text.Contains('I', StringComparison.Ordinal)) return text.ToLowerInvariant();
        var folded = new StringBuilder(text.Length);
        foreach (var letter in Compose(text))
        {
            // Turkish has its own lower case of I.
            if (char.IsAscii(letter) && letter != 'I') folded.Append(char.ToLowerInvariant(letter));
            else folded.Append(_letters.GetOrAdd(letter, static (letter, folding) => folding.FoldLetter(letter), this));
        }

        return folded.ToString();
    }

    /// <summary>Joins letters with the accents that follow them. A text with surrogates stays as it is, as they may be unpaired.</summary>
    private static string Compose(string text) =>
        text.AsSpan().ContainsAnyInRange('\u0300', '\u036F') && !text.AsSpan().ContainsAnyInRange('\uD800', '\uDFFF')
            ? text.Replace('\uFFFE', '\uFFFD').Normalize()
            : text;

    private string FoldLetter(char letter)
    {
        if (char.IsWhiteSpace(letter)) return " ";
        if (!char.IsLetter(letter) && char.GetUnicodeCategory(letter) != UnicodeCategory.NonSpacingMark) return letter.ToString();

        // The detour through the upper case joins the two forms of the Greek sigma.
        var lower = char.ToLower(char.ToUpper(letter, culture), culture).ToString();
        string[] candidates = [.. Plain, lower.Normalize(NormalizationForm.FormD)[..1]];
        return Array.Find(candidates, plain => IsEqual(lower, plain)) ?? lower;
    }

    private bool IsEqual(string one, string other) =>
        culture.CompareInfo.Compare(one, other, CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace) == 0;
}

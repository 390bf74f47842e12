using System.Globalization;
using System.Text;

namespace Scuttlegen.Crdt.Marks;

/// <summary>Writes the content of a line as CommonMark, so that no character of the text is read as markup.</summary>
/// <remarks>
/// Asterisks mean emphasis only beside certain characters. They are written where that is certain, and HTML elements elsewhere.
/// </remarks>
internal static class MarkdownInlines
{
    public static void Write(StringBuilder markdown, List<Inline> inlines)
    {
        foreach (var (index, inline) in inlines.Index())
        {
            Inline? before = index > 0 ? inlines[index - 1] : null, after = index + 1 < inlines.Count ? inlines[index + 1] : null;
            if (inline.Link is not null && before?.Link != inline.Link) markdown.Append('[');
            Write(markdown, inline, before, after);
            if (inline.Link is null || after?.Link == inline.Link) continue;
            markdown.Append("](");
            foreach (var unit in inline.Link)
            {
                if (unit == ' ') markdown.Append("%20");
                else if (unit == '&') markdown.Append("&amp;");
                else markdown.Append(unit is '\\' or '(' or ')' or '<' or '>' or '`' or '|' or '"' or '[' or ']' ? "\\" : "").Append(unit);
            }

            markdown.Append(')');
        }
    }

    public static int LongestRunOfBackticks(string text)
    {
        var (longest, run) = (0, 0);
        foreach (var unit in text) longest = Math.Max(longest, run = unit == '`' ? run + 1 : 0);
        return longest;
    }

    private static void Write(StringBuilder markdown, Inline inline, Inline? before, Inline? after)
    {
        var (text, emphasis, link) = inline;
        var isAlone = StandsApart(before, link) && StandsApart(after, link);
        if (isAlone && emphasis == Emphasis.Code && !IsBlank(text[0]) && !IsBlank(text[^1]) && !text.Any(IsUnsafeInCodeSpan))
        {
            markdown.Append('`').Append(text).Append('`');
            return;
        }

        var hasAsterisks = isAlone && emphasis <= (Emphasis.Bold | Emphasis.Italic) && char.IsLetterOrDigit(text[0])
            && (char.IsLetterOrDigit(text[^1]) || (text[^1] is '.' or ',' or ':' or '!' or '?' && after is null or { Text: [' ', _, ..] }));
        var asterisks = !hasAsterisks ? 0 : (emphasis.HasFlag(Emphasis.Bold) ? 2 : 0) + (emphasis.HasFlag(Emphasis.Italic) ? 1 : 0);
        var tags = hasAsterisks ? [] : Array.FindAll(HtmlExport.Tags, known => emphasis.HasFlag(known.Emphasis));
        markdown.Append('*', asterisks);
        foreach (var (_, tag) in tags) markdown.Append('<').Append(tag).Append('>');

        // In a list item, some parsers take [x] for a check box, even if it is a link.
        if (link is not null && text is " " or "x" or "X") WriteByNumber(markdown, text[0]);
        else Escape(markdown, text, beginsLine: before is null, endsLine: after is null);
        for (var at = tags.Length - 1; at >= 0; at--) markdown.Append("</").Append(tags[at].Tag).Append('>');
        markdown.Append('*', asterisks);
    }

    /// <summary>Whether a neighbour has no delimiters that could join those of the text beside it.</summary>
    private static bool StandsApart(Inline? neighbour, string? link) =>
        neighbour is not { Emphasis: not Emphasis.None } other || other.Link != link;

    // A code span has no escapes. Tables are split at bars before code spans are found, and some parsers find links first.
    private static bool IsUnsafeInCodeSpan(char unit) => unit is '`' or '|' or '<' or '[' or ']' || char.IsControl(unit);

    private static bool IsBlank(char unit) => char.IsWhiteSpace(unit) || char.IsControl(unit);

    private static void WriteByNumber(StringBuilder markdown, char unit) =>
        markdown.Append("&#").Append(((int)unit).ToString(CultureInfo.InvariantCulture)).Append(';');

    private static void Escape(StringBuilder markdown, string text, bool beginsLine, bool endsLine)
    {
        var digits = beginsLine ? text.AsSpan().IndexOfAnyExceptInRange('0', '9') : -1;
        for (var at = 0; at < text.Length; at++)
        {
            var unit = text[at];

            // Parsers drop white space at the ends of a line. Some miss a code span that follows a backslash and a backtick.
            if (unit == '`' || (IsBlank(unit) && (unit != ' ' || (beginsLine && at == 0) || (endsLine && at == text.Length - 1))))
            {
                WriteByNumber(markdown, unit);
                continue;
            }

            var isMarkup = unit is '\\' or '*' or '_' or '[' or ']' or '<' or '>' or '&' or '#' or '~' or '|' or '{' or '}' or '$'
                || (unit == '!' && at == text.Length - 1 && !endsLine)
                || (at == digits && (at == 0 ? unit is '-' or '+' or '=' or ':' : unit is '.' or ')'));
            markdown.Append(isMarkup ? "\\" : "").Append(unit);
        }
    }
}

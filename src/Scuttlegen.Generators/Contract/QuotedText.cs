using System.Globalization;
using System.Text;

namespace Scuttlegen.Generators.Contract;

/// <summary>Reads the names in a contract, for the generator, the inspector and the tool.</summary>
internal static class QuotedText
{
    /// <summary>Reads the quoted text at a position, and moves the position behind it. An empty or missing one gives null.</summary>
    public static string? Unquote(string line, ref int position)
    {
        if (position >= line.Length || line[position] != '"') return null;
        var text = new StringBuilder();
        for (var i = position + 1; i < line.Length; i++)
        {
            switch (line[i])
            {
                case '"':
                    position = i + 1;
                    return text.Length == 0 ? null : text.ToString();
                case '\\' when i + 5 < line.Length && line[i + 1] == 'u'
                    && line.Substring(i + 2, 4) is var digits
                    && ushort.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var code):
                    text.Append((char)code);
                    i += 5;
                    break;
                case '\\' when i + 1 < line.Length && line[i + 1] is '"' or '\\':
                    text.Append(line[++i]);
                    break;
                default:
                    text.Append(line[i]);
                    break;
            }
        }

        return null;
    }
}

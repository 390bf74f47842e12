namespace Scuttlegen.Tool;

/// <summary>
/// Reads a genesis that the user gives as text, or as a file that holds the text. Other text may be around it, as in a mail or in the
/// output of <c>genesis invite</c>.
/// </summary>
internal static class GenesisText
{
    private const string Prefix = "scuttlegen:";

    // More than the longest genesis has, also if it is wrapped and indented.
    private const int MaxLength = 2048;

    /// <summary>Whether this is meant to be the text, and not a file.</summary>
    public static bool IsText(string textOrFile) => textOrFile.StartsWith(Prefix, StringComparison.Ordinal)
        || (textOrFile.Contains(Prefix, StringComparison.Ordinal) && textOrFile.Any(char.IsWhiteSpace) && !File.Exists(textOrFile));

    /// <exception cref="UsageException">The text does not hold exactly one genesis, or the file cannot be read.</exception>
    public static Genesis Read(string textOrFile)
    {
        var isText = IsText(textOrFile);
        if (!isText && !Path.Exists(textOrFile))
        {
            throw new UsageException(
                $"A genesis is a text that begins with '{Prefix}', or a file with this text. There is no file '{textOrFile}'.");
        }

        var (text, place) = isText ? (textOrFile, "The text") : (TextFile.ReadAll(textOrFile, "The genesis"), $"The file '{textOrFile}'");

        // The prefix also occurs in sentences. There it is not followed by a letter.
        var found = text.Split(Prefix).Skip(1)
            .Select(static rest => (Genesis: ReadAfterPrefix(rest), IsMeant: rest is [var first, ..] && IsDigit(first)))
            .Where(static candidate => candidate.IsMeant || candidate.Genesis is not null)
            .Select(static candidate => candidate.Genesis).Distinct().ToList();
        if (found is [{ } genesis]) return genesis;
        throw new UsageException(found.Count == 0 || found.Contains(null)
            ? $"{place} is not a valid invitation. Copy all of it, from '{Prefix}' on, without changes."
            : $"{place} holds {found.Count} different invitations. Keep only the one that is meant.");
    }

    /// <summary>Joins the pieces of a wrapped genesis until its checksum fits. A reply to a mail has '&gt;' before each piece.</summary>
    private static Genesis? ReadAfterPrefix(string rest)
    {
        var joined = Prefix;
        for (var (start, end) = (0, 0); end <= Math.Min(rest.Length, MaxLength); end++)
        {
            if (end < rest.Length && IsDigit(rest[end])) continue;
            if (end > start && Genesis.TryParse(joined += rest[start..end], out var genesis)) return genesis;
            if (end < rest.Length && rest[end] != '>' && !TextLineReader.IsBlank(rest[end])) break;
            start = end + 1;
        }

        return null;
    }

    /// <summary>Whether a character is a digit of base64url.</summary>
    private static bool IsDigit(char character) => char.IsAsciiLetterOrDigit(character) || character is '-' or '_';
}

namespace Scuttlegen.Tool;

/// <summary>Reads a genesis that the user gives as text, or as a file that holds the text.</summary>
internal static class GenesisArgument
{
    private const string Prefix = GenesisText.Prefix;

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

        try
        {
            return Genesis.Parse(isText ? textOrFile : TextFile.ReadAll(textOrFile, "The genesis"));
        }
        catch (FormatException invalid)
        {
            throw new UsageException(isText ? invalid.Message : $"The file '{textOrFile}' cannot be used. {invalid.Message}", invalid);
        }
    }
}

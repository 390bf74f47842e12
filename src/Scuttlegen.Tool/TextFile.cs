using System.Text;

namespace Scuttlegen.Tool;

/// <summary>Opens the text files that users name, and reads them with a <see cref="TextLineReader"/>.</summary>
internal static class TextFile
{
    /// <summary>The limit for a configuration or a wire contract, in bytes.</summary>
    public const int LargeFileBytes = 16 * 1024 * 1024;

    /// <summary>Reads a file or a pipe once. Lines are numbered from 1, and blank ones are left out.</summary>
    /// <param name="path">The file.</param>
    /// <param name="what">What errors call the file, such as "The input".</param>
    /// <param name="maxLineLength">How many characters a line may have.</param>
    /// <param name="maxBytes">How many bytes the file may have.</param>
    /// <param name="report">Gets the share that was read, if the length is known.</param>
    /// <exception cref="UsageException">The file cannot be opened, is too long, or has another encoding.</exception>
    public static IEnumerable<(int Number, string Text)> ReadLines(
        string path, string what, int maxLineLength, long maxBytes, Action<double>? report = null)
    {
        using var file = Open(path, what);
        using var reader = new TextLineReader(file, maxLineLength, maxBytes);
        for (var count = 1; ReadLine() is { Length: > 0 } line; count++)
        {
            if (count % 1024 == 0 && file.CanSeek) report?.Invoke((double)file.Position / file.Length);
            yield return (reader.Number, line);
        }

        string ReadLine()
        {
            try
            {
                return reader.ReadLine().ToString();
            }
            catch (InvalidDataException unreadable)
            {
                throw new UsageException($"{what} '{path}' cannot be read: {unreadable.Message}.", unreadable);
            }
        }
    }

    /// <summary>Reads a whole file. Its lines keep their numbers.</summary>
    /// <inheritdoc cref="ReadLines"/>
    public static string ReadAll(string path, string what, int maxBytes = TextLineReader.SmallFileBytes)
    {
        var (text, last) = (new StringBuilder(), 1);
        foreach (var (number, line) in ReadLines(path, what, maxBytes, maxBytes))
        {
            text.Append('\n', number - last).Append(line);
            last = number;
        }

        return text.ToString();
    }

    private static FileStream Open(string path, string what)
    {
        try
        {
            return File.OpenRead(path);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"{what} '{path}' cannot be read: {refused.Message}", refused);
        }
    }
}

using System.Text;

namespace Scuttlegen.Tool;

/// <summary>Reads the text files that users name: UTF-8, or the encoding that a byte order mark names.</summary>
internal static class TextFile
{
    /// <summary>The limit for a key or an invitation, in characters.</summary>
    public const int SmallFile = 64 * 1024;

    /// <summary>The limit for a configuration or a wire contract, in characters.</summary>
    public const int LargeFile = 16 * 1024 * 1024;

    // Takes the place of bytes that are no UTF-8. No valid input has this character, and an exception of the decoder would name no line.
    private const string Undecodable = "\u0001";

    private static readonly Encoding Utf8 =
        Encoding.GetEncoding("utf-8", EncoderFallback.ExceptionFallback, new DecoderReplacementFallback(Undecodable));

    /// <summary>Reads a file or a pipe once. Lines are trimmed and numbered from 1, and blank ones are left out.</summary>
    /// <param name="path">The file.</param>
    /// <param name="what">What errors call the file, such as "The input".</param>
    /// <param name="report">Gets the share that was read, if the length is known.</param>
    /// <exception cref="UsageException">The file cannot be read, or has another encoding.</exception>
    public static IEnumerable<(int Number, string Text)> ReadLines(string path, string what, Action<double>? report = null)
    {
        using var reader = Explain(path, what, () => new StreamReader(path, Utf8));
        var file = reader.BaseStream;
        for (var number = 1; Explain(path, what, reader.ReadLine) is { } line; number++)
        {
            if (number % 1024 == 0 && file.CanSeek) report?.Invoke((double)file.Position / file.Length);
            RequireText(line, number, path, what);

            // A byte order mark stays in the text if files were joined.
            if (line.TrimStart('\ufeff').Trim() is { Length: > 0 } trimmed) yield return (number, trimmed);
        }
    }

    /// <exception cref="UsageException">The file cannot be read, is too long, or has another encoding.</exception>
    public static string ReadAll(string path, string what, int maxLength = SmallFile) => Explain(path, what, () =>
    {
        using var reader = new StreamReader(path, Utf8);
        var text = GC.AllocateUninitializedArray<char>(maxLength + 1);
        var length = reader.ReadBlock(text);
        if (length > maxLength) throw new IOException(FormattableString.Invariant($"It is longer than {maxLength:N0} characters."));
        RequireText(text.AsSpan(0, length), 1, path, what);
        return new string(text, 0, length);
    });

    private static void RequireText(ReadOnlySpan<char> text, int firstLine, string path, string what)
    {
        var index = text.IndexOfAny(Undecodable[0], '\0');
        if (index < 0) return;
        var line = firstLine + text[..index].Count('\n');
        throw new UsageException($"{what} '{path}' cannot be read: line {line} is not text in UTF-8. Save the file as UTF-8.");
    }

    private static T Explain<T>(string path, string what, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"{what} '{path}' cannot be read: {refused.Message}", refused);
        }
    }
}

using System.Globalization;
using System.Text;

namespace Scuttlegen.Tool;

/// <summary>Reads the text files that users name: UTF-8, or the encoding that a byte order mark names.</summary>
internal static class TextFile
{
    /// <summary>The limit for a key or an invitation, in characters.</summary>
    public const int SmallFile = 64 * 1024;

    /// <summary>The limit for a configuration or a wire contract, in characters.</summary>
    public const int LargeFile = 16 * 1024 * 1024;

    // Text in another code page must be refused, because importing it would replace its letters.
    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Reads a file or a pipe once. Lines are trimmed and numbered from 1, and blank ones are left out.</summary>
    /// <param name="path">The file.</param>
    /// <param name="what">What errors call the file, such as "The input".</param>
    /// <param name="report">Gets the share that was read, if the length is known.</param>
    /// <exception cref="UsageException">The file cannot be read, or has another encoding.</exception>
    public static IEnumerable<(int Number, string Text)> ReadLines(string path, string what, Action<double>? report = null)
    {
        using var reader = Explain(path, what, () => new StreamReader(path, StrictUtf8));
        var file = reader.BaseStream;
        for (var number = 1; Explain(path, what, reader.ReadLine) is { } line; number++)
        {
            if (number % 1024 == 0 && file.CanSeek) report?.Invoke((double)file.Position / file.Length);

            // A byte order mark stays in the text if files were joined.
            if (line.TrimStart('\ufeff').Trim() is { Length: > 0 } trimmed) yield return (number, trimmed);
        }
    }

    /// <exception cref="UsageException">The file cannot be read, is too long, or has another encoding.</exception>
    public static string ReadAll(string path, string what, int maxLength = SmallFile) => Explain(path, what, () =>
    {
        using var reader = new StreamReader(path, StrictUtf8);
        var text = GC.AllocateUninitializedArray<char>(maxLength + 1);
        var length = reader.ReadBlock(text);
        return length <= maxLength
            ? new string(text, 0, length)
            : throw new IOException(string.Create(CultureInfo.InvariantCulture, $"It is longer than {maxLength:N0} characters."));
    });

    private static T Explain<T>(string path, string what, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (DecoderFallbackException undecodable)
        {
            throw new UsageException($"{what} '{path}' is not text in UTF-8. Save the file as UTF-8.", undecodable);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"{what} '{path}' cannot be read: {refused.Message}", refused);
        }
    }
}

using System.Buffers.Text;
using System.Globalization;

namespace Scuttlegen.Ed25519;

/// <summary>
/// Marks as files, one for each source, so that processes that share a key do not wait for one another: the name is the incarnation, the
/// content a decimal number.
/// </summary>
internal sealed class MarkFolder(string path)
{
    // Of 2^64 - 1.
    private const int MaxDigits = 20;

    public ulong Read(Source source)
    {
        try
        {
            using var file = new FileStream(PathOf(source), FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0);
            Span<byte> digits = stackalloc byte[MaxDigits];
            var length = file.ReadAtLeast(digits, MaxDigits, throwOnEndOfStream: false);
            return Utf8Parser.TryParse(digits[..length], out ulong sequence, out _) ? sequence : 0;
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return 0;
        }
    }

    public void Write(Source source, ulong sequence)
    {
        Span<byte> digits = stackalloc byte[MaxDigits];
        Utf8Formatter.TryFormat(sequence, digits, out var length);
        using var file = Open(PathOf(source));

        // Not truncated first: a mark only grows, so the new digits cover the old ones, and a crash leaves one or the other.
        file.Write(digits[..length]);
    }

    private FileStream Open(string file)
    {
        try
        {
            return new FileStream(file, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            // .NET reports a missing file if another store has created the folder just after the attempt.
            DurableFolders.Create(path);
            return new FileStream(file, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        }
    }

    private string PathOf(Source source) => Path.Combine(path, source.Incarnation.ToString("x16", CultureInfo.InvariantCulture));
}

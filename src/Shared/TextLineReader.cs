using System.Globalization;
using System.Text;

namespace Scuttlegen;

/// <summary>
/// Reads a text as editors, shells and mail programs save it: in UTF-8 or UTF-16, with or without a byte order mark, with any line ends,
/// and with blanks around its lines. It holds one line at a time, and wipes its buffers, so that it may read keys.
/// </summary>
/// <remarks>Each package that reads text files compiles this file.</remarks>
/// <param name="stream">The bytes. The caller disposes the stream.</param>
/// <param name="maxLineLength">How many characters a line may have.</param>
/// <param name="maxBytes">How many bytes the text may have.</param>
internal sealed class TextLineReader(Stream stream, int maxLineLength, long maxBytes) : IDisposable
{
    /// <summary>The limit for a text that holds one key or one invitation.</summary>
    public const int SmallFileBytes = 64 * 1024;

    private const int ChunkSize = 16 * 1024;

    // Takes the place of bytes that are no text. No valid input has this character, and an exception of the decoder would name no line.
    private const char Undecodable = '\u0001';

    private readonly byte[] _bytes = new byte[ChunkSize];
    private char[] _characters = [];
    private Decoder? _decoder;
    private int _start, _end;
    private long _bytesRead;
    private bool _hasEnded;

    /// <summary>Reads a text of at most <see cref="SmallFileBytes"/>.</summary>
    public TextLineReader(Stream stream)
        : this(stream, SmallFileBytes, SmallFileBytes)
    {
    }

    /// <summary>The number of the line that was read last, from 1.</summary>
    public int Number { get; private set; }

    /// <summary>Whether a character is white space, or one of the invisible marks that editors and web pages add.</summary>
    public static bool IsBlank(char character) =>
        char.IsWhiteSpace(character) || character is '\ufeff' or '\u200b' or '\u200e' or '\u200f' or '\u001a';

    /// <summary>Reads the next line that is not blank, without the blanks around it. It is valid until the next call.</summary>
    /// <returns>The line; empty at the end of the text.</returns>
    /// <exception cref="InvalidDataException">The text is too long, or has another encoding. The message is part of a sentence.</exception>
    public ReadOnlySpan<char> ReadLine()
    {
        while (FindLineEnd() is var length and >= 0)
        {
            var line = _characters.AsSpan(_start, length);
            var rest = _characters.AsSpan((_start + length).._end);
            _start += length + (rest.StartsWith("\r\n") ? 2 : Math.Min(rest.Length, 1));
            Number++;
            if (line.ContainsAny(Undecodable, '\0'))
                throw new InvalidDataException($"line {Number} is not text in UTF-8. Save the file as UTF-8");
            while (line is [var first, ..] && IsBlank(first)) line = line[1..];
            while (line is [.., var last] && IsBlank(last)) line = line[..^1];
            if (!line.IsEmpty) return line;
        }

        return [];
    }

    public void Dispose()
    {
        Array.Clear(_bytes);
        Array.Clear(_characters);
    }

    /// <summary>Without a byte order mark, zeros tell the encoding: each of our texts begins with a character of ASCII.</summary>
    private static Decoder ChooseDecoder(ReadOnlySpan<byte> first)
    {
        var name = first switch
        {
            [0xff, 0xfe, 0, 0, ..] => "utf-32",
            [0, 0, 0xfe, 0xff, ..] => "utf-32BE",
            [0xff, 0xfe, ..] or [not 0, 0, ..] => "utf-16",
            [0xfe, 0xff, ..] or [0, not 0, ..] => "utf-16BE",
            _ => "utf-8",
        };
        return Encoding.GetEncoding(name, EncoderFallback.ExceptionFallback, new DecoderReplacementFallback($"{Undecodable}")).GetDecoder();
    }

    /// <returns>The length of the next line; -1 if there is none.</returns>
    private int FindLineEnd()
    {
        for (var searched = 0; ; Fill())
        {
            var unread = _characters.AsSpan(_start.._end);
            var found = unread[searched..].IndexOfAny('\r', '\n');
            var length = found < 0 ? unread.Length : searched + found;
            if (length > maxLineLength)
            {
                throw new InvalidDataException(
                    string.Create(CultureInfo.InvariantCulture, $"line {Number + 1} is longer than {maxLineLength:N0} characters"));
            }

            if (_hasEnded) return unread.IsEmpty ? -1 : length;

            // A carriage return may be the first half of a line end.
            if (unread[length..] is not ([] or ['\r'])) return length;
            searched = length;
        }
    }

    private void Fill()
    {
        var count = stream.ReadAtLeast(_bytes, _decoder is null ? 4 : 1, throwOnEndOfStream: false);
        if ((_bytesRead += count) > maxBytes)
            throw new InvalidDataException(string.Create(CultureInfo.InvariantCulture, $"it is longer than {maxBytes:N0} bytes"));
        _hasEnded = count == 0;
        _decoder ??= ChooseDecoder(_bytes.AsSpan(0, count));

        // A byte gives at most one character, and the decoder may hold three bytes from before.
        var (former, unread) = (_characters, _end - _start);
        if (former.Length < unread + count + 4) _characters = new char[(2 * unread) + count + 4];
        Array.Copy(former, _start, _characters, 0, unread);
        if (_characters != former) Array.Clear(former);
        _start = 0;
        _end = unread + _decoder.GetChars(_bytes.AsSpan(0, count), _characters.AsSpan(unread), flush: _hasEnded);
    }
}

using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Writes a genesis as text, and finds it again among other text, such as a mail.</summary>
internal static class GenesisText
{
    public const string Prefix = "scuttlegen:";

    private const int ChecksumSize = 4;

    public static string Write(ReadOnlySpan<byte> genesis) =>
        Prefix + Base64Url.EncodeToString([.. genesis, .. SHA256.HashData(genesis).AsSpan(0, ChecksumSize)]);

    /// <summary>Lists the different invitations in a text. A damaged one is <see langword="null"/>.</summary>
    public static List<Genesis?> FindAll(ReadOnlySpan<char> text)
    {
        var unwrapped = string.Concat(text.ToString().Where(static character => !IsWrapping(character)));
        return [.. unwrapped.Split(Prefix).Skip(1).Where(BeginsLikeGenesis).Select(ReadAtStart).Distinct()];
    }

    // Mail programs and terminals wrap long lines, a reply puts '>' before each, and web pages add invisible marks.
    private static bool IsWrapping(char character) =>
        char.IsWhiteSpace(character) || character is '>' || char.GetUnicodeCategory(character) is UnicodeCategory.Format;

    // The prefix also occurs in sentences. These digits encode the header of the array, and the start of "scuttlegen genesis".
    private static bool BeginsLikeGenesis(string digits) => digits is ['h', 'X' or '3', 'R', 'z', ..];

    /// <summary>Other text may follow, so only the checksum shows where the genesis ends.</summary>
    private static Genesis? ReadAtStart(string digits)
    {
        var longest = Math.Min(digits.Length, Base64Url.GetEncodedLength(Genesis.MaxBytes + ChecksumSize));
        return Enumerable.Range(1, longest).Select(length => Read(digits[..length])).FirstOrDefault(static read => read is not null);
    }

    private static Genesis? Read(string digits)
    {
        if (!Base64Url.IsValid(digits, out var length) || length <= ChecksumSize) return null;
        var content = Base64Url.DecodeFromChars(digits).AsSpan(..^ChecksumSize);
        if (Write(content) != Prefix + digits) return null;
        try
        {
            return Genesis.FromBytes(content);
        }
        catch (WireFormatException)
        {
            return null;
        }
    }
}

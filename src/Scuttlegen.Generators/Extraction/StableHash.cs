using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Hashes that are the same on every machine and in every process.</summary>
internal static class StableHash
{
    private const int BufferSize = 256;

    private static readonly Encoding Utf8 = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);

    public static uint Fnv1A(string text)
    {
        var hash = 2166136261u;
        foreach (var c in text) hash = unchecked((hash ^ c) * 16777619u);
        return hash;
    }

    /// <summary>The first 64 bits of the SHA-256 of the declarations' tokens: white space and comments change nothing.</summary>
    public static string OfTokens(IEnumerable<SyntaxNode> declarations)
    {
        var tokens = declarations.SelectMany(static declaration => declaration.DescendantTokens());

        // A separator no token contains keeps `a b` and `ab` apart.
        return Sha256(tokens.Select(static token => token.Text), end: "\0", bytes: 8);
    }

    /// <summary>The first 128 bits of the SHA-256 of the texts, each with its end.</summary>
    public static string Of(IEnumerable<string> texts) => Sha256(texts, end: "\uFFFF", bytes: 16);

    private static string Sha256(IEnumerable<string> texts, string end, int bytes)
    {
        using var sha = SHA256.Create();
        using (var writer = new StreamWriter(new CryptoStream(Stream.Null, sha, CryptoStreamMode.Write), Utf8, BufferSize))
        {
            foreach (var text in texts)
            {
                writer.Write(text);
                writer.Write(end);
            }
        }

        return string.Concat(sha.Hash.Take(bytes).Select(static part => part.ToString("x2", CultureInfo.InvariantCulture)));
    }
}

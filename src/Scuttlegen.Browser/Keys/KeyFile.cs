namespace Scuttlegen.Browser;

/// <summary>
/// The text of a key file, as the package Scuttlegen.Ed25519 writes it: a line that says what it is, the seed of the key, and the public
/// key, both in base64.
/// </summary>
internal static class KeyFile
{
    /// <summary>The length of the seed of RFC 8032, in bytes.</summary>
    public const int SeedSize = 32;

    private const string Title = "scuttlegen ed25519 key 1";

    /// <param name="secret">The seed, followed by the public key.</param>
    public static string Write(ReadOnlySpan<byte> secret) =>
        $"{Title}\n{Convert.ToBase64String(secret[..SeedSize])}\n{Convert.ToBase64String(secret[SeedSize..])}\n";

    /// <exception cref="InvalidDataException">The text has another form.</exception>
    public static (byte[] Seed, PeerId Peer) Read(string text)
    {
        var seed = new byte[SeedSize];
        Span<byte> peer = stackalloc byte[PeerId.Size];
        // A text that was read from a file may still have its byte order mark.
        var lines = text.TrimStart('\ufeff').Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (lines is not [Title, ..])
            throw new InvalidDataException($"This is not the text of a key file. It must begin with the line '{Title}'.");
        return lines is [_, var seedLine, var peerLine]
            && Convert.TryFromBase64Chars(seedLine, seed, out var seedSize) && seedSize == SeedSize
            && Convert.TryFromBase64Chars(peerLine, peer, out var peerSize) && peerSize == PeerId.Size
                ? (seed, new PeerId(peer))
                : throw Damaged();
    }

    public static InvalidDataException Damaged() => new("The key file is damaged. Use a copy of it.");
}

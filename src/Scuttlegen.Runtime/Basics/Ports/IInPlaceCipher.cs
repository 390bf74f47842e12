using System.ComponentModel;

namespace Scuttlegen.Encryption;

/// <summary>An optional ability of an <see cref="IRoomCipher"/>. With it, a store holds one copy less of a large snapshot.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IInPlaceCipher
{
    /// <summary>Does the same as <see cref="IRoomCipher.Encrypt"/>, but the ciphertext replaces the plaintext.</summary>
    /// <param name="key">The key.</param>
    /// <param name="nonce"><see cref="IRoomCipher.NonceSize"/> bytes that <see cref="IRoomCipher.DrawNonce"/> has filled.</param>
    /// <param name="associatedData">Data that the ciphertext authenticates but does not contain.</param>
    /// <param name="text">The plaintext, followed by <see cref="IRoomCipher.TagSize"/> unused bytes. Receives the ciphertext.</param>
    void EncryptInPlace(RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, Span<byte> text);
}

/// <summary>Encrypts in place with any cipher.</summary>
internal static class InPlaceCipherExtensions
{
    /// <summary>Calls <see cref="IInPlaceCipher.EncryptInPlace"/>, or encrypts a copy if the cipher lacks that.</summary>
    public static void EncryptInPlace(
        this IRoomCipher cipher, RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, Span<byte> text)
    {
        if (cipher is IInPlaceCipher inPlace) inPlace.EncryptInPlace(key, nonce, associatedData, text);
        else cipher.Encrypt(key, nonce, associatedData, text[..^IRoomCipher.TagSize].ToArray(), text);
    }
}

using System.ComponentModel;

namespace Scuttlegen;

/// <summary>
/// Encrypts the bodies of this peer's batches and decrypts those of others, with the keys of a room. The protocol requires
/// XChaCha20-Poly1305 (draft-irtf-cfrg-xchacha-03). <c>UseRoomKey</c> in the package <c>Scuttlegen.Encryption</c> provides an
/// implementation.
/// </summary>
/// <remarks>
/// One store uses one instance, makes one call at a time, and disposes the instance. Keys are only added, never removed, so an instance can
/// always decrypt again what it could decrypt once.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRoomCipher : IDisposable
{
    /// <summary>The length of a nonce, in bytes.</summary>
    const int NonceSize = 24;

    /// <summary>How much longer a ciphertext is than its plaintext, in bytes.</summary>
    const int TagSize = 16;

    /// <summary>A key was added, so the store may be able to decrypt more. Raised on any thread.</summary>
    event EventHandler? KeyAdded;

    /// <summary>The key that new batches are encrypted with.</summary>
    RoomKeyId CurrentKey { get; }

    /// <summary>Whether this instance holds a key, and so can decrypt data that was encrypted with it.</summary>
    bool Holds(RoomKeyId key);

    /// <summary>
    /// Fills <paramref name="nonce"/> with random bytes. No two calls, on any machine, may give the same nonce for the same key.
    /// </summary>
    /// <param name="nonce">Receives <see cref="NonceSize"/> bytes.</param>
    void DrawNonce(Span<byte> nonce);

    /// <summary>Encrypts with a key that this instance holds (<see cref="Holds"/>).</summary>
    /// <param name="key">The key.</param>
    /// <param name="nonce">
    /// <see cref="NonceSize"/> bytes that <see cref="DrawNonce"/> has filled. To hide the hash of its state, a store also passes a nonce
    /// that it has derived itself. It may pass that nonce again, but always with the same plaintext.
    /// </param>
    /// <param name="associatedData">Data that the ciphertext authenticates but does not contain.</param>
    /// <param name="plaintext">The bytes to encrypt.</param>
    /// <param name="ciphertext">
    /// Receives the ciphertext, which is <see cref="TagSize"/> bytes longer than <paramref name="plaintext"/>.
    /// </param>
    void Encrypt(
        RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext);

    /// <summary>
    /// Does the same as <see cref="Encrypt"/>, but the ciphertext replaces the plaintext. The default encrypts a copy. Implement it, and a
    /// store holds one copy less of a large snapshot.
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="nonce"><see cref="NonceSize"/> bytes that <see cref="DrawNonce"/> has filled.</param>
    /// <param name="associatedData">Data that the ciphertext authenticates but does not contain.</param>
    /// <param name="text">The plaintext, followed by <see cref="TagSize"/> unused bytes. Receives the ciphertext.</param>
    void EncryptInPlace(RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, Span<byte> text) =>
        Encrypt(key, nonce, associatedData, text[..^TagSize].ToArray(), text);

    /// <summary>Decrypts with a key that this instance holds (<see cref="Holds"/>). Never throws, whatever bytes it is given.</summary>
    /// <param name="key">The key.</param>
    /// <param name="nonce">The nonce with which the plaintext was encrypted: <see cref="NonceSize"/> bytes.</param>
    /// <param name="associatedData">The associated data with which the plaintext was encrypted.</param>
    /// <param name="ciphertext">At least <see cref="TagSize"/> bytes.</param>
    /// <param name="plaintext">
    /// Receives the plaintext, which is <see cref="TagSize"/> bytes shorter than <paramref name="ciphertext"/>.
    /// </param>
    /// <returns>
    /// Whether the ciphertext was made with this key, nonce and associated data. If not, ignore <paramref name="plaintext"/>.
    /// </returns>
    bool TryDecrypt(
        RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, ReadOnlySpan<byte> ciphertext, Span<byte> plaintext);
}

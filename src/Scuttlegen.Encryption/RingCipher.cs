using System.Security.Cryptography;

namespace Scuttlegen.Encryption;

/// <summary>Encrypts and decrypts with the keys of a ring. Uses XChaCha20-Poly1305 from libsodium.</summary>
internal sealed class RingCipher : IRoomCipher
{
    private readonly RoomKeyRing _ring;

    public RingCipher(RoomKeyRing ring)
    {
        _ring = ring;
        ring.KeyAdded += TellKeyAdded;
    }

    public event EventHandler? KeyAdded;

    public RoomKeyId CurrentKey => _ring.CurrentKey;

    public bool Holds(RoomKeyId key) => _ring.Find(key) is not null;

    // A nonce has 192 random bits. If 2^80 batches are encrypted, the chance that any two share a nonce is only 2^-33.
    public void DrawNonce(Span<byte> nonce) => RandomNumberGenerator.Fill(nonce);

    public void Encrypt(
        RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext) =>
        RoomKey.Algorithm.Encrypt(Get(key).Key, nonce, associatedData, plaintext, ciphertext);

    public void EncryptInPlace(RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, Span<byte> text) =>
        Encrypt(key, nonce, associatedData, text[..^IRoomCipher.TagSize], text);

    public bool TryDecrypt(
        RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, ReadOnlySpan<byte> ciphertext, Span<byte> plaintext) =>
        RoomKey.Algorithm.Decrypt(Get(key).Key, nonce, associatedData, ciphertext, plaintext);

    public void Dispose() => _ring.KeyAdded -= TellKeyAdded;

    private RoomKey Get(RoomKeyId key) =>
        _ring.Find(key) ?? throw new ArgumentException($"The ring does not hold the key {key}.", nameof(key));

    private void TellKeyAdded(object? sender, EventArgs e) => KeyAdded?.Invoke(this, e);
}

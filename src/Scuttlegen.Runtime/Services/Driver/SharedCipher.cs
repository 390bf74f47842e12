namespace Scuttlegen;

/// <summary>
/// Lets several threads use one cipher, by making only one call at a time. The driver's lock is not enough for this, because some calls
/// are made without it. For example, the state is encrypted on another thread before it is saved, and a reader of the history may decrypt
/// updates that the saved state contains.
/// </summary>
/// <param name="cipher">The cipher. It is disposed together with this object.</param>
internal sealed class SharedCipher(IRoomCipher cipher) : IRoomCipher
{
    private readonly Lock _gate = new();

    public event EventHandler? KeyAdded
    {
        add => cipher.KeyAdded += value;
        remove => cipher.KeyAdded -= value;
    }

    public RoomKeyId CurrentKey
    {
        get
        {
            lock (_gate) return cipher.CurrentKey;
        }
    }

    public bool Holds(RoomKeyId key)
    {
        lock (_gate) return cipher.Holds(key);
    }

    public void DrawNonce(Span<byte> nonce)
    {
        lock (_gate) cipher.DrawNonce(nonce);
    }

    public void Encrypt(
        RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext)
    {
        lock (_gate) cipher.Encrypt(key, nonce, associatedData, plaintext, ciphertext);
    }

    public void EncryptInPlace(RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, Span<byte> text)
    {
        lock (_gate) cipher.EncryptInPlace(key, nonce, associatedData, text);
    }

    public bool TryDecrypt(
        RoomKeyId key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> associatedData, ReadOnlySpan<byte> ciphertext, Span<byte> plaintext)
    {
        lock (_gate) return cipher.TryDecrypt(key, nonce, associatedData, ciphertext, plaintext);
    }

    public void Dispose()
    {
        lock (_gate) cipher.Dispose();
    }
}

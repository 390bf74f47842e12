using System.Buffers.Binary;

namespace Scuttlegen.Attachments;

/// <summary>Encrypts each chunk of a file by itself. The nonce is the file's 16 random bytes, and then the chunk's number.</summary>
/// <param name="cipher">The room's keys. Several threads may use it.</param>
/// <param name="store">The store and room, to which the chunks are bound.</param>
internal sealed class ChunkCipher(IRoomCipher cipher, StoreId store)
{
    private readonly byte[] _associatedData = AssociatedData(store);

    /// <summary>The cipher of a store; <see langword="null"/> if it has no room key.</summary>
    public static ChunkCipher? Of<TState>(StoreDriver<TState> driver) => driver.Cipher is { } keys ? new(keys, driver.StoreId) : null;

    /// <summary>Returns a reference without id and length, which has the key and the nonce for a new file.</summary>
    public Attachment BeginFile()
    {
        Span<byte> nonce = stackalloc byte[IRoomCipher.NonceSize];
        cipher.DrawNonce(nonce);
        return new Attachment(new byte[Attachment.IdSize], 0, cipher.CurrentKey, nonce);
    }

    public bool Holds(RoomKeyId key) => cipher.Holds(key);

    public void Encrypt(Attachment file, long chunk, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext) =>
        cipher.Encrypt(file.Key!.Value, NonceOf(file, chunk), _associatedData, plaintext, ciphertext);

    public bool TryDecrypt(Attachment file, long chunk, ReadOnlySpan<byte> ciphertext, Span<byte> plaintext) =>
        cipher.TryDecrypt(file.Key!.Value, NonceOf(file, chunk), _associatedData, ciphertext, plaintext);

    private static byte[] NonceOf(Attachment file, long chunk)
    {
        var nonce = new byte[IRoomCipher.NonceSize];
        file.CopyNonceTo(nonce);
        BinaryPrimitives.WriteInt64BigEndian(nonce.AsSpan(Attachment.NonceSize), chunk);
        return nonce;
    }

    private static byte[] AssociatedData(StoreId store)
    {
        var id = new byte[StoreId.Size];
        store.CopyTo(id);
        return [.. "scuttlegen attachment 1"u8, .. id];
    }
}

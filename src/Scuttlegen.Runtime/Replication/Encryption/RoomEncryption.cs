using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// If the room has a key, encrypts the bodies of this peer's batches, and decrypts those of other peers. A batch's header is not encrypted,
/// so two of its fields move into the body: the wall-clock time of the first update, and the kinds of the actions. The plaintext is a CBOR
/// array of these two fields, followed by the updates as in any body. The body is bound to its store, source and header: it cannot be
/// decrypted in another store or feed, or with another header.
/// </summary>
/// <param name="store">The store and room.</param>
/// <param name="cipher">
/// The keys; <see langword="null"/> if this peer has none. Without keys, it encrypts nothing, and cannot read encrypted batches of others.
/// </param>
/// <param name="withheld">Keys that count as missing, even after they were added to the cipher.</param>
internal sealed class RoomEncryption(StoreId store, IRoomCipher? cipher, HashSet<RoomKeyId>? withheld = null)
{
    private const int HeadFields = 2;

    private static readonly byte[] Domain = [.. "scuttlegen body 1"u8];

    // The last decrypted body. It is kept because Open is called several times in a row for one batch: to check the quotas, and to read its
    // updates. Inner is the batch's header as it was before encryption. Body is the range of the updates in _plaintext.
    private byte[] _plaintext = [];
    private (Source Source, Batch? Batch, BatchHeader? Inner, Range Body) _opened;
    private byte[] _associated = new byte[256];

    /// <summary>Whether this peer encrypts its batches.</summary>
    public bool IsOn => cipher is not null;

    /// <summary>Whether this peer has <paramref name="key"/>.</summary>
    public bool Holds(RoomKeyId key) => cipher?.Holds(key) == true && withheld?.Contains(key) != true;

    /// <summary>
    /// Encrypts a batch of this peer, to be stored and sent. Its source and sequence must be final, because the body is bound to them.
    /// </summary>
    public Batch Encrypt(Source self, Batch batch)
    {
        if (cipher is null) return batch;
        Span<byte> nonce = stackalloc byte[IRoomCipher.NonceSize];
        cipher.DrawNonce(nonce);
        var key = cipher.CurrentKey;

        // The header stays readable for everybody. So the wall clock and the kinds move into the encrypted body.
        var header = batch.Header with { BaseWallClock = 0, Kinds = [], Key = new BodyKey(key, new BodyNonce(nonce)) };
        var headerWriter = new CborWriter(new byte[batch.HeaderBytes.Length + BodyKey.Overhead]);
        header.Write(ref headerWriter);

        _opened = default;
        var plaintext = new CborWriter(PlaintextBuffer(batch.Length));
        plaintext.WriteArrayHeader(HeadFields);
        plaintext.WriteUInt64((ulong)batch.Header.BaseWallClock);
        BatchHeader.WriteKinds(ref plaintext, batch.Header.Kinds);
        var length = plaintext.Length + batch.BodyBytes.Length;
        batch.BodyBytes.CopyTo(_plaintext.AsSpan(plaintext.Length));

        var ciphertext = new byte[length + IRoomCipher.TagSize];
        cipher.Encrypt(key, nonce, AssociatedData(self, headerWriter.Written), _plaintext.AsSpan(0, length), ciphertext);
        return Batch.Create(header, headerWriter.Written, ciphertext);
    }

    /// <summary>Gets a batch's updates, and decrypts them if they are encrypted.</summary>
    /// <param name="source">The author of the batch.</param>
    /// <param name="batch">The batch.</param>
    /// <exception cref="WireFormatException">
    /// The body is encrypted and too short. This can only happen with stored batches: those of other peers are checked on arrival.
    /// </exception>
    public OpenedBatch Open(Source source, Batch batch)
    {
        if (batch.Header.Key is not { } key) return new OpenedBatch(batch.Updates());

        // Check that the body is long enough. Batches that were read from the storage have not been checked yet.
        BatchBody.Check(batch.Header, batch.BodyBytes);
        if (!Holds(key.Id)) return OpenedBatch.Locked;
        if (_opened.Batch == batch && _opened.Source == source)
            return new OpenedBatch(new BatchBody(_opened.Inner!, _plaintext.AsSpan(_opened.Body)));

        _opened = default;
        Span<byte> nonce = stackalloc byte[IRoomCipher.NonceSize];
        key.Nonce.CopyTo(nonce);
        var plaintext = PlaintextBuffer(batch.BodyBytes.Length - IRoomCipher.TagSize);
        if (!cipher!.TryDecrypt(key.Id, nonce, AssociatedData(source, batch.HeaderBytes), batch.BodyBytes, plaintext))
        {
            return OpenedBatch.Void(
                $"its body cannot be decrypted with the key {key.Id}: it is damaged, or was made for another store, feed or header");
        }

        try
        {
            var inner = ReadHead(batch.Header, plaintext, out var start);
            _opened = (source, batch, inner, start..plaintext.Length);
            return new OpenedBatch(new BatchBody(inner, plaintext[start..]));
        }
        catch (WireFormatException malformed)
        {
            return OpenedBatch.Void($"its decrypted body is malformed: {malformed.Message}");
        }
    }

    /// <summary>
    /// Creates an instance with the same keys for another thread, because one instance decrypts only one batch at a time.
    /// </summary>
    /// <param name="without">Keys that the instance must not use, even if they are added later.</param>
    public RoomEncryption ForAnotherThread(IEnumerable<RoomKeyId>? without = null) => new(store, cipher, without?.ToHashSet());

    /// <summary>
    /// Encrypts the state that is saved beside the log. The result is the key's id, a nonce, then the ciphertext. Without a key, returns
    /// the bytes as they are.
    /// </summary>
    public byte[] EncryptSaved(byte[] state)
    {
        if (cipher is null) return state;
        var encrypted = new byte[RoomKeyId.Size + IRoomCipher.NonceSize + state.Length + IRoomCipher.TagSize];
        var nonce = encrypted.AsSpan(RoomKeyId.Size, IRoomCipher.NonceSize);
        var key = cipher.CurrentKey;
        key.CopyTo(encrypted);
        cipher.DrawNonce(nonce);
        cipher.Encrypt(key, nonce, AssociatedData("saved state"), state, encrypted.AsSpan(RoomKeyId.Size + IRoomCipher.NonceSize));
        return encrypted;
    }

    /// <summary>Decrypts a state that <see cref="EncryptSaved"/> has encrypted.</summary>
    /// <returns>
    /// The state; no bytes if it was not encrypted with a key that this peer has. If this peer has no keys at all, the result is
    /// <paramref name="saved"/> itself.
    /// </returns>
    public ReadOnlyMemory<byte> DecryptSaved(ReadOnlyMemory<byte> saved)
    {
        if (cipher is null) return saved;
        if (saved.Length < RoomKeyId.Size + IRoomCipher.NonceSize + IRoomCipher.TagSize) return default;
        var key = new RoomKeyId(saved.Span[..RoomKeyId.Size]);
        var nonce = saved.Span.Slice(RoomKeyId.Size, IRoomCipher.NonceSize);
        var ciphertext = saved.Span[(RoomKeyId.Size + IRoomCipher.NonceSize)..];
        var state = new byte[ciphertext.Length - IRoomCipher.TagSize];
        return Holds(key) && cipher.TryDecrypt(key, nonce, AssociatedData("saved state"), ciphertext, state) ? state : default;
    }

    /// <summary>Encrypts a message. The result is a nonce, then the ciphertext.</summary>
    /// <param name="purpose">Names what is encrypted. The result can be decrypted only for this purpose, and in this store.</param>
    /// <param name="plaintext">The bytes.</param>
    /// <param name="author">If it is given, the result can be decrypted only for this source.</param>
    /// <returns>The result and its key; if the room has no key, <see langword="null"/> and the bytes as they are.</returns>
    public (RoomKeyId? Key, byte[] Encrypted) Encrypt(string purpose, byte[] plaintext, Source? author = null)
    {
        if (cipher is null) return (null, plaintext);
        var copy = AllocatePlaintext(plaintext.Length);
        plaintext.CopyTo(copy.AsSpan());
        return EncryptInPlace(purpose, copy, author);
    }

    /// <summary>Allocates the memory for a plaintext, in an array that has the length of the encrypted result.</summary>
    public ArraySegment<byte> AllocatePlaintext(int length)
    {
        var (before, after) = cipher is null ? (0, 0) : (IRoomCipher.NonceSize, IRoomCipher.TagSize);
        return new ArraySegment<byte>(GC.AllocateUninitializedArray<byte>(checked(before + length + after)), before, length);
    }

    /// <summary>
    /// Does the same as <see cref="Encrypt(string, byte[], Source?)"/>, but overwrites a plaintext from <see cref="AllocatePlaintext"/>.
    /// </summary>
    public (RoomKeyId? Key, byte[] Encrypted) EncryptInPlace(string purpose, ArraySegment<byte> plaintext, Source? author = null)
    {
        var encrypted = plaintext.Array!;
        if (cipher is null) return (null, encrypted);
        var key = cipher.CurrentKey;
        var nonce = encrypted.AsSpan(0, IRoomCipher.NonceSize);
        cipher.DrawNonce(nonce);
        cipher.EncryptInPlace(key, nonce, AssociatedData(purpose, author), encrypted.AsSpan(IRoomCipher.NonceSize));
        return (key, encrypted);
    }

    /// <summary>Repeats the encryption of another peer, in place. The array holds its nonce, the plaintext, and room for the tag.</summary>
    public void EncryptAgain(string purpose, RoomKeyId key, byte[] bytes) =>
        cipher!.EncryptInPlace(key, bytes.AsSpan(0, IRoomCipher.NonceSize), AssociatedData(purpose), bytes.AsSpan(IRoomCipher.NonceSize));

    /// <summary>Decrypts a snapshot or a message. Without a <paramref name="key"/>, returns the bytes as they are.</summary>
    /// <returns>The plaintext; <see langword="null"/> if this peer does not have the key.</returns>
    /// <exception cref="WireFormatException">The bytes were not encrypted with this key, or for this purpose.</exception>
    public ReadOnlyMemory<byte>? TryDecrypt(string purpose, RoomKeyId? key, ReadOnlyMemory<byte> encrypted, Source? author = null)
    {
        if (key is not { } id) return encrypted;
        if (!Holds(id)) return null;
        var ciphertext = encrypted.Span;
        var plaintext = new byte[Math.Max(0, ciphertext.Length - IRoomCipher.NonceSize - IRoomCipher.TagSize)];
        return ciphertext.Length >= IRoomCipher.NonceSize + IRoomCipher.TagSize
            && cipher!.TryDecrypt(
                id, ciphertext[..IRoomCipher.NonceSize], AssociatedData(purpose, author), ciphertext[IRoomCipher.NonceSize..], plaintext)
            ? plaintext
            : throw new WireFormatException(WireFormatError.NotAllowed, 0, $"The {purpose} was not encrypted with the room key {id}");
    }

    /// <summary>
    /// Encrypts the hash of the state, which heartbeats carry. Otherwise anybody could guess the state and check the guess with the hash.
    /// </summary>
    /// <returns>The hidden hash and the key that reveals it. If this peer has no key, the hash itself.</returns>
    public (ulong Hash, RoomKeyId? Key) Hide(ulong stateHash, ulong digest, ChainHash fingerprint, ulong missingKeys) =>
        cipher?.CurrentKey is { } key
            ? (new StateHashCipher(cipher, key, store, digest, fingerprint, missingKeys).Encrypt(stateHash), key)
            : (stateHash, null);

    /// <summary>The state hash that a heartbeat hides; <see langword="null"/> if this peer lacks the key that reveals it.</summary>
    public ulong? Reveal(ulong hidden, RoomKeyId? key, ulong digest, ChainHash fingerprint, ulong missingKeys) =>
        key is not { } id ? hidden
        : Holds(id) ? new StateHashCipher(cipher!, id, store, digest, fingerprint, missingKeys).Decrypt(hidden)
        : null;

    /// <summary>
    /// Reads the wall clock and the kinds at the beginning of a decrypted body, and checks the updates after them. Sets
    /// <paramref name="start"/> to the offset of the first update. Returns the header as it was before the batch was encrypted.
    /// </summary>
    private static BatchHeader ReadHead(BatchHeader header, ReadOnlySpan<byte> plaintext, out int start)
    {
        var reader = new CborReader(plaintext);
        reader.ReadArrayHeader(HeadFields);
        var inner = header with
        {
            BaseWallClock = BatchHeader.ReadWallClock(ref reader), Kinds = BatchHeader.ReadKinds(ref reader, header.Count), Key = null,
        };
        start = reader.Position;
        BatchBody.Check(inner, plaintext[start..]);
        return inner;
    }

    private byte[] AssociatedData(string purpose, Source? author = null)
    {
        var id = new byte[StoreId.Size + (author is null ? 0 : Source.Size)];
        store.CopyTo(id);
        author?.CopyTo(id.AsSpan(StoreId.Size));
        return [.. System.Text.Encoding.ASCII.GetBytes($"scuttlegen {purpose} 1"), .. id];
    }

    /// <summary>
    /// The buffer for the next plaintext. Writing to it destroys the last decrypted body, so reset <see cref="_opened"/> first.
    /// </summary>
    private Span<byte> PlaintextBuffer(int length)
    {
        if (_plaintext.Length < length) _plaintext = new byte[Math.Max(length, Math.Min(2 * _plaintext.Length, WireLimits.MaxBatchBytes))];
        return _plaintext.AsSpan(0, length);
    }

    /// <summary>The data that a body is bound to: store, source and header.</summary>
    private ReadOnlySpan<byte> AssociatedData(Source source, ReadOnlySpan<byte> header)
    {
        var length = Domain.Length + StoreId.Size + Source.Size + header.Length;
        if (_associated.Length < length) _associated = new byte[length];
        var data = _associated.AsSpan(0, length);
        Domain.CopyTo(data);
        store.CopyTo(data[Domain.Length..]);
        source.CopyTo(data[(Domain.Length + StoreId.Size)..]);
        header.CopyTo(data[(Domain.Length + StoreId.Size + Source.Size)..]);
        return data;
    }
}

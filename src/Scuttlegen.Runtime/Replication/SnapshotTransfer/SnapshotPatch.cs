using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// Turns the snapshot of one cut into that of the next, so that a peer with the first need not fetch the whole state again. A patch is a
/// <see cref="BinaryDelta"/> of the plaintexts. In a room with a key it is encrypted, and follows the nonce of the new snapshot. It needs
/// no signature, because the cut's record has the hash of the result.
/// </summary>
internal static class SnapshotPatch
{
    /// <summary>The longest delta. The patch then fits into one local value.</summary>
    public const int MaxDeltaBytes = IKeyValueStorage.MaxValueBytes - 1024;

    private const string Purpose = "patch";

    /// <returns>The delta; <see langword="null"/> if it would save less than half of the bytes.</returns>
    public static byte[]? Compare(RoomEncryption encryption, CutRecord old, ReadOnlyMemory<byte> oldBytes, ReadOnlySpan<byte> plaintext) =>
        encryption.TryDecrypt(Snapshot.Purpose, old.Key, oldBytes) is { } before
            ? BinaryDelta.Create(before.Span, plaintext, Math.Min(plaintext.Length / 2, MaxDeltaBytes))
            : null;

    /// <summary>Makes the patch from a delta, once the new snapshot is encrypted.</summary>
    public static byte[] Create(RoomEncryption encryption, byte[] delta, ReadOnlySpan<byte> snapshot) =>
        encryption.IsOn ? [.. snapshot[..IRoomCipher.NonceSize], .. encryption.Encrypt(Purpose, delta).Encrypted] : delta;

    /// <summary>Computes the snapshot of the next cut.</summary>
    /// <returns>The snapshot; <see langword="null"/> if a room key is missing, or the result has another hash than its record.</returns>
    /// <exception cref="WireFormatException">The patch is malformed.</exception>
    public static async ValueTask<byte[]?> ApplyAsync(
        RoomEncryption encryption,
        HeldSnapshot old,
        CutRecord next,
        ReadOnlyMemory<byte> patch,
        Func<byte[], Task<byte[]>>? hasher,
        IJobContext job)
    {
        var (nonceSize, tagSize) = next.Key is null ? (0, 0) : (IRoomCipher.NonceSize, IRoomCipher.TagSize);
        if (patch.Length < nonceSize || next.Length < nonceSize + tagSize) return null;
        if (encryption.TryDecrypt(Purpose, next.Key, patch[nonceSize..]) is not { } delta) return null;
        if (encryption.TryDecrypt(Snapshot.Purpose, old.Chain.Record.Key, old.Snapshot.Bytes) is not { } before) return null;

        var snapshot = new byte[next.Length];
        patch[..nonceSize].CopyTo(snapshot);
        BinaryDelta.Apply(before.Span, delta.Span, snapshot.AsSpan(nonceSize..^tagSize));

        // The nonce is used again. That is safe, because the result is dropped unless it equals the cutter's ciphertext.
        if (next.Key is { } key) encryption.EncryptAgain(Snapshot.Purpose, key, snapshot);

        ChainHash? hash = null;
        for (var chunk = SnapshotChunks.CountOf(snapshot.Length) - 1; chunk >= 0; chunk--)
        {
            hash = await SnapshotChunks.HashAsync(hash, SnapshotChunks.Of(snapshot, chunk), hasher).ConfigureAwait(false);
            await job.PauseAsync().ConfigureAwait(false);
        }
        return hash == next.Root ? snapshot : null;
    }
}

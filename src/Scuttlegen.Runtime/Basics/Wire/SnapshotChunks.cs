using System.Security.Cryptography;

namespace Scuttlegen.Wire;

/// <summary>
/// A snapshot travels in chunks of <see cref="Size"/> bytes, from the first to the last. Each chunk is sent with the hash of the next one.
/// <c>hash(n) = SHA-256(hash(n+1) ‖ chunk n)</c>, where ‖ joins bytes; the last chunk is hashed alone. The hash of the first chunk is
/// called the root. A peer that knows the root can check each chunk as it arrives, and can get the rest from another peer at any time.
/// </summary>
internal static class SnapshotChunks
{
    /// <summary>The length of each chunk but the last, in bytes. Every transport can send a frame with one chunk.</summary>
    public const int Size = 32 * 1024;

    /// <summary>The longest snapshot, in bytes.</summary>
    public const int MaxBytes = 1024 * 1024 * 1024;

    /// <summary>How many chunks a snapshot has.</summary>
    public static int CountOf(int length) => (length + Size - 1) / Size;

    /// <summary>The bytes of one chunk.</summary>
    public static ReadOnlyMemory<byte> Of(ReadOnlyMemory<byte> snapshot, int chunk) =>
        snapshot.Slice(chunk * Size, Math.Min(Size, snapshot.Length - (chunk * Size)));

    /// <summary>The hashes of all chunks, the root first.</summary>
    public static ChainHash[] HashesOf(ReadOnlyMemory<byte> snapshot)
    {
        var hashes = new ChainHash[CountOf(snapshot.Length)];
        ChainHash? next = null;
        for (var i = hashes.Length - 1; i >= 0; i--) next = hashes[i] = HashOf(next, Of(snapshot, i).Span);
        return hashes;
    }

    /// <summary>The hash of a chunk.</summary>
    /// <param name="next">The hash of the next chunk; <see langword="null"/> for the last.</param>
    /// <param name="chunk">The chunk's bytes.</param>
    public static ChainHash HashOf(ChainHash? next, ReadOnlySpan<byte> chunk)
    {
        Span<byte> hash = stackalloc byte[ChainHash.Size];
        using var sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        if (next is { } following)
        {
            following.CopyTo(hash);
            sha.AppendData(hash);
        }

        sha.AppendData(chunk);
        sha.GetHashAndReset(hash);
        return new ChainHash(hash);
    }

    /// <summary>Does the same as <see cref="HashOf"/>, with the hasher of the platform if there is one.</summary>
    public static async Task<ChainHash> HashAsync(ChainHash? next, ReadOnlyMemory<byte> chunk, Func<byte[], Task<byte[]>>? hasher)
    {
        if (hasher is null) return HashOf(next, chunk.Span);

        var input = new byte[(next is null ? 0 : ChainHash.Size) + chunk.Length];
        next?.CopyTo(input);
        chunk.CopyTo(input.AsMemory(^chunk.Length..));
        return new ChainHash(await hasher(input).ConfigureAwait(false));
    }

    /// <summary>Reads the length of a snapshot.</summary>
    public static int ReadLength(ref CborReader reader)
    {
        var offset = reader.Position;
        var length = reader.ReadUInt32();
        return length is > 0 and <= MaxBytes
            ? (int)length
            : throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"A snapshot has 1 to {MaxBytes} bytes, not {length}");
    }
}

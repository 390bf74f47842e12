using System.Buffers.Binary;
using System.Security.Cryptography;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Encrypts the 8 bytes of a state hash into 8 bytes. A key stream alone would not do: a heartbeat has no nonce, so peers that have
/// diverged would hide two hashes with one mask, and anybody could compute their XOR. This is a Feistel network of four rounds (Luby and
/// Rackoff, 1988), whose round function is the room's cipher. Without the key, two results show only whether the hashes are equal.
/// </summary>
/// <remarks>
/// Each round also depends on all that determines the state: store, digest, fingerprint and missing keys. So nobody can see that a state
/// has returned to an earlier value.
/// </remarks>
internal readonly struct StateHashCipher(
    IRoomCipher cipher, RoomKeyId key, StoreId store, ulong digest, ChainHash fingerprint, ulong missingKeys)
{
    private const int Rounds = 4;

    private static ReadOnlySpan<byte> Domain => "scuttlegen state 2"u8;

    public ulong Encrypt(ulong hash)
    {
        var (left, right) = ((uint)(hash >> 32), (uint)hash);
        for (var round = 0; round < Rounds; round++) (left, right) = (right, left ^ Mix(round, right));
        return ((ulong)left << 32) | right;
    }

    public ulong Decrypt(ulong hidden)
    {
        var (left, right) = ((uint)(hidden >> 32), (uint)hidden);
        for (var round = Rounds - 1; round >= 0; round--) (left, right) = (right ^ Mix(round, left), left);
        return ((ulong)left << 32) | right;
    }

    /// <summary>The round function: the first 4 bytes of the cipher's key stream, under a nonce that is made from all inputs.</summary>
    private uint Mix(int round, uint half)
    {
        Span<byte> input = stackalloc byte[Domain.Length + StoreId.Size + ChainHash.Size + (2 * sizeof(ulong)) + 1 + sizeof(uint)];
        Domain.CopyTo(input);
        var rest = input[Domain.Length..];
        store.CopyTo(rest);
        BinaryPrimitives.WriteUInt64BigEndian(rest = rest[StoreId.Size..], digest);
        fingerprint.CopyTo(rest = rest[sizeof(ulong)..]);
        BinaryPrimitives.WriteUInt64BigEndian(rest = rest[ChainHash.Size..], missingKeys);
        rest[sizeof(ulong)] = (byte)round;
        BinaryPrimitives.WriteUInt32BigEndian(rest[(sizeof(ulong) + 1)..], half);

        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(input, hash);
        Span<byte> stream = stackalloc byte[sizeof(uint) + IRoomCipher.TagSize];
        cipher.Encrypt(key, hash[..IRoomCipher.NonceSize], [], [0, 0, 0, 0], stream);
        return BinaryPrimitives.ReadUInt32BigEndian(stream);
    }
}

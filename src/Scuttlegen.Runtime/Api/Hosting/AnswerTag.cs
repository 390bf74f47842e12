using System.Security.Cryptography;
using System.Text;

namespace Scuttlegen.Hosting;

/// <summary>The value of the batch-header extension <c>answer</c>, which says that an effect has dispatched the batch's update.</summary>
/// <param name="Call">The key of the effect's call, in hexadecimal digits.</param>
/// <param name="Action">The hash of the action before its signer ran, in hexadecimal digits.</param>
internal sealed record AnswerTag(string Call, string Action)
{
    private const int HashBytes = 16, PlainBytes = 2 * HashBytes;
    private const string Purpose = "answer";

    public static AnswerTag Of(string call, string kind, ReadOnlySpan<byte> payload) =>
        new(call, Convert.ToHexStringLower(SHA256.HashData([.. Encoding.UTF8.GetBytes(kind), 0, .. payload]), 0, HashBytes));

    /// <returns>The tag; <see langword="null"/> if the value is missing or invalid.</returns>
    public static AnswerTag? Read(byte[]? value, RoomEncryption encryption)
    {
        var plain = value is { Length: > PlainBytes }
            ? encryption.TryDecrypt(Purpose, new RoomKeyId(value.AsSpan(0, RoomKeyId.Size)), value.AsMemory(RoomKeyId.Size))?.ToArray()
            : value;
        return plain is { Length: PlainBytes }
            ? new AnswerTag(Convert.ToHexStringLower(plain, 0, HashBytes), Convert.ToHexStringLower(plain, HashBytes, HashBytes))
            : null;
    }

    /// <summary>A header is readable without the room key, and a hash gives a short action away. So the value is encrypted.</summary>
    public byte[] ToBytes(RoomEncryption encryption)
    {
        var (key, bytes) = encryption.Encrypt(Purpose, Convert.FromHexString(Call + Action));
        if (key is not { } id) return bytes;
        Span<byte> prefix = stackalloc byte[RoomKeyId.Size];
        id.CopyTo(prefix);
        return [.. prefix, .. bytes];
    }
}

using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;
using Scuttlegen.Json;
using Scuttlegen.Wire;

namespace Scuttlegen.Attachments;

/// <summary>
/// A reference to a file, for actions and states. The bytes live beside the log, and no reducer sees them. The reference holds their hash,
/// so nobody can replace them. It has neither a name nor a type: put these into your action.
/// </summary>
/// <remarks>
/// A host keeps a file for as long as it finds the reference. It also finds the text of <see cref="ToString"/>.
/// </remarks>
[JsonConverter(typeof(TextJsonConverter<Attachment>))]
public readonly record struct Attachment : ICborCodec<Attachment>, ISpanParsable<Attachment>
{
    /// <summary>The length of the longest file: 1 TiB.</summary>
    internal const long MaxLength = 1L << 40;

    internal const int IdSize = 32, NonceSize = 16;

    private const int PlainSize = IdSize + sizeof(long), EncryptedSize = PlainSize + RoomKeyId.Size + NonceSize, MarkerSize = 8;

    private readonly UInt128 _idStart, _idEnd, _nonce;

    internal Attachment(ReadOnlySpan<byte> id, long length, RoomKeyId? key, ReadOnlySpan<byte> nonce)
    {
        (_idStart, _idEnd) = (BinaryPrimitives.ReadUInt128BigEndian(id), BinaryPrimitives.ReadUInt128BigEndian(id[16..]));
        (Length, Key, _nonce) = (length, key, key is null ? 0 : BinaryPrimitives.ReadUInt128BigEndian(nonce));
    }

    /// <summary>The length of the file, in bytes.</summary>
    public long Length { get; }

    /// <summary>Whether the file is encrypted with a room key.</summary>
    public bool IsEncrypted => Key is not null;

    internal RoomKeyId? Key { get; }

    // It cannot occur in UTF-8, so no text is taken for a reference.
    private static ReadOnlySpan<byte> Marker => [0xF5, 0x73, 0x63, 0x66, 0x69, 0x6C, 0x65, 0x01];

    // No file is longer than MaxLength, so the digits of each length begin like this.
    private static ReadOnlySpan<byte> LengthInText => "00000"u8;

    /// <inheritdoc/>
    public static int GetMaxSize(Attachment value) => 2 + MarkerSize + EncryptedSize;

    /// <summary>Writes one byte string: a marker, the id, the length, and for an encrypted file the key's id and a nonce.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, Attachment value)
    {
        var bytes = new byte[MarkerSize + EncryptedSize];
        Marker.CopyTo(bytes);
        writer.WriteBytes(bytes.AsSpan(0, MarkerSize + value.CopyTo(bytes.AsSpan(MarkerSize))));
    }

    /// <inheritdoc/>
    public static Attachment Read(ref CborReader reader)
    {
        var (start, bytes) = (reader.Position, reader.ReadBytes().ToArray());
        return bytes.AsSpan().StartsWith(Marker) && TryRead(bytes.AsSpan(MarkerSize)) is { } file
            ? file
            : throw new WireFormatException(WireFormatError.NotAllowed, start, "The bytes are no reference to a file");
    }

    /// <summary>Reads what <see cref="ToString"/> has written.</summary>
    /// <exception cref="FormatException">The text is no reference to a file.</exception>
    public static Attachment Parse(string s, IFormatProvider? provider) => Parse(s.AsSpan(), provider);

    /// <inheritdoc cref="Parse(string, IFormatProvider?)"/>
    public static Attachment Parse(ReadOnlySpan<char> s, IFormatProvider? provider) => TryParse(s, provider, out var file)
        ? file
        : throw new FormatException($"A reference to a file has {2 * PlainSize} or {2 * EncryptedSize} hexadecimal digits.");

    /// <inheritdoc/>
    public static bool TryParse([NotNullWhen(true)] string? s, IFormatProvider? provider, out Attachment result) =>
        TryParse(s.AsSpan(), provider, out result);

    /// <inheritdoc/>
    public static bool TryParse(ReadOnlySpan<char> s, IFormatProvider? provider, out Attachment result)
    {
        Span<byte> bytes = stackalloc byte[EncryptedSize];
        var isHex = Convert.FromHexString(s, bytes, out _, out var length) == System.Buffers.OperationStatus.Done;
        var file = isHex ? TryRead(bytes[..length]) : null;
        result = file.GetValueOrDefault();
        return file is not null;
    }

    /// <summary>The reference in hexadecimal digits, as it stands in the address of the file.</summary>
    public override string ToString()
    {
        var bytes = new byte[EncryptedSize];
        return Convert.ToHexStringLower(bytes, 0, CopyTo(bytes));
    }

    internal static bool MayBeIn(ReadOnlySpan<byte> bytes) => bytes.IndexOf(Marker) >= 0 || bytes.IndexOf(LengthInText) >= 0;

    /// <summary>Finds the references in encoded actions or states, whatever their codecs. A false match only keeps a file.</summary>
    internal static void FindAll(ReadOnlySpan<byte> bytes, ISet<Attachment> found)
    {
        FindInText(bytes, found);
        for (int at; (at = bytes.IndexOf(Marker)) >= 0; bytes = bytes[(at + MarkerSize)..])
        {
            // The byte before the marker is the length of the byte string.
            var size = at == 0 ? 0 : bytes[at - 1];
            if (size > MarkerSize && at + size <= bytes.Length && TryRead(bytes[(at + MarkerSize)..(at + size)]) is { } file)
                found.Add(file);
        }
    }

    internal bool HasId(ReadOnlySpan<byte> id) =>
        (_idStart, _idEnd) == (BinaryPrimitives.ReadUInt128BigEndian(id), BinaryPrimitives.ReadUInt128BigEndian(id[16..]));

    internal void CopyNonceTo(Span<byte> nonce) => BinaryPrimitives.WriteUInt128BigEndian(nonce, _nonce);

    /// <summary>Finds references that a codec has written as JSON, or that are part of a link.</summary>
    private static void FindInText(ReadOnlySpan<byte> bytes, ISet<Attachment> found)
    {
        // A CBOR head, or an escape such as \u002F, may look like further digits before a reference.
        const int MaxDigitsBefore = 8;
        var hexadecimal = "0123456789abcdefABCDEF"u8;
        Span<byte> decoded = stackalloc byte[EncryptedSize];
        while (bytes.IndexOf(LengthInText) is >= 0 and var at)
        {
            bytes = bytes[(bytes[..at].LastIndexOfAnyExcept(hexadecimal) + 1)..];
            var digits = bytes.IndexOfAnyExcept(hexadecimal) is >= 0 and var end ? bytes[..end] : bytes;
            bytes = bytes[digits.Length..];
            for (var start = 0; start <= MaxDigitsBefore && start + (2 * PlainSize) <= digits.Length; start++)
            {
                var size = Math.Min(EncryptedSize, (digits.Length - start) / 2);
                Convert.FromHexString(digits.Slice(start, 2 * size), decoded, out _, out _);
                if (TryRead(decoded[..PlainSize]) is { } plain) found.Add(plain);
                if (size == EncryptedSize && TryRead(decoded) is { } encrypted) found.Add(encrypted);
            }
        }
    }

    private static Attachment? TryRead(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length is not (PlainSize or EncryptedSize)) return null;
        var length = BinaryPrimitives.ReadInt64BigEndian(bytes[IdSize..]);
        RoomKeyId? key = bytes.Length == PlainSize ? null : new RoomKeyId(bytes.Slice(PlainSize, RoomKeyId.Size));
        return length is >= 0 and <= MaxLength ? new Attachment(bytes, length, key, bytes[^NonceSize..]) : null;
    }

    private int CopyTo(Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt128BigEndian(bytes, _idStart);
        BinaryPrimitives.WriteUInt128BigEndian(bytes[16..], _idEnd);
        BinaryPrimitives.WriteInt64BigEndian(bytes[IdSize..], Length);
        if (Key is not { } key) return PlainSize;
        key.CopyTo(bytes[PlainSize..]);
        CopyNonceTo(bytes[(PlainSize + RoomKeyId.Size)..]);
        return EncryptedSize;
    }
}

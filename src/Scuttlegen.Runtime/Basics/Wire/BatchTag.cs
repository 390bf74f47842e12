using System.Buffers.Binary;

namespace Scuttlegen.Wire;

/// <summary>The header extensions that describe one update, which therefore gets a batch of its own. At most one of them is set.</summary>
/// <param name="Answer">See <see cref="BatchHeader.Answer"/>.</param>
/// <param name="User">See <see cref="BatchHeader.User"/>.</param>
/// <param name="Undoes">See <see cref="BatchHeader.Undoes"/>.</param>
internal readonly record struct BatchTag(byte[]? Answer = null, byte[]? User = null, byte[]? Undoes = null)
{
    /// <summary>An upper bound for the bytes that it adds to a header.</summary>
    public int MaxSize => (Answer ?? User ?? Undoes) is { } value ? FieldSize.Small + FieldSize.StringHead + value.Length : 0;

    public static BatchTag Undoing(ulong time)
    {
        var value = new byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64BigEndian(value, time);
        return new BatchTag(Undoes: value);
    }

    /// <summary>The logical time of the update that a batch undoes. An invalid value names nothing.</summary>
    public static ulong? FindUndone(BatchHeader header) =>
        header.Undoes is { Length: sizeof(ulong) } value ? BinaryPrimitives.ReadUInt64BigEndian(value) : null;
}

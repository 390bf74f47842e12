using System.IO.Hashing;
using System.Text;

namespace Scuttlegen.Crdt.Marks;

/// <summary>A key with a value; a <see langword="null"/> value removes the format. Marks that were read together share one.</summary>
internal sealed record Style(string Key, string? Value) : IComparable<Style>
{
    /// <summary>Stands for the key in a <see cref="Slot"/>. It is written for erased marks, so the function can never change.</summary>
    public uint KeyHash { get; } = XxHash32.HashToUInt32(Encoding.UTF8.GetBytes(Key));

    public int CompareTo(Style? other)
    {
        var order = string.CompareOrdinal(Key, other!.Key);
        return order != 0 ? order : string.CompareOrdinal(Value, other.Value);
    }
}

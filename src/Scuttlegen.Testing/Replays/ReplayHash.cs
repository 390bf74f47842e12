using System.Buffers.Binary;

namespace Scuttlegen.Testing;

/// <summary>Hashes that are equal in every process and release. They detect accidents, not attacks.</summary>
internal static class ReplayHash
{
    /// <summary>Appends a number to a hash, with the mixing function of SplitMix64.</summary>
    public static ulong Add(ulong hash, ulong value)
    {
        var mixed = ((hash + 1) * 0x9E3779B97F4A7C15) + value;
        mixed = (mixed ^ (mixed >> 30)) * 0xBF58476D1CE4E5B9;
        mixed = (mixed ^ (mixed >> 27)) * 0x94D049BB133111EB;
        return mixed ^ (mixed >> 31);
    }

    public static ulong Of(long number) => Add(1, (ulong)number);

    public static ulong Of(string text)
    {
        var hash = Add(2, (ulong)text.Length);
        foreach (var character in text) hash = Add(hash, character);
        return hash;
    }

    public static ulong Of(ReadOnlySpan<byte> bytes)
    {
        var hash = Add(3, (ulong)bytes.Length);
        while (BinaryPrimitives.TryReadUInt64LittleEndian(bytes, out var word))
        {
            hash = Add(hash, word);
            bytes = bytes[sizeof(ulong)..];
        }

        foreach (var rest in bytes) hash = Add(hash, rest);
        return hash;
    }

    public static ulong Of(Stamp stamp)
    {
        Span<byte> source = stackalloc byte[Source.Size];
        stamp.Source.CopyTo(source);
        return Add(Of(source), stamp.Time);
    }
}

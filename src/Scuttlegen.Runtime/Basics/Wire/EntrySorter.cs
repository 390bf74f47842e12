namespace Scuttlegen.Wire;

/// <summary>
/// Sorts encoded map entries or set elements where they stand. One map may be nearly the whole state, so large ones are sorted without a
/// second copy of all their bytes.
/// </summary>
internal static class EntrySorter
{
    // The scratch buffer holds at least this share of the bytes. Each pass moves the unsorted rest, so more passes cost more time.
    private const int Passes = 8;

    /// <summary>Sorts entries in ascending bytewise order.</summary>
    /// <param name="bytes">The entries, one after the other.</param>
    /// <param name="entries">Where each entry is in <paramref name="bytes"/> before the call. Afterwards they are in the new order.</param>
    /// <param name="minScratchBytes">Entries of up to this many bytes in all are sorted in one pass.</param>
    public static void Sort(Span<byte> bytes, (int Start, int Length)[] entries, int minScratchBytes = GrowingBuffer.MaxPooledBytes)
    {
        // Compare whole entries instead of their keys. The order is the same, because a map entry begins with its key, and no CBOR value is
        // a prefix of another.
        SortByContent<byte>(bytes, entries, items: null);
        var longest = 0;
        foreach (var entry in entries) longest = Math.Max(longest, entry.Length);
        var size = Math.Min(bytes.Length, Math.Max(Math.Max(minScratchBytes, longest), bytes.Length / Passes));
        using var buffer = new GrowingBuffer();
        var scratch = buffer.Grow(written: 0, size)[..size];

        // The passes change the places of the entries, and the caller needs the old ones.
        var rest = size == bytes.Length ? entries.AsSpan() : entries.AsSpan().ToArray();
        for (var sorted = 0; rest.Length > 0;)
        {
            // Take out the smallest entries, move the others to the end, and put the smallest ones before them.
            var taken = 0;
            for (; rest.Length > 0 && rest[0].Length <= size - taken; rest = rest[1..])
            {
                bytes.Slice(rest[0].Start, rest[0].Length).CopyTo(scratch[taken..]);
                taken += rest[0].Length;
            }

            MoveToEnd(bytes, rest);
            scratch[..taken].CopyTo(bytes[sorted..]);
            sorted += taken;
        }
    }

    /// <summary>Sorts items by their encoded keys.</summary>
    /// <param name="bytes">The keys.</param>
    /// <param name="keys">Where each item's key is in <paramref name="bytes"/>.</param>
    /// <param name="items">The items.</param>
    /// <returns>Whether all keys differ.</returns>
    public static bool TrySortByKeys<T>(ReadOnlySpan<byte> bytes, (int Start, int Length)[] keys, T[] items)
    {
        SortByContent(bytes, keys, items);
        for (var i = 1; i < keys.Length; i++)
        {
            if (bytes.Slice(keys[i - 1].Start, keys[i - 1].Length).SequenceEqual(bytes.Slice(keys[i].Start, keys[i].Length))) return false;
        }

        return true;
    }

    private static unsafe void SortByContent<T>(ReadOnlySpan<byte> bytes, (int Start, int Length)[] entries, T[]? items)
    {
        // A lambda cannot capture a span, so it gets the address.
        fixed (byte* pinned = bytes)
        {
            var first = pinned;
            Array.Sort(entries, items, Comparer<(int Start, int Length)>.Create((x, y) =>
                new ReadOnlySpan<byte>(first + x.Start, x.Length).SequenceCompareTo(new ReadOnlySpan<byte>(first + y.Start, y.Length))));
        }
    }

    /// <summary>Closes the gaps after entries, and notes their new places.</summary>
    private static void MoveToEnd(Span<byte> bytes, Span<(int Start, int Length)> entries)
    {
        if (entries.IsEmpty) return;

        // Move the last entry first, so that none is overwritten.
        var (starts, indices) = (new int[entries.Length], new int[entries.Length]);
        for (var i = 0; i < entries.Length; i++) (starts[i], indices[i]) = (entries[i].Start, i);
        Array.Sort(starts, indices);
        var end = bytes.Length;
        for (var i = indices.Length - 1; i >= 0; i--)
        {
            ref var entry = ref entries[indices[i]];
            end -= entry.Length;
            bytes.Slice(entry.Start, entry.Length).CopyTo(bytes[end..]);
            entry.Start = end;
        }
    }
}

using System.Buffers.Binary;

namespace Scuttlegen.Crdt.Collections;

/// <summary>Sorts by the bytes of keys, and encodes each key once. A codec's own comparison would encode two keys each time.</summary>
internal static class ByteOrder
{
    public static void Sort<TKey, TValue>(Span<(TKey Key, TValue Value)> pairs, ValueCodec<TKey> codec)
    {
        if (pairs.Length < 2) return;
        var places = new Range[pairs.Length];
        byte[] bytes;
        using (var scratch = ScratchBuffer.Rent())
        {
            var writer = scratch.CreateWriter(isState: codec is CompilerServices.GeneratedValueCodec<TKey>);
            for (var index = 0; index < pairs.Length; index++)
            {
                var start = writer.Length;
                codec.Write(ref writer, pairs[index].Key);
                places[index] = start..writer.Length;
            }

            bytes = writer.Written.ToArray();
        }

        var unsorted = pairs.ToArray();
        var order = OrderOf(bytes, places);
        for (var index = 0; index < pairs.Length; index++) pairs[index] = unsorted[order[index]];
    }

    /// <summary>Sorts by the first eight bytes that may differ, as numbers. Only keys that tie there are compared whole.</summary>
    private static int[] OrderOf(byte[] bytes, Range[] places)
    {
        var first = bytes.AsSpan(places[0]);
        var shared = first.Length;
        foreach (var place in places) shared = first[..shared].CommonPrefixLength(bytes.AsSpan(place));

        var heads = Array.ConvertAll(places, place => HeadOf(bytes.AsSpan(place)[shared..]));
        var order = Enumerable.Range(0, places.Length).ToArray();
        Array.Sort(heads, order);

        Comparison<int> byBytes = (x, y) => bytes.AsSpan(places[x]).SequenceCompareTo(bytes.AsSpan(places[y]));
        for (var start = 0; start < order.Length;)
        {
            var end = start + 1;
            while (end < order.Length && heads[end] == heads[start]) end++;
            order.AsSpan(start..end).Sort(byBytes);
            start = end;
        }

        return order;
    }

    private static ulong HeadOf(ReadOnlySpan<byte> key)
    {
        Span<byte> head = stackalloc byte[sizeof(ulong)];
        head.Clear();
        key[..Math.Min(key.Length, head.Length)].CopyTo(head);
        return BinaryPrimitives.ReadUInt64BigEndian(head);
    }
}

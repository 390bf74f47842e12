using System.ComponentModel;

namespace Scuttlegen.Wire;

public ref partial struct CborWriter
{
    /// <summary>Writes a key or a value of a map. For generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public delegate void PartWriter<in T>(ref CborWriter writer, T part);

    /// <summary>
    /// Writes a map with its entries in the canonical order. Generated code calls this for maps in states, which may be large. To hash such
    /// a map, only its keys have to be in memory together.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void WriteMap<TKey, TValue>(
        IReadOnlyCollection<KeyValuePair<TKey, TValue>> map, PartWriter<TKey> writeKey, PartWriter<TValue> writeValue)
    {
        ArgumentNullException.ThrowIfNull(map);
        ArgumentNullException.ThrowIfNull(writeKey);
        ArgumentNullException.ThrowIfNull(writeValue);
        WriteMapHeader(map.Count);
        if (map.Count == 0) return;
        var sorted = _growing is { MayDrain: true } ? TrySortByKey(map, writeKey) : null;
        var (starts, index) = (sorted is null ? new int[map.Count] : null, 0);
        foreach (var (key, value) in sorted ?? map)
        {
            if (starts is not null) starts[index++] = Length;
            else if (_growing!.TryDrain(_buffer[.._position])) _position = 0;
            writeKey(ref this, key);
            writeValue(ref this, value);
        }

        SortEntries(starts);
    }

    /// <summary>
    /// Sorts the map entries or set elements that were just written into the canonical order: ascending bytewise (RFC 8949 §4.2.1). If they
    /// are sorted already, this costs one comparison for each. Otherwise it rents a buffer.
    /// </summary>
    /// <param name="starts">For each entry or element, in the order of writing, the <see cref="Length"/> before it was written.</param>
    public readonly void SortEntries(ReadOnlySpan<int> starts)
    {
        if (starts is [var first, ..]) _growing?.Release(first);
        if (IsSorted(starts)) return;

        var entries = _buffer[starts[0].._position];
        var order = new (int Start, int Length)[starts.Length];
        for (var i = 0; i < order.Length; i++) order[i] = (starts[i] - starts[0], EndOf(starts, i) - starts[i]);
        EntrySorter.Sort(entries, order);
        if (_growing?.Objects is { } objects) MoveNotes(objects, starts[0], order);
    }

    /// <returns><see langword="null"/> if two keys have the same bytes. Their values decide the order then.</returns>
    private readonly KeyValuePair<TKey, TValue>[]? TrySortByKey<TKey, TValue>(
        IReadOnlyCollection<KeyValuePair<TKey, TValue>> map, PartWriter<TKey> writeKey)
    {
        using var buffer = new GrowingBuffer();
        var keys = new CborWriter(buffer) { IsState = IsState || IsCompact };
        var (entries, places) = (map.ToArray(), new (int Start, int Length)[map.Count]);
        for (var i = 0; i < entries.Length; i++)
        {
            var start = keys.Length;
            writeKey(ref keys, entries[i].Key);
            places[i] = (start, keys.Length - start);
        }

        return EntrySorter.TrySortByKeys(keys.Written, places, entries) ? entries : null;
    }

    /// <summary>
    /// <see cref="NoteForInspector"/> notes values with the positions of their bytes. Sorting has moved these bytes, so this method moves
    /// each note along with the entry that contains it.
    /// </summary>
    /// <param name="notes">Written values that the inspector shows, each with the position of its first byte, in ascending order.</param>
    /// <param name="first">The position at which the entries begin.</param>
    /// <param name="order">The entries in their new order. Each start is the old one, counted from <paramref name="first"/>.</param>
    private static void MoveNotes(List<KeyValuePair<int, object>> notes, int first, ReadOnlySpan<(int Start, int Length)> order)
    {
        var begin = notes.Count;
        while (begin > 0 && notes[begin - 1].Key >= first) begin--;
        var unsorted = notes[begin..];
        notes.RemoveRange(begin, unsorted.Count);
        var target = first;
        foreach (var (start, length) in order)
        {
            var shift = target - (first + start);
            for (var i = FindNote(unsorted, first + start); i < unsorted.Count && unsorted[i].Key < first + start + length; i++)
                notes.Add(new(unsorted[i].Key + shift, unsorted[i].Value));
            target += length;
        }
    }

    /// <summary>The index of the first note at or after a position.</summary>
    private static int FindNote(List<KeyValuePair<int, object>> notes, int position)
    {
        var (low, high) = (0, notes.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (notes[middle].Key < position) low = middle + 1;
            else high = middle;
        }

        return low;
    }

    private readonly bool IsSorted(ReadOnlySpan<int> starts)
    {
        for (var i = 1; i < starts.Length; i++)
        {
            if (_buffer[starts[i - 1]..starts[i]].SequenceCompareTo(_buffer[starts[i]..EndOf(starts, i)]) > 0) return false;
        }

        return true;
    }

    private readonly int EndOf(ReadOnlySpan<int> starts, int index) => index + 1 < starts.Length ? starts[index + 1] : _position;
}

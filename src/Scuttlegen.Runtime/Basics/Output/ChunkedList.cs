using System.Collections;

namespace Scuttlegen;

/// <summary>
/// A list that grows by adding small arrays. A <see cref="List{T}"/> of many large items would copy itself into ever larger arrays on the
/// large object heap, and so cause full garbage collections.
/// </summary>
internal sealed class ChunkedList<T> : IReadOnlyList<T>
{
    // Small enough that a chunk of items of up to 160 bytes stays off the large object heap.
    private const int ChunkLength = 512;

    private List<T[]>? _full;
    private T[] _last = [];

    public int Count { get; private set; }

    private int InFullChunks => (_full?.Count ?? 0) * ChunkLength;

    public T this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)index, (uint)Count, nameof(index));
            return (index < InFullChunks ? _full![index / ChunkLength] : _last)[index % ChunkLength];
        }
    }

    public void Add(in T item)
    {
        var used = Count - InFullChunks;
        if (used == ChunkLength)
        {
            (_full ??= []).Add(_last);
            (_last, used) = (new T[ChunkLength], 0);
        }
        else if (used == _last.Length)
        {
            // Only the first chunk begins small, because most lists hold a single item.
            Array.Resize(ref _last, Math.Max(1, 2 * used));
        }

        _last[used] = item;
        Count++;
    }

    public void Clear() => (_full, _last, Count) = (null, [], 0);

    public IEnumerator<T> GetEnumerator()
    {
        for (var i = 0; i < Count; i++) yield return this[i];
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}

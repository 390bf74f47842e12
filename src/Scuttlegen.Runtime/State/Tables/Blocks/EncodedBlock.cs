using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <summary>The bytes of one leaf. Decoding checks that the items lie between this block's first key and the next block's.</summary>
internal sealed class EncodedBlock<TKey, TItem>
{
    // A limit of the format. Writers use fewer.
    private const int MostItems = 1024;

    private readonly BlockFormat<TKey, TItem> _format;
    private readonly int _offset;

    // Not the next block itself, which would keep all later blocks in memory after they were replaced.
    private TKey? _nextKey;
    private bool _hasNext;

    public EncodedBlock(ref CborReader reader, BlockFormat<TKey, TItem> format, EncodedBlock<TKey, TItem>? previous)
    {
        _format = format;
        _offset = reader.Position;
        reader.ReadArrayHeader(3);
        First = format.ReadKey(ref reader);
        Count = reader.ReadInt32();
        Bytes = reader.ReadBytes().ToArray();
        if (Count < 1 || Count > Math.Min(MostItems, Bytes.Length))
            throw new WireFormatException(WireFormatError.OutOfRange, _offset, "A block of a table has a wrong number of rows");
        if (previous is null) return;
        format.RequireAscending(previous.First, First, _offset);
        previous._nextKey = First;
        previous._hasNext = true;
    }

    public TKey First { get; }

    public int Count { get; }

    public byte[] Bytes { get; }

    public TItem[] Decode()
    {
        var reader = default(CborReader);
        return Decode(ref reader);
    }

    /// <param name="outer">The reader of the table.</param>
    public TItem[] Decode(ref CborReader outer)
    {
        var items = outer.ReadBlock(Bytes, Count, _format.ReadItem);
        var key = _format.KeyOf(items[0]);
        if (_format.Compare(key, First) != 0)
            throw new WireFormatException(WireFormatError.NotAllowed, _offset, "A block of a table does not begin with its stated key");
        for (var i = 1; i < items.Length; i++)
        {
            var next = _format.KeyOf(items[i]);
            _format.RequireAscending(key, next, _offset);
            key = next;
        }

        if (_hasNext) _format.RequireAscending(key, _nextKey!, _offset);
        return items;
    }
}

using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <summary>How the items of a <see cref="BlockTree{TKey, TItem}"/> are ordered and encoded.</summary>
internal sealed record BlockFormat<TKey, TItem>(
    Func<TItem, TKey> KeyOf,
    Comparison<TKey> Compare,
    CborWriter.PartWriter<TKey> WriteKey,
    CborReader.PartReader<TKey> ReadKey,
    CborWriter.PartWriter<TItem> WriteItem,
    CborReader.PartReader<TItem> ReadItem)
{
    /// <exception cref="WireFormatException">The second key is not above the first.</exception>
    public void RequireAscending(TKey first, TKey second, int offset)
    {
        var order = Compare(first, second);
        if (order < 0) return;
        var fault = order == 0 ? "A table has two rows with one key" : "The rows of a table are not in the order of their keys";
        throw new WireFormatException(WireFormatError.NotAllowed, offset, fault);
    }
}

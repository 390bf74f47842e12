using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <content>The two forms of a tree: the array of its items, and the array of its blocks.</content>
internal readonly partial struct BlockTree<TKey, TItem>
{
    public static BlockTree<TKey, TItem> ReadItems(ref CborReader reader, BlockFormat<TKey, TItem> format)
    {
        var count = reader.ReadArrayHeader();
        reader.EnterItems(count);
        var items = new TItem[count];
        for (var i = 0; i < count; i++)
        {
            reader.BeginItem();
            var start = reader.Position;
            items[i] = format.ReadItem(ref reader);
            if (i > 0) format.RequireAscending(format.KeyOf(items[i - 1]), format.KeyOf(items[i]), start);
        }

        reader.Leave();
        return new(format, items);
    }

    public static BlockTree<TKey, TItem> ReadBlocks(ref CborReader reader, BlockFormat<TKey, TItem> format, bool isLazy)
    {
        var blocks = new EncodedBlock<TKey, TItem>[reader.ReadArrayHeader()];
        for (var i = 0; i < blocks.Length; i++) blocks[i] = new(ref reader, format, i == 0 ? null : blocks[i - 1]);
        var leaves = new Node[blocks.Length];
        for (var i = 0; i < blocks.Length; i++) leaves[i] = isLazy ? new Leaf(blocks[i]) : new Leaf(format, blocks[i].Decode(ref reader));
        return new(format, Stack(leaves));
    }

    /// <param name="writer">The writer.</param>
    /// <param name="copiesBlocks">Whether the bytes of a block are those that its items would give here.</param>
    public void WriteItems(ref CborWriter writer, bool copiesBlocks)
    {
        writer.WriteArrayHeader(Count);
        foreach (var leaf in LeavesOf(_root))
        {
            if (copiesBlocks && leaf.Block is { } block && !(writer.IsCompared && NaNSign.MayBePositiveIn(block.Bytes)))
            {
                writer.WriteRaw(block.Bytes);
                continue;
            }

            foreach (var item in leaf.Items) _format.WriteItem(ref writer, item);
        }
    }

    public void WriteBlocks(ref CborWriter writer)
    {
        var leaves = LeavesOf(_root).ToList();
        writer.WriteArrayHeader(leaves.Count);
        foreach (var leaf in leaves)
        {
            writer.WriteArrayHeader(3);
            _format.WriteKey(ref writer, leaf.First);
            writer.WriteInt32(leaf.Count);
            if (leaf.Block is { } block) writer.WriteBytes(block.Bytes);
            else writer.WriteBlock(leaf.Items, _format.WriteItem);
        }
    }
}

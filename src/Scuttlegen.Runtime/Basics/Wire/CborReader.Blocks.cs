using System.ComponentModel;

namespace Scuttlegen.Wire;

/// <content>Blocks: values inside a byte string, which a reader can skip without parsing them.</content>
public ref partial struct CborReader
{
    /// <summary>Reads a row or one of its members. For generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public delegate T PartReader<out T>(ref CborReader reader);

    internal readonly bool IsMapNext => PeekByte() >> 5 == CborMajorType.Map;

    /// <summary>Reads the values in a block. They count towards this reader's depth, and towards the members that it has missed.</summary>
    internal T[] ReadBlock<T>(scoped ReadOnlySpan<byte> bytes, int count, PartReader<T> read)
    {
        var block = new CborReader(bytes) { IsCompact = true, _depth = _depth };
        var items = new T[count];
        for (var i = 0; i < items.Length; i++) items[i] = read(ref block);
        block.EnsureEnd();
        HasSkippedMembers |= block.HasSkippedMembers;
        LacksMembers |= block.LacksMembers;
        return items;
    }
}

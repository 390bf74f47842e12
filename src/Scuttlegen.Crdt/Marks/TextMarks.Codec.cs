using System.Runtime.InteropServices;
using Scuttlegen.Crdt.Marks;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

public sealed partial class TextMarks : ICborCodec<TextMarks>
{
    // Head, stamp, number, and the style or null and the hash.
    private const int MaxMarkSize = 1 + MarkTables.MaxExtentSize + 9 + 5 + 9 + 1 + 5;

    /// <inheritdoc/>
    public static int GetMaxSize(TextMarks value)
    {
        ArgumentNullException.ThrowIfNull(value);
        var size = value.Tables().GetMaxSize();
        foreach (var (_, mark) in value._marks) size = checked(size + MaxMarkSize + (mark.Fallback is null ? 0 : MarkTables.MaxExtentSize));
        return size;
    }

    /// <summary>
    /// Writes <c>[[source*], [(key, value or null)*], [mark*]]</c>. A mark is
    /// <c>[start, end, logical time, source, number, index of key and value]</c>. An erased mark has <c>null</c> and the hash of its key
    /// instead of the index. Two more anchors follow if an authority has rejected one. An anchor is 0 for the start of the text, and 1 or 2
    /// before or after the last line's newline. Before or after a character, it is 5 or 6 plus twice the index of the source, then sequence
    /// and n.
    /// </summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, TextMarks value)
    {
        ArgumentNullException.ThrowIfNull(value);
        var tables = value.Tables();
        tables.Write(ref writer, value._marks.Count);
        foreach (var (slot, mark) in value._marks)
        {
            writer.WriteArrayHeader(ItemsOf(mark));
            tables.Write(ref writer, slot.Extent);
            tables.Sources.WriteStamp(ref writer, mark.Stamp);
            writer.WriteUInt64(mark.Number);
            if (mark.Style is null)
            {
                writer.WriteNull();
                writer.WriteUInt32(slot.KeyHash);
                continue;
            }

            tables.Write(ref writer, mark.Style);
            if (mark.Fallback is not null) tables.Write(ref writer, mark.Fallback.Extent);
        }
    }

    /// <inheritdoc/>
    public static TextMarks Read(ref CborReader reader)
    {
        var (tables, marks) = (MarkTables.Read(ref reader, out var count), new List<(Slot Slot, Mark Mark)>());
        for (; count > 0; count--)
        {
            var (start, items) = (reader.Position, reader.ReadArrayHeader());
            var (extent, stamp) = (tables.ReadExtent(ref reader, allowsNew: false), tables.Sources.ReadStamp(ref reader));
            var (number, style) = (reader.ReadUInt64(), reader.TryReadNull() ? null : tables.ReadStyle(ref reader));
            var mark = new Mark(new Slot(extent, style?.KeyHash ?? reader.ReadUInt32()), style, stamp, number);
            if (style is not null && items > ItemsOf(mark))
                mark = mark with { Fallback = new Fallback(tables.ReadExtent(ref reader, allowsNew: false)) };
            if (items != ItemsOf(mark)) Refuse.OutOfRange(start, $"This mark cannot have {items} items");
            if (marks.Count > 0 && marks[^1].Slot.CompareTo(mark.Slot) >= 0) Refuse.OutOfOrder(start, "Marks");
            marks.Add((mark.Slot, mark));
        }

        tables.EndReading(ref reader);
        return Empty.Merge(MarkMap.FromSorted(CollectionsMarshal.AsSpan(marks)));
    }

    private static int ItemsOf(Mark mark) => MarkTables.ItemsOf(mark.Slot.Extent) + (mark.Style is null ? 5 : 4)
        + (mark.Fallback is null ? 0 : MarkTables.ItemsOf(mark.Fallback.Extent));

    private MarkTables Tables()
    {
        var (sources, styles) = (new HashSet<Source>(), new HashSet<Style>());
        foreach (var (slot, mark) in _marks)
        {
            sources.Add(mark.Stamp.Source);
            MarkTables.Note(sources, slot.Extent);
            if (mark.Fallback is not null) MarkTables.Note(sources, mark.Fallback.Extent);
            if (mark.Style is not null) styles.Add(mark.Style);
        }

        return MarkTables.Of(sources, styles);
    }
}

using Scuttlegen.Crdt.Causality;
using Scuttlegen.Crdt.Sequences;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt.Marks;

/// <summary>What the bytes of marks and of their edits share: the tables of sources and styles, and the form of anchors.</summary>
internal sealed class MarkTables
{
    public const int MaxExtentSize = 2 * IdWriter.MaxPartsSize;
    private const int ItemCount = 3;

    private readonly Style[] _styles;
    private readonly bool[] _isUsed;

    // One instance for each source.
    private readonly Author?[] _authors;

    private MarkTables(NamedSources sources, Style[] styles) =>
        (Sources, _styles, _isUsed, _authors) = (sources, styles, new bool[styles.Length], new Author?[sources.Count]);

    public NamedSources Sources { get; }

    public static MarkTables Of(HashSet<Source> sources, HashSet<Style> styles) => new(NamedSources.Of(sources), [.. styles.Order()]);

    public static void Note(HashSet<Source> sources, Extent extent)
    {
        if (extent.Start.Id.Author is { } first) sources.Add(first.Source);
        if (extent.End.Id.Author is { } last) sources.Add(last.Source);
    }

    public static int ItemsOf(Extent extent) => ItemsOf(extent.Start) + ItemsOf(extent.End);

    /// <summary>The size of all that comes before the first mark.</summary>
    public int GetMaxSize() =>
        checked(1 + Sources.GetMaxSize() + 5 + _styles.Sum(static style => 10 + (3 * (style.Key.Length + (style.Value?.Length ?? 0)))) + 5);

    /// <summary>Writes all that comes before the first mark.</summary>
    public void Write(ref CborWriter writer, int marks)
    {
        writer.WriteArrayHeader(ItemCount);
        Sources.Write(ref writer);
        writer.WriteArrayHeader(2 * _styles.Length);
        foreach (var (key, value) in _styles)
        {
            writer.WriteString(key);
            if (value is null) writer.WriteNull();
            else writer.WriteString(value);
        }

        writer.WriteArrayHeader(marks);
    }

    public void Write(ref CborWriter writer, Style style) => writer.WriteInt32(Array.BinarySearch(_styles, style));

    public void Write(ref CborWriter writer, Extent extent)
    {
        Write(ref writer, extent.Start);
        Write(ref writer, extent.End);
    }

    public static MarkTables Read(ref CborReader reader, out int marks)
    {
        reader.ReadArrayHeader(ItemCount);
        reader.Enter();
        var (sources, styles) = (NamedSources.Read(ref reader), new List<Style>());
        for (var count = reader.ReadGroupsHeader(2); count > 0; count--)
        {
            var (start, style) = (reader.Position, new Style(reader.ReadString(), reader.TryReadNull() ? null : reader.ReadString()));
            if (styles.Count > 0 && styles[^1].CompareTo(style) >= 0) Refuse.OutOfOrder(start, "Keys and values");
            styles.Add(style);
        }

        marks = reader.ReadArrayHeader();
        reader.Enter();
        return new MarkTables(sources, [.. styles]);
    }

    public Style ReadStyle(ref CborReader reader)
    {
        var (start, index) = (reader.Position, reader.ReadUInt32());
        if (index >= _styles.Length) Refuse.OutOfRange(start, $"There are {_styles.Length} keys and values, and none of index {index}");
        _isUsed[index] = true;
        return _styles[index];
    }

    public Extent ReadExtent(ref CborReader reader, bool allowsNew) => new(Read(ref reader, allowsNew), Read(ref reader, allowsNew));

    public void EndReading(ref CborReader reader)
    {
        reader.Leave();
        reader.Leave();
        Sources.EnsureAllUsed(reader.Position);
        if (_isUsed.Contains(false)) Refuse.NotCanonical(reader.Position, "A key and value that no mark has are left out");
    }

    private static int ItemsOf(TextAnchor anchor) => anchor.IsNew ? 2 : anchor.Id.IsNone ? 1 : 3;

    private void Write(ref CborWriter writer, TextAnchor anchor)
    {
        var (kind, id) = anchor;
        writer.WriteUInt32((uint)kind + (id.IsNone ? 0 : 2 * Sources.IndexOf(id.Author!.Source)));
        if (!id.IsNone) writer.WriteUInt64(id.Sequence);
        if (!id.IsNone || anchor.IsNew) writer.WriteUInt32(id.N);
    }

    private TextAnchor Read(ref CborReader reader, bool allowsNew)
    {
        var (start, form) = (reader.Position, reader.ReadUInt32());
        if (form < (uint)AnchorKind.BeforeNew) return new TextAnchor((AnchorKind)form);
        if (form < (uint)AnchorKind.Before)
        {
            if (!allowsNew) Refuse.NotAllowed(start, "Only an edit names characters by their offsets");
            return TextAnchor.OfNew((AnchorKind)form, reader.ReadUInt32());
        }

        var (index, side) = Math.DivRem(form - (uint)AnchorKind.Before, 2);
        var (source, sequence) = (Sources.At(index, start), reader.ReadUInt64());
        if (sequence == 0) Refuse.OutOfRange(start, "Sequences begin at 1");
        var id = new Id(_authors[index] ??= new Author(source), sequence, reader.ReadUInt32());
        return side == 0 ? TextAnchor.Before(id) : TextAnchor.After(id);
    }
}

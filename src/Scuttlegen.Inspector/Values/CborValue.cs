using Scuttlegen.Generators.Contract;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Inspector;

/// <summary>
/// A value in its canonical bytes, read by its layout. Without a layout, the bytes still tell numbers, texts, lists and maps.
/// </summary>
internal sealed class CborValue : Value
{
    private readonly EncodedValue _whole;
    private readonly Layout? _layouts;
    private readonly LayoutNode? _layout;
    private readonly int _start;
    private readonly ReadOnlyMemory<byte> _bytes;
    private IReadOnlyList<Part>? _parts;

    private CborValue(EncodedValue whole, Layout? layouts, LayoutNode? layout, int start, int length)
    {
        (_whole, _layouts, _start) = (whole, layouts, start);
        _bytes = whole.Bytes.Slice(start, length);
        _layout = layout is null ? null : layouts?.Resolve(layout);
        Form = FindForm();
    }

    public override ValueForm Form { get; }

    public override string Type => _layout switch
    {
        RecordNode record => ShortName(record.Word),
        GroupNode { Word: ObjectValue.Codec } => ShortName(CodecType),
        AtomNode atom => atom.Text,
        _ => "",
    };

    public override string Text
    {
        get
        {
            if (Form == ValueForm.Null) return "null";
            if (Enum is { } name) return name.ToString();
            var reader = new CborReader(_bytes.Span);
            return Scalar.Find(_layout) is { } scalar ? scalar.Read(ref reader) : Scalar.ReadUnknown(ref reader);
        }
    }

    /// <summary>The full name of its type, if that has a codec of its own; else empty.</summary>
    public string CodecType => _layout is GroupNode { Word: ObjectValue.Codec } codec ? codec.Items[0].Type.Print() : "";

    public ReadOnlyMemory<byte> Bytes => _bytes;

    /// <summary>The value itself if it is of an enum: the contract describes only its number.</summary>
    private Enum? Enum => _whole.Objects.GetValueOrDefault(_start) as Enum;

    private bool IsTable => _layout is GroupNode { Word: GroupNode.Table };

    /// <summary>The number of parts. Those of a collection are not read for it.</summary>
    public int Count
    {
        get
        {
            if (!HasParts) return 0;
            if (_layout is RecordNode) return Parts.Count();
            var reader = new CborReader(_bytes.Span);
            return Form == ValueForm.Map && !IsTable ? reader.ReadMapHeader() : reader.ReadArrayHeader();
        }
    }

    public override IEnumerable<Part> Parts => _parts ??= HasParts ? ReadParts() : [];

    public override bool AlwaysPairsItems => false;

    public static Value Read(EncodedValue whole, Layout? layout) => Create(whole, layout, layout?.Root, 0, whole.Bytes.Length);

    public override bool IsSameAs(Value other) =>
        other is CborValue same && _bytes.Span.SequenceEqual(same._bytes.Span) && (!IsCase || Type == same.Type);

    /// <summary>Finds an entry of a map without reading the others. The search for the cause of a value does so in many states.</summary>
    public Value? FindEntry(string key)
    {
        if (_parts is not null) return _parts.FirstOrDefault(part => part.Key == key).Value;
        var (wanted, types) = (Convert.FromHexString(key), _layout as GroupNode);
        var reader = new CborReader(_bytes.Span);
        for (var left = IsTable ? reader.ReadArrayHeader() : reader.ReadMapHeader(); left > 0; left--)
        {
            if ((IsTable ? KeyOfRow(reader) : reader.SkipValue()).SequenceEqual(wanted)) return Next(ref reader, types?.Items[^1].Type);
            reader.SkipValue();
        }

        return null;
    }

    private static Value Create(EncodedValue whole, Layout? layouts, LayoutNode? layout, int start, int length)
    {
        var value = new CborValue(whole, layouts, layout, start, length);
        if (value.Form == ValueForm.Null) return value;

        // A value of a union is the index of its case and the case.
        if (value._layout is RecordNode { IsUnion: true } union) return value.ReadCase(union);
        var hasCodec = value._layout is GroupNode { Word: ObjectValue.Codec };
        var shown = hasCodec && whole.Objects.TryGetValue(start, out var written)
            ? ObjectValue.TryRead(written, value.CodecType, value._bytes)
            : null;
        return shown is null ? value : shown;
    }

    private ValueForm FindForm()
    {
        var first = _bytes.Span[0];
        return _layout switch
        {
            _ when first == 0xf6 => ValueForm.Null,
            RecordNode => ValueForm.Record,
            GroupNode { Word: "" } => ValueForm.List,
            GroupNode { Word: "set" } => ValueForm.Set,
            GroupNode { IsMap: true } or GroupNode { Word: GroupNode.Table } => ValueForm.Map,
            _ when Enum is not null => ValueForm.Plain,
            _ when Scalar.Find(_layout) is { } scalar => scalar.Form,
            _ => Scalar.FormOf(first),
        };
    }

    private Value ReadCase(RecordNode union)
    {
        var reader = new CborReader(_bytes.Span);
        reader.ReadArrayHeader();
        var index = reader.ReadInt32();
        var type = index < union.Members.Count ? union.Members[index].Type : null;
        var value = Create(_whole, _layouts, type, _start + reader.Position, _bytes.Length - reader.Position);
        if (value is CborValue chosen) chosen.IsCase = true;
        return value;
    }

    private List<Part> ReadParts()
    {
        var parts = new List<Part>();
        var reader = new CborReader(_bytes.Span);
        if (IsTable)
        {
            for (var left = reader.ReadArrayHeader(); left > 0; left--)
            {
                var key = Convert.ToHexStringLower(KeyOfRow(reader));
                var row = Next(ref reader, ((GroupNode)_layout!).Items[0].Type);
                parts.Add(new Part(key, row, Summary.Of(row.Parts.First().Value)));
            }

            return parts;
        }

        if (Form == ValueForm.Map)
        {
            var (types, hasNames) = (_layout as GroupNode, false);
            for (var left = reader.ReadMapHeader(); left > 0; left--)
            {
                var start = reader.Position;
                var key = Next(ref reader, types?.Items[0].Type);
                parts.Add(new Part(KeyOf(start, reader.Position), Next(ref reader, types?.Items[1].Type), Summary.Of(key)));
                hasNames |= key.Form == ValueForm.Text;
            }

            // The canonical order puts short texts first. People look for a name in the order of the alphabet.
            if (hasNames) parts.Sort(static (one, other) => string.CompareOrdinal(one.Name, other.Name));
            return parts;
        }

        var count = reader.ReadArrayHeader();
        if (_layout is RecordNode record)
        {
            for (var i = 0; i < Math.Min(count, record.Members.Count); i++)
            {
                parts.Add(new Part(record.Members[i].Name ?? Scalar.Print(i), Next(ref reader, record.Members[i].Type)));
            }

            // Each member of a patch is a list of one value or none.
            return record.Word.StartsWith("Scuttlegen.Tables.Patch<", StringComparison.Ordinal)
                ? [.. parts.SelectMany(static member => member.Value.Parts, static (member, held) => member with { Value = held.Value })]
                : parts;
        }

        var type = (_layout as GroupNode)?.Items[0].Type;
        for (var i = 0; i < count; i++)
        {
            var start = reader.Position;
            var item = Next(ref reader, type);
            parts.Add(new Part(Form == ValueForm.Set ? KeyOf(start, reader.Position) : Scalar.Print(i), item, Scalar.Print(i)));
        }

        return parts;
    }

    private static ReadOnlySpan<byte> KeyOfRow(CborReader reader)
    {
        reader.ReadArrayHeader();
        return reader.SkipValue();
    }

    private Value Next(ref CborReader reader, LayoutNode? type)
    {
        var start = reader.Position;
        reader.SkipValue();
        return Create(_whole, _layouts, type, _start + start, reader.Position - start);
    }

    // Equal keys have equal bytes, however long their text is.
    private string KeyOf(int start, int end) => Convert.ToHexStringLower(_bytes.Span[start..end]);
}

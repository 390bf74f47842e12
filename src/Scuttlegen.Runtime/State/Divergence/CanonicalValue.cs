using System.Buffers.Binary;
using Scuttlegen.Values;
using Scuttlegen.Wire;
using static System.Globalization.CultureInfo;

namespace Scuttlegen;

/// <summary>A value in its canonical bytes. Without a layout, its parts have numbers instead of names.</summary>
internal sealed class CanonicalValue : Value
{
    private readonly ReadOnlyMemory<byte> _content;
    private readonly StateLayout? _layout;

    public CanonicalValue(ReadOnlyMemory<byte> bytes, StateLayout? layout)
    {
        (Bytes, _content, _layout) = (bytes, bytes, layout);
        if (layout is { IsUnion: true } && MajorType == CborMajorType.Array && Split() is [var index, var chosen])
            (IsCase, _content, _layout) = (true, chosen, layout.PartAt(new CborReader(index.Span).ReadInt32()).Type);
    }

    public ReadOnlyMemory<byte> Bytes { get; }

    public override ValueForm Form => MajorType switch
    {
        CborMajorType.TextString => ValueForm.Text,
        CborMajorType.Map => ValueForm.Map,
        CborMajorType.Array when Type is not ("datetimeoffset" or "stamp") => PartAt(0).Name is null ? ValueForm.List : ValueForm.Record,
        _ => ValueForm.Plain,
    };

    public override string Type => ShortName(_layout?.TypeName ?? "");

    public override string Text => Read(new CborReader(_content.Span));

    public override IEnumerable<Part> Parts => MajorType == CborMajorType.Map ? Split().Select(ToEntry) : Split().Select(ToItem);

    private int MajorType => _content.Span[0] >> 5;

    public override bool IsSameAs(Value other) => Bytes.Span.SequenceEqual(((CanonicalValue)other).Bytes.Span);

    /// <summary>Peers match their changes by path, also peers of different versions. So all arrays, even sets, go by position.</summary>
    public override (IEnumerable<Part> Before, IEnumerable<Part> After)? Align(Value before)
    {
        var old = (CanonicalValue)before;
        if (old._layout != _layout || _layout is { HasCodec: true } || old.MajorType != MajorType) return null;
        if (MajorType != CborMajorType.Map) return MajorType == CborMajorType.Array ? (old.Parts, Parts) : null;
        var (former, present, _) = Change.TrimEqualEnds(old.Split(), Split(), static (x, y) => x.Span.SequenceEqual(y.Span));
        return (former.Select(ToEntry), present.Select(ToEntry));
    }

    private (string? Name, StateLayout? Type) PartAt(int index) => _layout is { HasCodec: false } ? _layout.PartAt(index) : default;

    private Part ToItem(ReadOnlyMemory<byte> item, int index) =>
        new(PartAt(index).Name ?? index.ToString(InvariantCulture), new CanonicalValue(item, PartAt(index).Type));

    private Part ToEntry(ReadOnlyMemory<byte> entry)
    {
        var key = new CanonicalValue(entry[..new CborReader(entry.Span).SkipValue().Length], PartAt(0).Type);
        return new Part(Convert.ToHexString(key.Bytes.Span), new CanonicalValue(entry[key.Bytes.Length..], PartAt(1).Type), MapKey: key);
    }

    /// <summary>The bytes of each item of an array, or of each key of a map with its value.</summary>
    private ReadOnlyMemory<byte>[] Split()
    {
        var reader = new CborReader(_content.Span);
        var parts = new ReadOnlyMemory<byte>[MajorType == CborMajorType.Map ? reader.ReadMapHeader() : reader.ReadArrayHeader()];
        for (var i = 0; i < parts.Length; i++)
        {
            var start = reader.Position;
            reader.SkipValues(MajorType == CborMajorType.Map ? 2 : 1);
            parts[i] = _content[start..reader.Position];
        }

        return parts;
    }

    // The bytes of some scalars do not tell their type. For example, a date is encoded as a number.
    private string Read(CborReader reader) => reader.TryReadNull() ? "null" : (_layout?.TypeName, MajorType) switch
    {
        ("datetime", _) => reader.ReadDateTime().ToString("O", InvariantCulture),
        ("datetimeoffset", _) => reader.ReadDateTimeOffset().ToString("O", InvariantCulture),
        ("date", _) => reader.ReadDateOnly().ToString("O", InvariantCulture),
        ("time", _) => reader.ReadTimeOnly().ToString("O", InvariantCulture),
        ("duration", _) => reader.ReadTimeSpan().ToString("c", InvariantCulture),
        ("decimal", _) => reader.ReadDecimal().ToString(InvariantCulture),
        ("uuid", _) => reader.ReadGuid().ToString(),
        ("peer", _) => reader.ReadPeerId().ToString(),
        ("source", _) => reader.ReadSource().ToString(),
        ("stamp", _) => reader.ReadStamp().ToString(),
        (_, CborMajorType.UnsignedInteger) => reader.ReadUInt64().ToString(InvariantCulture),
        (_, CborMajorType.NegativeInteger) when _content.Length == 1 + sizeof(ulong) =>
            (-1m - BinaryPrimitives.ReadUInt64BigEndian(_content.Span[1..])).ToString(InvariantCulture),
        (_, CborMajorType.NegativeInteger) => reader.ReadInt64().ToString(InvariantCulture),
        (_, CborMajorType.TextString) => reader.ReadString(),
        _ when _content.Span is [CborInitialByte.False or CborInitialByte.True] => reader.ReadBoolean() ? "true" : "false",
        (_, CborMajorType.Simple) => reader.ReadDouble().ToString(InvariantCulture),
        _ => Convert.ToHexStringLower(_content.Span[..Math.Min(_content.Length, WireLimits.MaxPayloadBytes)]),
    };
}

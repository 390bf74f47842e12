using System.Globalization;
using System.Numerics;
using Scuttlegen.Generators.Contract;
using Scuttlegen.Wire;
using static Scuttlegen.Inspector.ScalarText;

namespace Scuttlegen.Inspector;

/// <summary>Reads one value as text.</summary>
internal delegate string ScalarReader(ref CborReader reader);

/// <summary>Writes a value that a person has typed.</summary>
/// <exception cref="FormatException">The text is not such a value.</exception>
internal delegate void ScalarWriter(ref CborWriter writer, string text);

/// <summary>A value without parts, by its word in a layout.</summary>
/// <param name="Form">How the page shows it.</param>
/// <param name="Read">Reads it as text.</param>
/// <param name="Write">Writes what <paramref name="Read"/> has read.</param>
internal sealed record Scalar(ValueForm Form, ScalarReader Read, ScalarWriter Write)
{
    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    private static readonly Dictionary<string, Scalar> All = new(StringComparer.Ordinal)
    {
        ["bool"] = new(
            ValueForm.Boolean, static (ref r) => r.ReadBoolean() ? "true" : "false", static (ref w, t) => w.WriteBoolean(ReadBoolean(t))),
        ["int8"] = Number(static (ref r) => Print(r.ReadSByte()), static (ref w, t) => w.WriteInt32(ReadInteger<sbyte>(t))),
        ["uint8"] = Number(static (ref r) => Print(r.ReadByte()), static (ref w, t) => w.WriteUInt32(ReadInteger<byte>(t))),
        ["int16"] = Number(static (ref r) => Print(r.ReadInt16()), static (ref w, t) => w.WriteInt32(ReadInteger<short>(t))),
        ["uint16"] = Number(static (ref r) => Print(r.ReadUInt16()), static (ref w, t) => w.WriteUInt32(ReadInteger<ushort>(t))),
        ["int32"] = Number(static (ref r) => Print(r.ReadInt32()), static (ref w, t) => w.WriteInt32(ReadInteger<int>(t))),
        ["uint32"] = Number(static (ref r) => Print(r.ReadUInt32()), static (ref w, t) => w.WriteUInt32(ReadInteger<uint>(t))),
        ["int64"] = Number(static (ref r) => Print(r.ReadInt64()), static (ref w, t) => w.WriteInt64(ReadInteger<long>(t))),
        ["uint64"] = Number(static (ref r) => Print(r.ReadUInt64()), static (ref w, t) => w.WriteUInt64(ReadInteger<ulong>(t))),
        ["int128"] = Number(static (ref r) => Print(r.ReadInt128()), static (ref w, t) => w.WriteInt128(ReadInteger<Int128>(t))),
        ["uint128"] = Number(static (ref r) => Print(r.ReadUInt128()), static (ref w, t) => w.WriteUInt128(ReadInteger<UInt128>(t))),
        ["integer"] = Number(static (ref r) => Print(r.ReadBigInteger()), static (ref w, t) => w.WriteBigInteger(ReadBigInteger(t))),
        ["float16"] = Number(static (ref r) => Print(r.ReadHalf()), static (ref w, t) => w.WriteHalf(ReadFloat<Half>(t))),
        ["float32"] = Number(static (ref r) => Print(r.ReadSingle()), static (ref w, t) => w.WriteSingle(ReadFloat<float>(t))),
        ["float64"] = Number(static (ref r) => Print(r.ReadDouble()), static (ref w, t) => w.WriteDouble(ReadFloat<double>(t))),
        ["decimal"] = Number(static (ref r) => Print(r.ReadDecimal()), static (ref w, t) => w.WriteDecimal(ReadDecimal(t))),
        ["text"] = new(ValueForm.Text, static (ref r) => r.ReadString(), static (ref w, t) => w.WriteString(t)),
        ["char"] = new(ValueForm.Text, static (ref r) => r.ReadChar().ToString(), static (ref w, t) => w.WriteChar(ReadChar(t))),
        ["rune"] = new(ValueForm.Text, static (ref r) => r.ReadRune().ToString(), static (ref w, t) => w.WriteRune(ReadRune(t))),
        ["uuid"] = Plain(static (ref r) => r.ReadGuid().ToString(), static (ref w, t) => w.WriteGuid(ReadId<Guid>(t, "a UUID"))),
        ["datetime"] = Plain(static (ref r) => ScalarText.Print(r.ReadDateTime()), static (ref w, t) => w.WriteDateTime(ReadDateTime(t))),
        ["datetimeoffset"] = Plain(
            static (ref r) => r.ReadDateTimeOffset().ToString("O", Invariant),
            static (ref w, t) => w.WriteDateTimeOffset(ReadDateTimeOffset(t))),
        ["date"] = Plain(static (ref r) => r.ReadDateOnly().ToString("O", Invariant), static (ref w, t) => w.WriteDateOnly(ReadDate(t))),
        ["time"] = Plain(static (ref r) => r.ReadTimeOnly().ToString("O", Invariant), static (ref w, t) => w.WriteTimeOnly(ReadTime(t))),
        ["duration"] = Plain(
            static (ref r) => r.ReadTimeSpan().ToString("c", Invariant), static (ref w, t) => w.WriteTimeSpan(ReadDuration(t))),
        ["bytes"] = Plain(static (ref r) => Convert.ToHexStringLower(r.ReadBytes()), static (ref w, t) => w.WriteBytes(ReadBytes(t))),
        ["peer"] = Plain(
            static (ref r) => r.ReadPeerId().ToString(), static (ref w, t) => w.WritePeerId(ReadId<PeerId>(t, "the id of a peer"))),
        ["source"] = Plain(static (ref r) => r.ReadSource().ToString(), static (ref w, t) => w.WriteSource(ReadId<Source>(t, "a source"))),
        ["stamp"] = Plain(static (ref r) => r.ReadStamp().ToString(), static (ref w, t) => w.WriteStamp(ReadId<Stamp>(t, "a stamp"))),
        ["uri"] = Plain(static (ref r) => r.ReadUri().OriginalString, static (ref w, t) => w.WriteUri(ReadUri(t))),
        ["version"] = Plain(static (ref r) => r.ReadVersion().ToString(), static (ref w, t) => w.WriteVersion(ReadVersion(t))),
        ["complex"] = Plain(static (ref r) => r.ReadComplex().ToString(Invariant), static (ref w, t) => w.WriteComplex(ReadComplex(t))),
        ["block[int8]"] = Block(ReadInteger<sbyte>),
        ["block[int16]"] = Block(ReadInteger<short>),
        ["block[uint16]"] = Block(ReadInteger<ushort>),
        ["block[int32]"] = Block(ReadInteger<int>),
        ["block[uint32]"] = Block(ReadInteger<uint>),
        ["block[int64]"] = Block(ReadInteger<long>),
        ["block[uint64]"] = Block(ReadInteger<ulong>),
        ["block[float16]"] = Block(ReadFloat<Half>),
        ["block[float32]"] = Block(ReadFloat<float>),
        ["block[float64]"] = Block(ReadFloat<double>),
    };

    /// <summary>The scalar that a layout stands for; <see langword="null"/> if the layout is of something else.</summary>
    public static Scalar? Find(LayoutNode? layout) => layout switch
    {
        AtomNode atom => All.GetValueOrDefault(atom.Text),
        GroupNode { Word: "block" } => All.GetValueOrDefault(layout.Print()),
        _ => null,
    };

    /// <summary>The form of a value without a layout, from its first byte.</summary>
    public static ValueForm FormOf(byte first) => (first >> 5) switch
    {
        0 or 1 => ValueForm.Number,
        3 => ValueForm.Text,
        4 => ValueForm.List,
        5 => ValueForm.Map,
        7 when first is 0xf4 or 0xf5 => ValueForm.Boolean,
        7 => ValueForm.Number,
        _ => ValueForm.Plain,
    };

    /// <summary>Reads a value without a layout, unless it is a list or a map.</summary>
    public static string ReadUnknown(ref CborReader reader)
    {
        var bytes = reader.SkipValue();
        var value = new CborReader(bytes);
        return FormOf(bytes[0]) switch
        {
            ValueForm.Boolean => value.ReadBoolean() ? "true" : "false",
            ValueForm.Text => value.ReadString(),
            ValueForm.Number when bytes[0] >> 5 == 0 => Print(value.ReadUInt64()),
            ValueForm.Number when bytes[0] >> 5 == 1 => Print(value.ReadBigInteger()),
            ValueForm.Number => Print(value.ReadDouble()),
            _ => Convert.ToHexStringLower(bytes),
        };
    }

    public static string Print(IFormattable value) => value.ToString(null, Invariant);

    private static Scalar Number(ScalarReader read, ScalarWriter write) => new(ValueForm.Number, read, write);

    /// <summary>An array of numbers that is written as one block: the numbers with commas between them.</summary>
    private static Scalar Block<T>(Func<string, T> readNumber)
        where T : unmanaged, INumber<T> => Plain(
            static (ref r) => string.Join(BlockSeparator, r.ReadTypedArray<T>().Select(static number => Print(number))),
            (ref w, t) => w.WriteTypedArray<T>(ReadBlock(t, readNumber)));

    private static Scalar Plain(ScalarReader read, ScalarWriter write) => new(ValueForm.Plain, read, write);
}

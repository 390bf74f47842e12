using System.Globalization;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using Scuttlegen.Inspector;
using Scuttlegen.Tool.Values;
using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Tests;

/// <summary>A value is read in a form that has one meaning, or refused. The forms of the inspector use the same reader.</summary>
public sealed class ValueTests
{
    private static readonly Dictionary<string, Draw> Types = new()
    {
        ["bool"] = static (ref w, r) => w.WriteBoolean(r.Next(2) == 0),
        ["int8"] = static (ref w, r) => w.WriteInt32(Bits<sbyte>(r)),
        ["uint8"] = static (ref w, r) => w.WriteUInt32(Bits<byte>(r)),
        ["int16"] = static (ref w, r) => w.WriteInt32(Bits<short>(r)),
        ["uint16"] = static (ref w, r) => w.WriteUInt32(Bits<ushort>(r)),
        ["int32"] = static (ref w, r) => w.WriteInt32(Bits<int>(r)),
        ["uint32"] = static (ref w, r) => w.WriteUInt32(Bits<uint>(r)),
        ["int64"] = static (ref w, r) => w.WriteInt64(Bits<long>(r)),
        ["uint64"] = static (ref w, r) => w.WriteUInt64(Bits<ulong>(r)),
        ["int128"] = static (ref w, r) => w.WriteInt128(Bits<Int128>(r)),
        ["uint128"] = static (ref w, r) => w.WriteUInt128(Bits<UInt128>(r)),
        ["integer"] = static (ref w, r) => w.WriteBigInteger(new BigInteger(Bytes(r, r.Next(30)))),
        ["float16"] = static (ref w, r) => w.WriteHalf(Bits<Half>(r)),
        ["float32"] = static (ref w, r) => w.WriteSingle(Bits<float>(r)),
        ["float64"] = static (ref w, r) => w.WriteDouble(Bits<double>(r)),
        ["decimal"] = static (ref w, r) => w.WriteDecimal(r.Next(10) == 0
            ? new decimal(0, 0, 0, isNegative: true, scale: 2)
            : new decimal(Bits<int>(r), Bits<int>(r), Bits<int>(r), r.Next(2) == 0, (byte)r.Next(29))),
        ["complex"] = static (ref w, r) => w.WriteComplex(new Complex(Bits<double>(r), Bits<double>(r))),
        ["text"] = static (ref w, r) => w.WriteString(OneOf(r, "", " ", "$cbor", "NaN", "\"\\\r\n\0", $"{RuneOf(r)}{RuneOf(r)}")),
        ["char"] = static (ref w, r) => w.WriteChar(OneOf(r, Bits<char>(r), '\ud800', ' ')),
        ["rune"] = static (ref w, r) => w.WriteRune(RuneOf(r)),
        ["uuid"] = static (ref w, r) => w.WriteGuid(Bits<Guid>(r)),
        ["datetime"] = static (ref w, r) => w.WriteDateTime(new DateTime(Ticks(r, DateTime.MaxValue.Ticks), (DateTimeKind)r.Next(3))),
        ["datetimeoffset"] = static (ref w, r) => w.WriteDateTimeOffset(new DateTimeOffset(
            TimeSpan.TicksPerDay + Ticks(r, DateTime.MaxValue.Ticks - (2 * TimeSpan.TicksPerDay)),
            TimeSpan.FromMinutes(r.Next(-840, 841)))),
        ["date"] = static (ref w, r) => w.WriteDateOnly(DateOnly.FromDayNumber((int)Ticks(r, DateOnly.MaxValue.DayNumber))),
        ["time"] = static (ref w, r) => w.WriteTimeOnly(new TimeOnly(Ticks(r, TimeOnly.MaxValue.Ticks))),
        ["duration"] = static (ref w, r) => w.WriteTimeSpan(new TimeSpan(Bits<long>(r))),
        ["bytes"] = static (ref w, r) => w.WriteBytes(Bytes(r, r.Next(5))),
        ["peer"] = static (ref w, r) => w.WritePeerId(new PeerId(Bytes(r, PeerId.Size))),
        ["source"] = static (ref w, r) => w.WriteSource(new Source(Bytes(r, Source.Size))),
        ["stamp"] = static (ref w, r) => w.WriteStamp(new Stamp(Bits<ulong>(r), new Source(Bytes(r, Source.Size)))),
        ["uri"] = static (ref w, r) => w.WriteUri(r.Next(2) == 0
            ? new Uri(OneOf(r, "https://example.org/ä b?c#d", "mailto:ann@example.org", "file:///a"))
            : new Uri(OneOf(r, "", "/a", "../a", "//a/b", @"\\a\b", "a b"), UriKind.Relative)),
        ["version"] = static (ref w, r) => w.WriteVersion(OneOf(r, new Version(r.Next(), 0), new Version(1, 2, r.Next(), r.Next()))),
        ["block[int8]"] = Block<sbyte>,
        ["block[int16]"] = Block<short>,
        ["block[uint16]"] = Block<ushort>,
        ["block[int32]"] = Block<int>,
        ["block[uint32]"] = Block<uint>,
        ["block[int64]"] = Block<long>,
        ["block[uint64]"] = Block<ulong>,
        ["block[float16]"] = Block<Half>,
        ["block[float32]"] = Block<float>,
        ["block[float64]"] = Block<double>,
    };

    private delegate void Draw(ref CborWriter writer, Random random);

    [Theory]
    [InlineData("date", "\"03.04.2026\"", "year-month-day")]
    [InlineData("date", "\"03/04/2026\"", "year-month-day")]
    [InlineData("date", "\"2026-04-03T23:00:00\"", "year-month-day")]
    [InlineData("time", "\"2026-04-03 14:30\"", "time of day")]
    [InlineData("duration", "\"36:00:00\"", "1.12:00:00")]
    [InlineData("duration", "\"1:30\"", "a duration")]
    [InlineData("duration", "\"90\"", "a duration")]
    [InlineData("duration", "90", "quotation marks")]
    [InlineData("bytes", "1234", "quotation marks")]
    [InlineData("datetime", "\"2026-04-03T14:30:00+02:00\"", "holds no offset")]
    [InlineData("datetime", "\"14:30\"", "a time in the form")]
    [InlineData("datetimeoffset", "\"2026-04-03 14:30\"", "with its offset")]
    [InlineData("float16", "70000", "too large")]
    [InlineData("float32", "1e40", "too large")]
    [InlineData("float32", "1e-60", "too small")]
    [InlineData("float64", "\"1,5\"", "no commas")]
    [InlineData("decimal", "0.12345678901234567890123456789012", "Round it")]
    [InlineData("decimal", "1e-40", "Round it")]
    [InlineData("complex", "\"<1,5; 2>\"", "no commas")]
    [InlineData("uint8", "256", "from 0 to 255")]
    [InlineData("int32", "\"1.000\"", "whole number")]
    [InlineData("rune", "\"abc\"", "one character")]
    [InlineData("block[float64]", "\"1,5\"", "an array of numbers")]
    [InlineData("block[float32]", "[1e40]", "too large")]
    [InlineData("datetime", "\"2026-04-03T14:30:00.0000000+02:00\"", "holds no offset")]
    [InlineData("set[int32]", "[1,2,1]", "twice")]
    [InlineData("set[decimal]", "[1.0,2,1.00]", "twice")]
    [InlineData("set[float64]", "[0,-0.0]", "twice")]
    [InlineData("map{datetimeoffset:int32}", """{"2026-04-23T14:30:00+02:00":1,"2026-04-23T12:30:00Z":2}""", "twice")]
    [InlineData("map{int32:text}", """{"1":"a","01":"b"}""", "twice")]
    [InlineData("[int32]", """[{"$cbor":"0102"},{"$cbor":""}]""", "one CBOR value")]
    [InlineData("[A:text?=\"a\", B:int32=1]", """{"B":2}""", "'A' is missing")]
    public void A_value_that_is_ambiguous_or_does_not_fit_is_refused(string type, string json, string cause)
    {
        var refused = Assert.Throws<FormatException>(() => Import(LayoutOf(type), $$"""{"V":{{json}}}"""));
        Assert.StartsWith("V: ", refused.Message, StringComparison.Ordinal);
        Assert.Contains(cause, refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("datetime", "2026-04-03 14:30", "2026-04-03T14:30:00.0000000")]
    [InlineData("datetime", "2026-04-03T14:30:00.25Z", "2026-04-03T14:30:00.2500000Z")]
    [InlineData("datetime", "2026-04-03T14:30:00.0000000-00:00", "2026-04-03T14:30:00.0000000-00:00")]
    [InlineData("datetimeoffset", "2026-04-03T14:30:00Z", "2026-04-03T14:30:00.0000000+00:00")]
    [InlineData("datetimeoffset", "2026-04-03 14:30-04:00", "2026-04-03T14:30:00.0000000-04:00")]
    [InlineData("time", "9:30", "09:30:00.0000000")]
    [InlineData("duration", "-1.12:00:00.5", "-1.12:00:00.5000000")]
    [InlineData("float32", "-Infinity", "-Infinity")]
    public void Times_are_never_converted(string type, string text, string exported)
    {
        var layout = LayoutOf(type);
        Assert.Equal($$"""{"V":"{{exported}}"}""", ActionJson.TryWrite(layout, Import(layout, $$"""{"V":"{{text}}"}""")));
    }

    [Fact]
    public async Task A_local_time_in_an_export_of_0_2_0_keeps_its_clock_reading()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var place = new Workplace();
        await File.WriteAllTextAsync(place["contract.txt"], "# wire contract 2\n\"met\" Met [V:datetime]\n", cancel);
        await File.WriteAllTextAsync(
            place["log.jsonl"], """{"stamp":"1","kind":"met","action":{"V":"2026-04-03T14:30:00.0000000+05:45"}}""", cancel);
        var lines = new Logs.ActionLines(WireContract.Read([place["contract.txt"]]));
        var (_, payload) = Assert.Single(lines.Read(place["log.jsonl"], static _ => { }, cancel));
        Assert.Equal("""{"V":"2026-04-03T14:30:00.0000000-00:00"}""", ActionJson.TryWrite(LayoutOf("datetime"), payload));
    }

    [Fact]
    public void A_form_takes_no_decimal_comma_for_two_numbers()
    {
        var layout = LayoutOf("block[float64]");
        Assert.Equal("""{"V":[1,5]}""", ActionJson.TryWrite(layout, Fill("1, 5")));
        Assert.Throws<FormatException>(() => Fill("1,5"));

        byte[] Fill(string text) => Payload.Write(layout, new Dictionary<string, string> { ["V"] = text }, template: null);
    }

    /// <summary>Each type as a member, an item and a key. Bare bytes would also pass, so most values must have a text.</summary>
    [Fact]
    public void Export_and_import_give_the_same_bytes_for_every_type()
    {
        const int Rounds = 200;
        var odd = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        (odd.NumberFormat.NumberDecimalSeparator, odd.NumberFormat.NegativeSign, odd.DateTimeFormat.TimeSeparator) = (",", "~", ".");
        CultureInfo.CurrentCulture = odd;
        var random = new Random(1);
        foreach (var (type, draw) in Types)
        {
            var (layout, bare) = (Layout.Parse($"[V:{type}?, Set:set[{type}], Map:map{{{type}:[{type}]}}]", 0)!, 0);
            for (var round = 0; round < Rounds; round++)
            {
                var writer = new CborWriter(new byte[1024]);
                writer.WriteArrayHeader(3);
                draw(ref writer, random);
                writer.WriteArrayHeader(1);
                draw(ref writer, random);
                writer.WriteMapHeader(1);
                draw(ref writer, random);
                writer.WriteArrayHeader(1);
                draw(ref writer, random);
                var json = ActionJson.TryWrite(layout, writer.Written.ToArray());
                Assert.True(json is not null, $"{type}: {Convert.ToHexString(writer.Written)}");
                Assert.True(writer.Written.SequenceEqual(Import(layout, json)), $"{type}: {json}");
                if (json.StartsWith("""{"V":{""", StringComparison.Ordinal)) bare++;
            }

            Assert.True(bare < Rounds / 2, $"{type}: {bare} values have no text");
        }
    }

    private static Layout LayoutOf(string type) => Layout.Parse($"[V:{type}]", 0)!;

    private static byte[] Import(Layout layout, string json) => ActionJson.Read(layout, JsonSerializer.Deserialize<JsonElement>(json));

    private static T OneOf<T>(Random random, params T[] values) => values[random.Next(values.Length)];

    private static long Ticks(Random random, long max) => OneOf(random, 0, max, random.NextInt64(max), random.NextInt64(max));

    private static Rune RuneOf(Random random) => new(OneOf(random, random.Next(0x100), random.Next(0xd800), random.Next(0xe000, 0x110000)));

    /// <summary>Random bytes, or those of an extreme: zero, the least number, the greatest one.</summary>
    private static byte[] Bytes(Random random, int count)
    {
        var bytes = new byte[count];
        random.NextBytes(bytes);
        if (count == 0 || random.Next(4) > 0) return bytes;
        Array.Fill(bytes, OneOf<byte>(random, 0, 0xff));
        bytes[^1] = OneOf<byte>(random, 0, 0x7f, 0x80, 0xff);
        return bytes;
    }

    private static T Bits<T>(Random random)
        where T : unmanaged => MemoryMarshal.Read<T>(Bytes(random, Unsafe.SizeOf<T>()));

    private static void Block<T>(ref CborWriter writer, Random random)
        where T : unmanaged => writer.WriteTypedArray<T>([.. Enumerable.Range(0, random.Next(3)).Select(_ => Bits<T>(random))]);
}

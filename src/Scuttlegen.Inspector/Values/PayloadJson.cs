using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Scuttlegen.Generators.Contract;
using Scuttlegen.Wire;

namespace Scuttlegen.Inspector;

/// <summary>Converts canonical bytes to the JSON that <see cref="Payload"/> converts back to the same bytes.</summary>
internal static class PayloadJson
{
    // A writer may need a little more room than the bytes that it writes.
    private const int SpareBytes = 16;

    // People read and edit this JSON as text, and it never becomes markup. So quotation marks and letters are not escaped.
    private static readonly JsonWriterOptions Options = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Converts an action, or a part of one, to JSON.</summary>
    /// <param name="layout">The layout of its kind.</param>
    /// <param name="type">The layout of the part.</param>
    /// <param name="payload">Its canonical bytes.</param>
    /// <returns>The JSON; <see langword="null"/> if the bytes do not have this layout.</returns>
    public static string? TryWrite(Layout layout, LayoutNode type, ReadOnlyMemory<byte> payload)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer, Options);
        try
        {
            // This also refuses values that are nested too deep for the methods below.
            var reader = new CborReader(payload.Span);
            reader.SkipValue();
            reader.EnsureEnd();

            reader = new CborReader(payload.Span);
            WriteValue(json, ref reader, layout, type);
        }
        catch (Exception other) when (other is WireFormatException or InvalidOperationException or OverflowException or FormatException)
        {
            return null;
        }

        json.Flush();
        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private static void WriteValue(Utf8JsonWriter json, ref CborReader reader, Layout layouts, LayoutNode type)
    {
        if (type is NullableNode && reader.TryReadNull())
        {
            json.WriteNullValue();
            return;
        }

        var start = reader;
        switch (layouts.Resolve(type))
        {
            case var node when Scalar.Find(node) is { } scalar:
                if (ReadExactly(ref reader, scalar) is not { } text) break;
                if (node is GroupNode { Word: "block" }) WriteBlock(json, text);
                else WriteScalar(json, scalar.Form, text);
                return;
            case RecordNode { IsUnion: true } union:
                reader.ReadArrayHeader(2);
                if (reader.ReadInt32() is var index && (uint)index >= union.Members.Count) break;
                json.WriteStartObject();
                json.WritePropertyName(union.Members[index].Key);
                WriteValue(json, ref reader, layouts, union.Members[index].Type);
                json.WriteEndObject();
                return;
            case RecordNode record:
                // A newer version has more members than this contract.
                if (reader.ReadArrayHeader() is var members && members > record.Members.Count) break;
                json.WriteStartObject();
                foreach (var member in record.Members.Take(members))
                {
                    json.WritePropertyName(member.Name!);
                    WriteValue(json, ref reader, layouts, member.Type);
                }

                json.WriteEndObject();
                return;
            case GroupNode { Word: "" or "set" or GroupNode.Table, Items.Count: 1 } items:
                json.WriteStartArray();
                for (var left = reader.ReadArrayHeader(); left > 0; left--) WriteValue(json, ref reader, layouts, items.Items[0].Type);
                json.WriteEndArray();
                return;
            case GroupNode { IsMap: true } map when HasExactKeys(reader, layouts, map):
                json.WriteStartObject();
                for (var left = reader.ReadMapHeader(); left > 0; left--)
                {
                    json.WritePropertyName(ReadKey(ref reader, layouts, map.Items[0].Type)!);
                    WriteValue(json, ref reader, layouts, map.Items[1].Type);
                }

                json.WriteEndObject();
                return;
        }

        reader = start;
        json.WriteStartObject();
        json.WriteString(Payload.RawBytes, Convert.ToHexStringLower(reader.SkipValue()));
        json.WriteEndObject();
    }

    /// <summary>Reads a value as text, and makes sure that the text gives the same bytes.</summary>
    /// <returns>
    /// The text; <see langword="null"/> if it does not. For example, there are many sorts of NaN, a decimal zero has a sign, and JSON
    /// cannot hold half a character.
    /// </returns>
    private static string? ReadExactly(ref CborReader reader, Scalar scalar)
    {
        var start = reader;
        var text = scalar.Read(ref reader);
        if (scalar.Form == ValueForm.Text) return text is [var only] && char.IsSurrogate(only) ? null : text;
        if (text.Contains("NaN", StringComparison.Ordinal)) return null;
        var bytes = start.SkipValue();
        var writer = new CborWriter(new byte[bytes.Length + SpareBytes]);
        try
        {
            scalar.Write(ref writer, text);
        }
        catch (FormatException)
        {
            return null;
        }

        return writer.Written.SequenceEqual(bytes) ? text : null;
    }

    /// <summary>Whether each key can be the name of a member in JSON. <see cref="Payload.RawBytes"/> would be misread.</summary>
    private static bool HasExactKeys(CborReader reader, Layout layouts, GroupNode map)
    {
        for (var left = reader.ReadMapHeader(); left > 0; left--)
        {
            if (ReadKey(ref reader, layouts, map.Items[0].Type) is null or Payload.RawBytes) return false;
            reader.SkipValue();
        }

        return true;
    }

    private static void WriteScalar(Utf8JsonWriter json, ValueForm form, string text)
    {
        // JSON has no infinity and no NaN.
        if (form == ValueForm.Boolean) json.WriteBooleanValue(text == "true");
        else if (form == ValueForm.Number && char.IsAsciiDigit(text[^1])) json.WriteRawValue(text);
        else json.WriteStringValue(text);
    }

    /// <summary>Writes a block of numbers, whose text has commas between them, as an array.</summary>
    private static void WriteBlock(Utf8JsonWriter json, string text)
    {
        json.WriteStartArray();
        foreach (var number in text.Split(ScalarText.BlockSeparator, StringSplitOptions.RemoveEmptyEntries))
            WriteScalar(json, ValueForm.Number, number);
        json.WriteEndArray();
    }

    /// <summary>The text of a key: the value itself, or its JSON if it has parts.</summary>
    /// <returns>The text; <see langword="null"/> if no text gives the same bytes.</returns>
    private static string? ReadKey(ref CborReader reader, Layout layouts, LayoutNode type)
    {
        if (Scalar.Find(layouts.Resolve(type)) is { } scalar) return ReadExactly(ref reader, scalar);
        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer, Options);
        WriteValue(json, ref reader, layouts, type);
        json.Flush();
        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }
}

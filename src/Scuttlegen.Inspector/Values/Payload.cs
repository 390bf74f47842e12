using System.Text.Json;
using Scuttlegen.Generators.Contract;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Inspector;

/// <summary>Writes an action from the fields of a form. Each field is a text: the value itself, or JSON if the value has parts.</summary>
internal static class Payload
{
    // More than an update holds, so that the store itself refuses what is too large, and says how large it may be.
    private const int MaxBytes = 64 * 1024;

    /// <summary>The only member of a JSON object that stands for bare bytes, in hexadecimal digits.</summary>
    public const string RawBytes = "$cbor";

    /// <summary>How JSON is read. An action may be nested as deep as its bytes, and may stand in a line or a group.</summary>
    public static JsonDocumentOptions JsonOptions { get; } =
        new() { AllowDuplicateProperties = false, MaxDepth = 2 * WireLimits.MaxDepth };

    /// <summary>Writes the canonical bytes of an action.</summary>
    /// <param name="layout">The layout of its kind.</param>
    /// <param name="fields">The texts by the names of the members. Empty texts stand for <c>null</c> where that is allowed.</param>
    /// <param name="template">An earlier action of this kind, from which missing fields are copied.</param>
    /// <exception cref="FormatException">A field is missing, or is not a value of its type.</exception>
    public static byte[] Write(Layout layout, IReadOnlyDictionary<string, string> fields, EncodedValue? template)
    {
        if (layout.Root is not RecordNode action) throw new FormatException("The layout of this kind is not known.");
        var writer = new CborWriter(new byte[MaxBytes]);
        writer.WriteArrayHeader(action.Members.Count);
        var former = template is null ? [] : SplitArray(template.Bytes);
        for (var i = 0; i < action.Members.Count; i++)
        {
            var member = action.Members[i];
            var text = fields.GetValueOrDefault(member.Name!);
            try
            {
                if (text is null && i < former.Length) writer.WriteRaw(former[i].Span);
                else if (string.IsNullOrEmpty(text) && member.Type is NullableNode) writer.WriteNull();
                else if (text is null) throw new FormatException("A value is missing.");
                else WriteText(ref writer, layout, member.Type, text);
            }
            catch (Exception exception) when (IsWrongInput(exception))
            {
                throw new FormatException($"{member.Name}: {exception.Message}", exception);
            }
        }

        return writer.Written.ToArray();
    }

    /// <summary>Returns the bytes of each item of an array, such as the members of an action.</summary>
    public static ReadOnlyMemory<byte>[] SplitArray(ReadOnlyMemory<byte> array)
    {
        var reader = new CborReader(array.Span);
        var items = new ReadOnlyMemory<byte>[reader.ReadArrayHeader()];
        for (var i = 0; i < items.Length; i++)
        {
            var start = reader.Position;
            reader.SkipValue();
            items[i] = array[start..reader.Position];
        }

        return items;
    }

    private static bool IsWrongInput(Exception exception) =>
        exception is FormatException or OverflowException or ArgumentException or JsonException;

    private static void WriteText(ref CborWriter writer, Layout layout, LayoutNode type, string text)
    {
        if (Scalar.Find(layout.Resolve(type)) is { } scalar)
        {
            var isExportedTime = layout.IsForExported && layout.Resolve(type) is AtomNode { Text: "datetime" };
            scalar.Write(ref writer, isExportedTime ? ScalarText.ForgetOffset(text) : text);
            return;
        }

        using var json = JsonDocument.Parse(text, JsonOptions);
        WriteJson(ref writer, layout, type, json.RootElement);
    }

    /// <summary>Writes a value from JSON.</summary>
    /// <exception cref="FormatException">The JSON is not a value of the type.</exception>
    public static void WriteJson(ref CborWriter writer, Layout layout, LayoutNode type, JsonElement json)
    {
        if (json.ValueKind == JsonValueKind.Null && type is NullableNode)
        {
            writer.WriteNull();
            return;
        }

        // Bytes that only the type's own codec understands.
        if (json.ValueKind == JsonValueKind.Object && json.TryGetProperty(RawBytes, out var raw) && json.GetPropertyCount() == 1)
        {
            writer.WriteRaw(ReadRaw(raw, RawBytes));
            return;
        }

        var node = layout.Resolve(type);
        switch (node)
        {
            case GroupNode { Word: "block" } when Scalar.Find(node) is { } block:
                if (json.ValueKind != JsonValueKind.Array) throw Unexpected(json, "an array of numbers");
                block.Write(ref writer, string.Join(ScalarText.BlockSeparator, json.EnumerateArray().Select(ReadNumber)));
                return;
            case var _ when Scalar.Find(node) is { } scalar:
                if (json.ValueKind is JsonValueKind.Null or JsonValueKind.Object or JsonValueKind.Array)
                    throw Unexpected(json, $"a value of the type {type.Describe()}");

                // A number does not say what it counts: days or seconds, hexadecimal digits or decimal ones.
                if (scalar.Form == ValueForm.Plain && json.ValueKind != JsonValueKind.String)
                    throw Unexpected(json, $"a value of the type {type.Describe()} in quotation marks");
                WriteText(ref writer, layout, type, json.ValueKind == JsonValueKind.String ? json.GetString()! : json.GetRawText());
                return;
            case RecordNode { IsUnion: true } union:
                WriteCase(ref writer, layout, union, json);
                return;
            case RecordNode record:
                WriteRecord(ref writer, layout, record, json);
                return;
            case GroupNode { Word: "" or "set" or GroupNode.Table, Items.Count: 1 } items:
                WriteItems(ref writer, layout, items, json);
                return;
            case GroupNode { IsMap: true } map:
                WriteMap(ref writer, layout, map, json);
                return;
            default:
                throw new FormatException(
                    $"Values of the type {type.Describe()} cannot be typed. "
                    + "Begin with an earlier update of this kind, and leave this field empty.");
        }
    }

    /// <summary>Reads bare bytes. They must be exactly one value, because more or less would shift the values after them.</summary>
    /// <param name="member">The name of the member that holds the digits.</param>
    /// <exception cref="FormatException">They are something else.</exception>
    public static byte[] ReadRaw(JsonElement digits, string member)
    {
        try
        {
            var bytes = ScalarText.ReadBytes(
                digits.ValueKind == JsonValueKind.String ? digits.GetString()! : throw Unexpected(digits, "quotation marks"));
            var reader = new CborReader(bytes);
            reader.SkipValue();
            reader.EnsureEnd();
            return bytes;
        }
        catch (FormatException wrong)
        {
            throw new FormatException(
                $"The member '{member}' must be one CBOR value in hexadecimal digits: {wrong.Message.TrimEnd('.')}.", wrong);
        }
    }

    /// <summary>The text of a number. JSON has no infinity, so that is a string.</summary>
    private static string ReadNumber(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Number => json.GetRawText(),
        JsonValueKind.String when json.GetString() is "Infinity" or "-Infinity" => json.GetString()!,
        _ => throw Unexpected(json, "a number"),
    };

    private static FormatException Unexpected(JsonElement json, string expected)
    {
        var found = json.ValueKind switch
        {
            JsonValueKind.Object => "an object",
            JsonValueKind.Array => "an array",
            _ => ScalarText.Shorten(json.GetRawText()),
        };
        return new FormatException($"Expected {expected}, but found {found}.");
    }

    private static void WriteRecord(ref CborWriter writer, Layout layout, RecordNode record, JsonElement json)
    {
        if (json.ValueKind != JsonValueKind.Object) throw Unexpected(json, $"an object with the members {ListNames(record)}");
        foreach (var given in json.EnumerateObject())
        {
            if (!record.Members.Any(member => member.Name == given.Name))
                throw new FormatException(
                    $"There is no member '{ScalarText.Shorten(given.Name)}'. The members are {ListNames(record)}.");
        }

        // Members at the end that were appended later, and so have a default, may be missing: an older version has written no more.
        var count = record.Members.Count;
        while (count > 0 && record.Members[count - 1] is { Default: not null } last && !json.TryGetProperty(last.Name!, out _)) count--;
        writer.WriteArrayHeader(count);
        foreach (var member in record.Members.Take(count))
        {
            if (json.TryGetProperty(member.Name!, out var value)) WriteMember(ref writer, layout, member, value);
            else if (member is { Type: NullableNode, Default: null or "" or "null" }) writer.WriteNull();
            else throw new FormatException($"The member '{member.Name}' is missing.");
        }
    }

    private static void WriteMember(ref CborWriter writer, Layout layout, LayoutMember member, JsonElement json)
    {
        try
        {
            WriteJson(ref writer, layout, member.Type, json);
        }
        catch (Exception exception) when (IsWrongInput(exception))
        {
            throw new FormatException($"{Value.ShortName(member.Key)}: {exception.Message}", exception);
        }
    }

    /// <summary>Writes a case of a union, which JSON gives as <c>{"name of the case": value}</c>. The namespace may be left out.</summary>
    private static void WriteCase(ref CborWriter writer, Layout layout, RecordNode union, JsonElement json)
    {
        if (json.ValueKind != JsonValueKind.Object || json.GetPropertyCount() != 1)
            throw Unexpected(json, $"an object with exactly one of the members {ListNames(union)}");
        var chosen = json.EnumerateObject().Single();
        var cases = union.Members.Index().Where(item => item.Item.Key == chosen.Name).ToList();
        if (cases.Count == 0) cases = [.. union.Members.Index().Where(item => Value.ShortName(item.Item.Key) == chosen.Name)];
        if (cases is not [var (index, member)])
        {
            var names = string.Join(", ", union.Members.Select(static item => item.Key));
            throw new FormatException($"'{ScalarText.Shorten(chosen.Name)}' does not name one case. The cases are {names}.");
        }

        writer.WriteArrayHeader(2);
        writer.WriteInt32(index);
        WriteMember(ref writer, layout, member, chosen.Value);
    }

    private static string ListNames(RecordNode record) =>
        string.Join(", ", record.Members.Select(static member => Value.ShortName(member.Key)));

    private static void WriteItems(ref CborWriter writer, Layout layout, GroupNode items, JsonElement json)
    {
        if (json.ValueKind != JsonValueKind.Array) throw Unexpected(json, "an array");
        writer.WriteArrayHeader(json.GetArrayLength());
        var starts = new List<int>();
        foreach (var item in json.EnumerateArray())
        {
            starts.Add(writer.Length);
            WriteJson(ref writer, layout, items.Items[0].Type, item);
        }

        if (items.Word == "set") Sort(ref writer, starts, layout.Resolve(items.Items[0].Type), isMap: false);
    }

    private static void WriteMap(ref CborWriter writer, Layout layout, GroupNode map, JsonElement json)
    {
        if (json.ValueKind != JsonValueKind.Object) throw Unexpected(json, "an object");
        writer.WriteMapHeader(json.GetPropertyCount());
        var starts = new List<int>();
        foreach (var entry in json.EnumerateObject())
        {
            starts.Add(writer.Length);
            WriteText(ref writer, layout, map.Items[0].Type, entry.Name);
            WriteJson(ref writer, layout, map.Items[1].Type, entry.Value);
        }

        Sort(ref writer, starts, layout.Resolve(map.Items[0].Type), isMap: true);
    }

    /// <summary>Sorts the entries of a set or map. Different texts, such as 1 and 01, may have given the same key.</summary>
    private static void Sort(ref CborWriter writer, List<int> starts, LayoutNode? keyType, bool isMap)
    {
        if (starts.Count < 2) return;
        writer.SortEntries([.. starts]);
        var reader = new CborReader(writer.Written[starts[0]..]);
        var keys = new HashSet<object>();
        for (var left = starts.Count; left > 0; left--)
        {
            if (!keys.Add(ReadKey(reader.SkipValue(), keyType)))
                throw new FormatException($"The same {(isMap ? "key" : "item")} is there twice. Keep one.");
            if (isMap) reader.SkipValue();
        }
    }

    /// <summary>A key as the application compares it. Some equal values have different bytes, such as the decimals 1.0 and 1.00.</summary>
    private static object ReadKey(ReadOnlySpan<byte> bytes, LayoutNode? type)
    {
        var reader = new CborReader(bytes);
        return (reader.TryReadNull() ? null : (type as AtomNode)?.Text) switch
        {
            "decimal" => reader.ReadDecimal(),
            "float16" or "float32" or "float64" => reader.ReadDouble(),
            "datetime" => reader.ReadDateTime(),
            "datetimeoffset" => reader.ReadDateTimeOffset(),
            _ => Convert.ToHexString(bytes),
        };
    }
}

using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Inspector;

/// <summary>
/// An object whose bytes only its own codec understands, such as a CRDT. It is shown as it is written to JSON. In a program that was
/// trimmed or compiled ahead of time, its type may have no JSON; then <see cref="CborValue"/> shows the bare bytes.
/// </summary>
internal sealed class ObjectValue : Value
{
    /// <summary>The word of such types in a layout.</summary>
    public const string Codec = "codec";

    // CRDTs are written as an object with these members: what people see, and all that the CRDT needs to merge.
    private const string Seen = "value";
    private const string State = "state";

    private static readonly JsonSerializerOptions Options = CreateOptions();

    private readonly JsonElement _json;
    private readonly ReadOnlyMemory<byte> _bytes;

    private ObjectValue(JsonElement json, string type, ReadOnlyMemory<byte> bytes)
    {
        (_json, CodecType, _bytes) = (WithoutState(json), type, bytes);
        Form = _json.ValueKind switch
        {
            JsonValueKind.Object => ValueForm.Record,
            JsonValueKind.Array => ValueForm.List,
            JsonValueKind.String => ValueForm.Text,
            JsonValueKind.Number => ValueForm.Number,
            JsonValueKind.True or JsonValueKind.False => ValueForm.Boolean,
            _ => ValueForm.Null,
        };
    }

    public override ValueForm Form { get; }

    public override string Type => field ??= ShortName(CodecType);

    /// <summary>The full name of its type; empty for a part of an object.</summary>
    public string CodecType { get; }

    public ReadOnlyMemory<byte> Bytes => _bytes;

    /// <summary>The object itself; <see langword="null"/> for a part of an object.</summary>
    public object? Object { get; private init; }

    public override string Text => HasParts ? "" : Form == ValueForm.Text ? _json.GetString()! : _json.GetRawText();

    public override bool AlwaysPairsItems => false;

    public override bool HidesData => !_bytes.IsEmpty;

    public override IEnumerable<Part> Parts => Form switch
    {
        ValueForm.Record => _json.EnumerateObject().Select(static member => new Part(member.Name, Inner(member.Value))),
        ValueForm.List => _json.EnumerateArray().Select(static (item, index) => new Part(Scalar.Print(index), Inner(item))),
        _ => [],
    };

    /// <summary>Reads an object; <see langword="null"/> if its type has no JSON.</summary>
    /// <param name="value">The object.</param>
    /// <param name="type">The full name of its type.</param>
    /// <param name="bytes">Its canonical bytes, by which it is compared. If there are none, its JSON is compared.</param>
    public static ObjectValue? TryRead(object value, string type, ReadOnlyMemory<byte> bytes)
    {
        if (MarksText.TryDescribe(type, bytes.Span) is { } marks) return new ObjectValue(ToJson(marks), type, bytes) { Object = value };
        try
        {
            using var scope = new CrdtJsonScope(CrdtJsonForm.Whole);
            var json = JsonSerializer.SerializeToElement(value, Options.GetTypeInfo(value.GetType()));
            return new ObjectValue(json, type, bytes) { Object = value };
        }
        catch (Exception exception) when (
            exception is NotSupportedException or InvalidOperationException or JsonException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Reads an object that has no canonical bytes. If its type has no JSON, it is shown as its <c>ToString</c>.</summary>
    public static ObjectValue Read(object? value)
    {
        if (value is not null && TryRead(value, "", default) is { } read) return read;
        return Inner(ToJson(value is null ? null : value.ToString() ?? ""));
    }

    public override bool IsSameAs(Value other) => other is ObjectValue same
        && (_bytes.IsEmpty ? JsonElement.DeepEquals(_json, same._json) : _bytes.Span.SequenceEqual(same._bytes.Span));

    /// <summary>A list in which one item has moved differs as a whole. Else all items on the way would count as changed.</summary>
    public override (IEnumerable<Part> Before, IEnumerable<Part> After)? Align(Value before) =>
        ListEdit.FindMove(before, this) is null ? base.Align(before) : null;

    /// <summary>What the object shows, without its type.</summary>
    public ObjectValue WithoutCodec() => Inner(_json);

    private static ObjectValue Inner(JsonElement json) => new(json, "", default);

    private static JsonElement ToJson(string? text) => JsonElement.Parse(text is null ? "null" : $"\"{JsonEncodedText.Encode(text)}\"");

    private static JsonElement WithoutState(JsonElement json) =>
        json.ValueKind == JsonValueKind.Object && json.GetPropertyCount() == 2
        && json.TryGetProperty(Seen, out var seen) && json.TryGetProperty(State, out var state) && state.ValueKind == JsonValueKind.String
            ? seen
            : json;

    [UnconditionalSuppressMessage("Trimming", "IL2026", Justification = "Types without JSON are shown as bytes.")]
    [UnconditionalSuppressMessage("AOT", "IL3050", Justification = "Types without JSON are shown as bytes.")]
    private static JsonSerializerOptions CreateOptions() => RuntimeFeature.IsDynamicCodeSupported
        ? new(JsonSerializerOptions.Default) { Converters = { new JsonStringEnumConverter() } }
        : JsonSerializerOptions.Default;
}

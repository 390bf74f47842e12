using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Scuttlegen.Crdt.Json;

/// <summary>
/// Writes only the values of CRDTs, such as <c>["milk"]</c> for a set. Add it to the options or the JSON context. The responses of ASP.NET
/// Core and the NATS bridge do not need it. Unlike them, it also writes only the values of edits and removals.
/// </summary>
/// <remarks>
/// A value cannot be read back, so do not store this JSON. Reading still needs the full form of <see cref="CrdtJsonConverter{T}"/>.
/// A type that is no <see cref="IJsonReadable"/>, such as a delta, throws a <see cref="NotSupportedException"/> when it is written.
/// As the attribute of a property, the converter also hides the bytes of inner CRDTs, and writes those without a value as <c>null</c>.
/// The keys of maps are written as they are, whatever the <see cref="JsonSerializerOptions.DictionaryKeyPolicy"/>.
/// Writing works with Native AOT, also for generic types.
/// </remarks>
public sealed class CrdtValueJsonConverter : JsonConverter<IJsonReadable>
{
    private static readonly ConditionalWeakTable<JsonSerializerOptions, JsonSerializerOptions> ForReading = [];
    private static readonly ConditionalWeakTable<JsonSerializerOptions, JsonSerializerOptions> ForInnerValues = [];

    // Only the options of ForInnerValues have this instance.
    private static readonly CrdtValueJsonConverter OfAttribute = new();

    /// <inheritdoc/>
    public override bool CanConvert(Type typeToConvert) => typeof(IJsonReadable).IsAssignableFrom(typeToConvert);

    /// <inheritdoc/>
    /// <exception cref="JsonException">The JSON is not the full form.</exception>
    public override IJsonReadable? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        ReadWhole(ref reader, typeToConvert, options);

    /// <inheritdoc/>
    public override void Write(Utf8JsonWriter writer, IJsonReadable value, JsonSerializerOptions options)
    {
        ArgumentNullException.ThrowIfNull(value);
        if (options is not null && !IsIn(options)) options = ForInnerValues.GetValue(options, WithThisConverter);
        value.WriteJsonValue(writer, options!);
    }

    internal static IJsonReadable? ReadWhole(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options) =>
        (IJsonReadable?)JsonSerializer.Deserialize(ref reader, ForReading.GetValue(options, WithoutValueConverters).GetTypeInfo(type));

    /// <summary>Writes only the value if the options have this converter, even if another one has come first.</summary>
    /// <returns>Whether the options have it.</returns>
    /// <exception cref="NotSupportedException">They have it, and the type cannot show its value.</exception>
    internal static bool TryWrite<T>(Utf8JsonWriter writer, T value, JsonSerializerOptions? options)
    {
        if (options is null || !IsIn(options)) return false;
        if (value is IJsonReadable readable) readable.WriteJsonValue(writer, options);
        else if (options.Converters.Contains(OfAttribute)) writer.WriteNullValue();
        else throw HasNoValue(typeof(T));
        return true;
    }

    private static NotSupportedException HasNoValue(Type type) => new(
        $"A {type.Name} has no value to show, and {nameof(CrdtValueJsonConverter)} hides its bytes. "
        + $"Leave it out of the response, or implement {nameof(IJsonReadable)} if the type is your own.");

    private static bool IsIn(JsonSerializerOptions options) =>
        options.Converters.Any(static converter => converter is CrdtValueJsonConverter);

    private static JsonSerializerOptions WithThisConverter(JsonSerializerOptions options)
    {
        var copy = new JsonSerializerOptions(options) { Converters = { OfAttribute } };
        if (copy.TypeInfoResolver is not null) copy.MakeReadOnly();
        return copy;
    }

    private static JsonSerializerOptions WithoutValueConverters(JsonSerializerOptions options)
    {
        var copy = new JsonSerializerOptions(options);
        foreach (var converter in options.Converters.OfType<JsonConverter<IJsonReadable>>()) copy.Converters.Remove(converter);
        copy.MakeReadOnly();
        return copy;
    }
}

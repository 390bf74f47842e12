using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A JSON converter for types that have canonical bytes. It writes <c>{"value": …, "state": "…"}</c>. <c>state</c> holds the canonical
/// bytes in Base64. <c>value</c> is a human-readable view, written only for types that implement <see cref="IJsonReadable"/>. Reading
/// ignores it.
/// </summary>
/// <remarks>
/// <para>
/// The converter reads only <c>state</c>, with the type's own codec. So that codec is the one place that rejects damaged, forged and
/// non-canonical values. Bytes also survive tools that change JSON, such as parsers that read all numbers as doubles, and databases that
/// sort members.
/// </para>
/// <para>
/// Equal values have an equal <c>state</c> in every culture. Member names are lower case, whatever the naming policy. Unknown members are
/// skipped, unless the options disallow them. The memory that reading needs is bounded by the size of the text.
/// </para>
/// <para>
/// To use it for a non-generic type of your own, add <c>[JsonConverter(typeof(CrdtJsonConverter&lt;MyCrdt&gt;))]</c>. For generic types,
/// see <see cref="CrdtJsonConverterFactory"/>.
/// </para>
/// </remarks>
/// <typeparam name="T">The type of the value.</typeparam>
public sealed class CrdtJsonConverter<T> : JsonConverter<T>
    where T : ICborCodec<T>
{
    /// <inheritdoc/>
    /// <exception cref="JsonException">
    /// <c>state</c> is missing, occurs twice, or is not the canonical bytes of a value. The message describes the fault in the bytes. The
    /// exception's path and line locate it in the JSON.
    /// </exception>
    public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (reader.TokenType != JsonTokenType.StartObject) throw new JsonException($"A {typeof(T)} is an object with the member 'state', and here is a {reader.TokenType}.");
        byte[]? state = null;
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            if (reader.ValueTextEquals("state"u8))
            {
                if (state is not null) throw new JsonException($"A {typeof(T)} has one member 'state', and here is a second.");
                state = ReadState(ref reader);
                continue;
            }

            if (options.UnmappedMemberHandling == JsonUnmappedMemberHandling.Disallow && !reader.ValueTextEquals("value"u8))
                throw new JsonException($"A {typeof(T)} has the members 'value' and 'state', and no '{reader.GetString()}'.");

            // The serializer has read ahead to the end of this object. But Skip refuses to work while later parts of the document are
            // missing.
            if (!reader.TrySkip()) throw new JsonException($"The JSON of a {typeof(T)} ends too early.");
        }

        return Decode(state ?? throw new JsonException($"A {typeof(T)} is read from its member 'state', and it is missing."));
    }

    /// <inheritdoc/>
    /// <exception cref="WireFormatException">The value has no canonical form: a string with a lone surrogate.</exception>
    /// <exception cref="NotSupportedException">
    /// The options have no contract for the type of the elements. A <see cref="JsonSerializerContext"/> must list that type.
    /// </exception>
    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options)
    {
        ArgumentNullException.ThrowIfNull(writer);
        if (Json.CrdtValueJsonConverter.TryWrite(writer, value, options)) return;
        writer.WriteStartObject();
        if (value is IJsonReadable readable)
        {
            // The bytes hold the inner CRDTs anyway, so these need no converter of their own.
            using var scope = new CrdtJsonScope(CrdtJsonForm.Whole);
            writer.WritePropertyName("value"u8);
            readable.WriteJsonValue(writer, options);
        }

        var buffer = ArrayPool<byte>.Shared.Rent(T.GetMaxSize(value));
        try
        {
            var state = new CborWriter(buffer);
            T.Write(ref state, value);
            writer.WriteBase64String("state"u8, state.Written);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }

        writer.WriteEndObject();
    }

    private static byte[] ReadState(ref Utf8JsonReader reader)
    {
        reader.Read();
        if (reader.TokenType != JsonTokenType.String) throw new JsonException($"The 'state' of a {typeof(T)} is a string of Base64, and here is a {reader.TokenType}.");
        return reader.TryGetBytesFromBase64(out var state) ? state : throw new JsonException($"The 'state' of a {typeof(T)} is not Base64.");
    }

    private static T Decode(byte[] state)
    {
        try
        {
            var reader = new CborReader(state);
            var value = T.Read(ref reader);
            reader.EnsureEnd();
            return value;
        }
        catch (WireFormatException refused)
        {
            throw new JsonException($"The 'state' is not the canonical bytes of a {typeof(T)}. {refused.Message}", refused);
        }
    }
}

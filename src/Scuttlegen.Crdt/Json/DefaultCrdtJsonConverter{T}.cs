using System.ComponentModel;
using System.Text.Json;
using System.Text.Json.Serialization;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt.Json;

/// <summary>
/// The converter of a CRDT for which the application names none. It reads the whole form, and refuses to write: the whole form reveals
/// removed data, and the value cannot be read back. It is public only for generated JSON contexts.
/// </summary>
/// <typeparam name="T">The CRDT.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class DefaultCrdtJsonConverter<T> : JsonConverter<T>
    where T : ICborCodec<T>
{
    private readonly CrdtJsonConverter<T> _whole = new();

    /// <inheritdoc/>
    public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        _whole.Read(ref reader, typeToConvert, options);

    /// <inheritdoc/>
    /// <exception cref="NotSupportedException">No converter is named.</exception>
    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options)
    {
        if (CrdtValueJsonConverter.TryWrite(writer, value, options)) return;
        if (CrdtJsonScope.Current == CrdtJsonForm.Whole) _whole.Write(writer, value, options);
        else if (value is not IJsonReadable readable) throw HasNoValue();
        else if (CrdtJsonScope.Current == CrdtJsonForm.Value) readable.WriteJsonValue(writer, options);
        else throw HasTwoForms();
    }

    private static string Name => typeof(T).Name.Split('`')[0];

    private static NotSupportedException HasNoValue() => new(
        $"'{Name}' has no value to show, and its bytes reveal removed data. Leave it out, for example with [JsonIgnore]. "
        + "For JSON that you read back, add 'new Scuttlegen.Crdt.CrdtJsonConverterFactory()' to the Converters of the options.");

    private static NotSupportedException HasTwoForms() => new(
        $"'{Name}' has two forms in JSON, so add one of two converters to the Converters of the JSON options or context. "
        + "'new Scuttlegen.Crdt.Json.CrdtValueJsonConverter()' writes only its value, which cannot be read back. "
        + "'new Scuttlegen.Crdt.CrdtJsonConverterFactory()' writes JSON that can be stored and read back, but reveals removed data.");
}

using System.ComponentModel;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Scuttlegen.Crdt.Json;

/// <summary>Creates the <see cref="DefaultCrdtJsonConverter{T}"/> of a generic CRDT. Generated JSON contexts need it public.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class DefaultCrdtJsonConverterFactory : JsonConverterFactory
{
    /// <inheritdoc/>
    public override bool CanConvert(Type typeToConvert) => CrdtJsonConverterFactory.IsMarked(typeToConvert);

    /// <inheritdoc cref="CrdtJsonConverterFactory.CreateConverter"/>
    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        RuntimeFeature.IsDynamicCodeSupported
            ? (JsonConverter)Activator.CreateInstance(typeof(DefaultCrdtJsonConverter<>).MakeGenericType(typeToConvert))!
            : throw CrdtJsonConverterFactory.NeedsClosedConverter(typeToConvert);
}

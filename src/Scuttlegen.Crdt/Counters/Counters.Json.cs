using System.Text.Json;
using System.Text.Json.Serialization;
using Scuttlegen.Crdt.Json;

namespace Scuttlegen.Crdt;

[JsonConverter(typeof(DefaultCrdtJsonConverter<GCounter>))]
public sealed partial class GCounter : IJsonReadable
{
    void IJsonReadable.WriteJsonValue(Utf8JsonWriter writer, JsonSerializerOptions options) => ReadableJson.Write(writer, Value, options);
}

[JsonConverter(typeof(DefaultCrdtJsonConverter<PNCounter>))]
public sealed partial class PNCounter : IJsonReadable
{
    void IJsonReadable.WriteJsonValue(Utf8JsonWriter writer, JsonSerializerOptions options) => ReadableJson.Write(writer, Value, options);
}

[JsonConverter(typeof(DefaultCrdtJsonConverter<ResettableCounter>))]
public sealed partial class ResettableCounter : IJsonReadable
{
    void IJsonReadable.WriteJsonValue(Utf8JsonWriter writer, JsonSerializerOptions options) => ReadableJson.Write(writer, Value, options);

    [JsonConverter(typeof(CrdtJsonConverter<Observation>))]
    public sealed partial class Observation : IJsonReadable
    {
        void IJsonReadable.WriteJsonValue(Utf8JsonWriter writer, JsonSerializerOptions options) => ReadableJson.Write(writer, _counted.Value, options);
    }
}

[JsonConverter(typeof(DefaultCrdtJsonConverter<BoundedCounter>))]
public sealed partial class BoundedCounter : IJsonReadable
{
    void IJsonReadable.WriteJsonValue(Utf8JsonWriter writer, JsonSerializerOptions options) => ReadableJson.Write(writer, Value, options);
}

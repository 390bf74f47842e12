using System.Text.Json;
using System.Text.Json.Serialization;
using Scuttlegen.Crdt.Json;

namespace Scuttlegen.Crdt;

[JsonConverter(typeof(DefaultCrdtJsonConverter<OneWayFlag>))]
public sealed partial class OneWayFlag : IJsonReadable
{
    void IJsonReadable.WriteJsonValue(Utf8JsonWriter writer, JsonSerializerOptions options) => writer.WriteBooleanValue(IsEnabled);
}

[JsonConverter(typeof(DefaultCrdtJsonConverter<EWFlag>))]
public sealed partial class EWFlag : IJsonReadable
{
    void IJsonReadable.WriteJsonValue(Utf8JsonWriter writer, JsonSerializerOptions options) => writer.WriteBooleanValue(IsEnabled);
}

[JsonConverter(typeof(DefaultCrdtJsonConverter<DWFlag>))]
public sealed partial class DWFlag : IJsonReadable
{
    void IJsonReadable.WriteJsonValue(Utf8JsonWriter writer, JsonSerializerOptions options) => writer.WriteBooleanValue(IsEnabled);
}

using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Reads a time with an offset as UTC. The default converter would move it to this machine's time zone.</summary>
internal sealed class UtcDateTimeConverter : JsonConverter<DateTime>
{
    public override DateTime Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var time = reader.GetDateTime();
        return time.Kind == DateTimeKind.Local ? reader.GetDateTimeOffset().UtcDateTime : time;
    }

    public override DateTime ReadAsPropertyName(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var time = JsonMetadataServices.DateTimeConverter.ReadAsPropertyName(ref reader, typeToConvert, options);
        if (time.Kind != DateTimeKind.Local) return time;
        return JsonMetadataServices.DateTimeOffsetConverter.ReadAsPropertyName(ref reader, typeof(DateTimeOffset), options).UtcDateTime;
    }

    public override void Write(Utf8JsonWriter writer, DateTime value, JsonSerializerOptions options) => writer.WriteStringValue(value);
}

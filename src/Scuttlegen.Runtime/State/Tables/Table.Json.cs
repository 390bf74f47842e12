using System.Text.Json;
using System.Text.Json.Serialization;

namespace Scuttlegen.Tables;

[JsonConverter(typeof(TableJsonConverterFactory))]
public sealed partial class Table<TKey, TRow> : IHasJsonConverter
{
    JsonConverter IHasJsonConverter.CreateConverter() => new Converter();

    private sealed class Converter : JsonConverter<Table<TKey, TRow>>
    {
        public override Table<TKey, TRow> Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            if (reader.TokenType != JsonTokenType.StartArray) throw new JsonException($"A table is an array, not {reader.TokenType}.");
            var type = options.GetTypeInfo<TRow>();
            var rows = new List<TRow>();
            while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
                rows.Add(JsonSerializer.Deserialize(ref reader, type) ?? throw new JsonException("A row of a table is null."));
            try
            {
                return [.. rows];
            }
            catch (ArgumentException wrongKey)
            {
                throw new JsonException(wrongKey.Message, wrongKey);
            }
        }

        public override void Write(Utf8JsonWriter writer, Table<TKey, TRow> value, JsonSerializerOptions options)
        {
            var type = options.GetTypeInfo<TRow>();
            writer.WriteStartArray();
            foreach (var row in value) JsonSerializer.Serialize(writer, row, type);
            writer.WriteEndArray();
        }
    }
}

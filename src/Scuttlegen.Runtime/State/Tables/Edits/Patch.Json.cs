using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Tables;

[JsonConverter(typeof(TableJsonConverterFactory))]
public sealed partial class Patch<TRow> : IHasJsonConverter
{
    JsonConverter IHasJsonConverter.CreateConverter() => new Converter();

    /// <summary>A member has the same name, converter and handling of numbers as in the JSON of its row.</summary>
    private sealed class Converter : JsonConverter<Patch<TRow>>
    {
        private List<Property>? _properties;

        public override Patch<TRow> Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            if (reader.TokenType != JsonTokenType.StartObject) throw new JsonException($"A patch is an object, not {reader.TokenType}.");
            var comparison = options.PropertyNameCaseInsensitive ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
            var patch = Empty;
            while (reader.Read() && reader.TokenType != JsonTokenType.EndObject)
            {
                var name = reader.GetString()!;
                var (member, json, type) = PropertiesIn(options).Find(known => known.Json.Name.Equals(name, comparison))
                    ?? throw new JsonException(CannotChange(name));
                if (patch.Has(member)) throw new JsonException($"The patch has '{name}' twice.");
                var value = JsonSerializer.Deserialize(ref reader, type);
                if (value is null && !json.IsSetNullable) throw new JsonException($"'{name}' cannot be null.");
                patch = patch.With(member, value);
            }

            return patch;
        }

        public override void Write(Utf8JsonWriter writer, Patch<TRow> value, JsonSerializerOptions options)
        {
            writer.WriteStartObject();
            foreach (var (member, held) in value.Values)
            {
                if (PropertiesIn(options).Find(known => known.Member == member) is not { } property) continue;
                writer.WritePropertyName(property.Json.Name);
                JsonSerializer.Serialize(writer, held, property.Type);
            }

            writer.WriteEndObject();
        }

        // A property with [JsonIgnore] has no getter.
        private List<Property> PropertiesIn(JsonSerializerOptions options) => _properties ??=
        [
            .. from json in options.GetTypeInfo<TRow>().Properties
               let member = (json.AttributeProvider as MemberInfo)?.Name ?? json.Name
               where json.Get is not null && Members.Exists(known => known.IsEditable && known.Name == member)
               select new Property(member, json, TypeOf(json)),
        ];

        private static JsonTypeInfo TypeOf(JsonPropertyInfo json)
        {
            var options = OptionsOf(json);
            var shared = options.GetTypeInfo(json.PropertyType);
            var numbers = json.NumberHandling ?? json.Options.GetTypeInfo<TRow>().NumberHandling;
            if (numbers is null || shared.Kind == JsonTypeInfoKind.Object) return shared;

            // The resolver returns a new description, which can still be changed.
            var own = options.TypeInfoResolver!.GetTypeInfo(json.PropertyType, options)!;
            own.NumberHandling = numbers;
            return own;
        }

        private static JsonSerializerOptions OptionsOf(JsonPropertyInfo json)
        {
            if (json.CustomConverter is not { } converter) return json.Options;
            var options = new JsonSerializerOptions(json.Options);
            options.Converters.Insert(0, converter);
            return options;
        }

        private sealed record Property(string Member, JsonPropertyInfo Json, JsonTypeInfo Type);
    }
}

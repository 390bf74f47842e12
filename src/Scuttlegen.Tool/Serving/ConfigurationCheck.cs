using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Scuttlegen.Inspector;

namespace Scuttlegen.Tool.Serving;

/// <summary>
/// Compares a configuration with the members that it may have. The serializer alone would let a member replace an earlier one, take null
/// for the item of a list and "10" for ten days, and name types in its messages.
/// </summary>
internal sealed class ConfigurationCheck(string path, byte[] text)
{
    /// <exception cref="UsageException">The configuration is wrong. The message says where.</exception>
    public void Run(JsonTypeInfo root)
    {
        var options = new JsonReaderOptions
        {
            AllowTrailingCommas = root.Options.AllowTrailingCommas,
            CommentHandling = root.Options.ReadCommentHandling,
        };
        var reader = new Utf8JsonReader(text, options);
        try
        {
            reader.Read();
            CheckValue(ref reader, root, "$");

            // Throws if more follows.
            reader.Read();
        }
        catch (JsonException wrong)
        {
            throw new UsageException(
                $"The configuration file '{path}' is wrong, line {wrong.LineNumber + 1}: {JsonErrors.ReasonOf(wrong)}", wrong);
        }
    }

    private static string Describe(JsonTypeInfo info) => (info.Kind, Nullable.GetUnderlyingType(info.Type) ?? info.Type) switch
    {
        (JsonTypeInfoKind.Object, _) => "an object in { }",
        (JsonTypeInfoKind.Enumerable, _) => "a list in [ ]",
        (_, var type) when type == typeof(bool) => "true or false, without quotation marks",
        (_, var type) when type == typeof(PeerId) => "the id of a peer: 64 hexadecimal digits in quotation marks",
        (_, var type) when type == typeof(TimeSpan) => "a duration in quotation marks, such as \"00:01:30\"",
        (_, var type) when type.IsPrimitive => "a whole number that is neither too large nor too small",
        _ => "a text in quotation marks",
    };

    private void CheckValue(ref Utf8JsonReader reader, JsonTypeInfo info, string place)
    {
        switch (info.Kind, reader.TokenType)
        {
            case (JsonTypeInfoKind.Object, JsonTokenType.StartObject):
                CheckMembers(ref reader, info, place);
                break;
            case (JsonTypeInfoKind.Enumerable, JsonTokenType.StartArray):
                for (var index = 0; reader.Read() && reader.TokenType != JsonTokenType.EndArray; index++)
                    CheckValue(ref reader, info.Options.GetTypeInfo(info.ElementType!), $"{place}[{index}]");
                break;
            case (JsonTypeInfoKind.None, not JsonTokenType.Null) when IsValue(reader, info, place):
                break;
            default:
                throw Wrong(reader, place, $"this must be {Describe(info)}.");
        }
    }

    private void CheckMembers(ref Utf8JsonReader reader, JsonTypeInfo info, string place)
    {
        var (start, seen) = (reader.TokenStartIndex, new HashSet<JsonPropertyInfo>());
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = ReadName(reader, place);
            if (info.Properties.FirstOrDefault(known => known.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is not { } member)
            {
                var names = info.Properties.Where(static known => known.Set is not null).Select(static known => known.Name);
                throw Wrong(reader, place, $"there is no member '{ScalarText.Shorten(name)}'. There are {string.Join(", ", names)}.");
            }

            if (!seen.Add(member)) throw Wrong(reader, place, $"the member '{name}' is there twice. Join the two.");
            reader.Read();
            if (reader.TokenType != JsonTokenType.Null || !member.IsSetNullable)
                CheckValue(ref reader, info.Options.GetTypeInfo(member.PropertyType), $"{place}.{member.Name}");
        }

        if (info.Properties.FirstOrDefault(member => member.IsRequired && !seen.Contains(member)) is { } missing)
            throw Wrong(start, place, $"the member '{missing.Name}' is missing.");
    }

    private string ReadName(Utf8JsonReader reader, string place)
    {
        try
        {
            return reader.GetString()!;
        }
        catch (InvalidOperationException halfCharacter)
        {
            throw Wrong(reader, place, halfCharacter.Message);
        }
    }

    private bool IsValue(Utf8JsonReader reader, JsonTypeInfo info, string place)
    {
        try
        {
            if (info.Type == typeof(TimeSpan) && reader.TokenType == JsonTokenType.String) ScalarText.ReadDuration(reader.GetString()!);
            JsonSerializer.Deserialize(ref reader, info);
            return true;
        }
        catch (FormatException ambiguous)
        {
            throw Wrong(reader, place, ambiguous.Message);
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private UsageException Wrong(Utf8JsonReader reader, string place, string reason) => Wrong(reader.TokenStartIndex, place, reason);

    private UsageException Wrong(long offset, string place, string reason) =>
        new($"The configuration file '{path}' is wrong, line {text.AsSpan(0, (int)offset).Count((byte)'\n') + 1}, at {place}: {reason}");
}

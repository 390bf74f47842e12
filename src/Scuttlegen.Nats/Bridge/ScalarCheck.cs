using System.Collections;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Checks the single values of a request, and the keys of its dictionaries.</summary>
internal static class ScalarCheck
{
    public static void Check(JsonNode json, JsonTypeInfo type, Type plain)
    {
        if (plain == typeof(DateTimeOffset)) CheckOffset(json, json.ToString(), type);
        if (!RequestScalars.CanBeInvalid(plain)) return;

        var fault = FindFault(json.Deserialize(type), json.ToString(), type);
        if (fault is not null) throw MalformedValue.At(json, fault);
    }

    public static void CheckKeys(JsonObject json, JsonTypeInfo type)
    {
        var ofKeys = type.Options.GetTypeInfo(type.KeyType!);
        if (ofKeys.Type == typeof(DateTimeOffset))
        {
            foreach (var entry in json) CheckOffset(json, entry.Key, ofKeys);
        }

        if (!RequestScalars.CanBeInvalid(ofKeys.Type)) return;
        if (json.Deserialize(type) is not IDictionary entries) return;

        var texts = string.Concat(json.Select(static entry => entry.Key));
        foreach (var key in entries.Keys)
        {
            var fault = FindFault(key, texts, ofKeys);
            if (fault is not null) throw MalformedValue.At(json, $"has a key that {fault}");
        }
    }

    private static string? FindFault(object? value, string text, JsonTypeInfo type)
    {
        if (RequestScalars.FindFault(value, text, type) is { } fault) return fault;
        if (value is not Enum number || RequestScalars.IsDefined(number)) return null;
        return $"is not a value of {number.GetType().Name}";
    }

    private static void CheckOffset(JsonNode json, string text, JsonTypeInfo type)
    {
        if (!RequestScalars.LacksOffset(text, type)) return;
        throw MalformedValue.At(json, "has a time without an offset. Append Z, or an offset such as +02:00");
    }
}

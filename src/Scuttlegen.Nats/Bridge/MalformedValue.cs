using System.Text.Json;
using System.Text.Json.Nodes;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Creates the error for one value of a request.</summary>
internal static class MalformedValue
{
    public static JsonException At(JsonNode json, string fault) => new($"The value at {json.GetPath()} {fault}.");
}

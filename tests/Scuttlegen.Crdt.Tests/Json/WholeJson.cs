using System.Text.Json;

namespace Scuttlegen.Crdt.Tests;

/// <summary>Writes the JSON of CRDTs that can be read back.</summary>
internal static class WholeJson
{
    public static JsonSerializerOptions Options { get; } = new() { Converters = { new CrdtJsonConverterFactory() } };

    public static JsonSerializerOptions Web { get; } = new(JsonSerializerDefaults.Web) { Converters = { new CrdtJsonConverterFactory() } };

    public static string Of<T>(T value) => JsonSerializer.Serialize(value, Options);
}

using System.Text.Json.Serialization;

namespace Scuttlegen.AspNetCore;

/// <summary>
/// A message of signalling, as JSON. From the server: another member is there and is to be called (only <paramref name="Member"/>), has
/// sent a text, or has left. To the server: a text for another member.
/// </summary>
/// <param name="Member">The number of the other member, which the server has given it.</param>
/// <param name="Text">An offer, an answer or an ICE candidate of WebRTC. The server does not read it.</param>
/// <param name="HasLeft">Whether the other member has left.</param>
internal sealed record Signal(
    int Member,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Text = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool HasLeft = false);

[JsonSerializable(typeof(Signal))]
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
internal sealed partial class SignalJson : JsonSerializerContext;

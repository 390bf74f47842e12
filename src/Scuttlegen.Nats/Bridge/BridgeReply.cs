using System.Buffers;
using System.Globalization;
using System.Text.Json;
using NATS.Client.Core;

namespace Scuttlegen.Nats.Bridge;

/// <summary>The errors of a bridge. Their numbers are those of HTTP, as is usual for NATS services.</summary>
internal enum BridgeError
{
    Malformed = 400,
    Unknown = 404,
    Conflict = 409,
    TooLarge = 413,
    Refused = 422,
    Failed = 500,
    Unavailable = 503,
}

/// <summary>A JSON object that a bridge sends.</summary>
internal sealed record BridgeReply(byte[] Body, BridgeError? Error = null, string? Message = null)
{
    // A message may quote the request.
    private const int MaxMessageLength = 1000;

    /// <summary>The headers by which NATS's service clients recognize an error.</summary>
    public NatsHeaders? ToHeaders() => Error is not { } error ? null : new NatsHeaders
    {
        ["Nats-Service-Error"] = error.ToString(),
        ["Nats-Service-Error-Code"] = ((int)error).ToString(CultureInfo.InvariantCulture),
    };

    public static BridgeReply Of(Action<Utf8JsonWriter> writeMembers)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            writeMembers(json);
            json.WriteEndObject();
        }

        return new BridgeReply(buffer.WrittenSpan.ToArray());
    }

    public static BridgeReply Of(BridgeError error, string message, UnappliedCause? cause = null)
    {
        var reply = Of(json =>
        {
            json.WriteString("error", error.ToString());
            json.WriteString("message", message.AsSpan(0, Math.Min(message.Length, MaxMessageLength)));
            if (cause?.DecidedBy is { } method) json.WriteString("decidedBy", method);
            if (cause?.ReasonKind is { } kind) json.WriteString("reason", kind);
        });
        return reply with { Error = error, Message = message };
    }
}

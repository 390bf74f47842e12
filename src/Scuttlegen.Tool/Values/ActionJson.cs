using System.Text.Json;
using Scuttlegen.Inspector;
using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Values;

/// <summary>
/// Converts actions between their canonical bytes and JSON with the names of the wire contract. The way back gives the same bytes. Values
/// that only their own codec understands, such as edits of a CRDT, are <c>{"$cbor": "…"}</c>.
/// </summary>
internal static class ActionJson
{
    /// <summary>Converts an action to JSON.</summary>
    /// <param name="layout">The layout of its kind.</param>
    /// <param name="payload">Its canonical bytes.</param>
    /// <returns>The JSON; <see langword="null"/> if the bytes do not have this layout.</returns>
    public static string? TryWrite(Layout layout, ReadOnlyMemory<byte> payload) => PayloadJson.TryWrite(layout, layout.Root, payload);

    /// <summary>Converts JSON to the canonical bytes of an action.</summary>
    /// <exception cref="FormatException">The JSON does not have this layout. The message says where.</exception>
    public static byte[] Read(Layout layout, JsonElement json)
    {
        try
        {
            using var buffer = new GrowingBuffer();
            var writer = new CborWriter(buffer);
            Payload.WriteJson(ref writer, layout, layout.Root, json);

            // Each part was checked by itself. Together they may be nested too deep.
            var reader = new CborReader(writer.Written);
            reader.SkipValue();
            reader.EnsureEnd();
            return writer.Written.ToArray();
        }
        catch (Exception other) when (other is WireFormatException or InvalidOperationException or OverflowException or ArgumentException
            or JsonException)
        {
            throw new FormatException(other.Message, other);
        }
    }
}

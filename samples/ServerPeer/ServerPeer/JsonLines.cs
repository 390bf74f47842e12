using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Unicode;
using Scuttlegen;

namespace ServerPeer;

/// <summary>Writes the history as JSON Lines, one update a line, and reads such lines.</summary>
internal static class JsonLines
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.Create(UnicodeRanges.All),
        AllowOutOfOrderMetadataProperties = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    public static async Task ExportAsync(History<Schedule> history, Stream output)
    {
        foreach (var update in history)
        {
            // Null: this version of the service cannot read the update.
            if (update.Action is not IBookingAction action) continue;
            var line = new Line(action, update.Stamp, update.Source.Peer, update.Timestamp);
            await output.WriteAsync((byte[])[.. JsonSerializer.SerializeToUtf8Bytes(line, Json), (byte)'\n']);
        }
    }

    /// <summary>
    /// Dispatches the actions in a file as this peer's own, because only their authors could sign them in their names. Actions that change
    /// nothing are left out. Each booking has an id, and its status only moves on, so a second import changes nothing.
    /// </summary>
    /// <returns>How many actions the file has, and how many of them were dispatched.</returns>
    /// <exception cref="InvalidDataException">A line is no action. The lines before it were imported.</exception>
    public static async Task<(int Read, int Dispatched)> ImportAsync(BookingStore store, string path, CancellationToken cancellationToken)
    {
        var (number, read, dispatched) = (0, 0, 0);
        await foreach (var line in File.ReadLinesAsync(path, cancellationToken))
        {
            number++;
            if (string.IsNullOrWhiteSpace(line)) continue;
            read++;
            if (store.TryDispatch(Parse(line, path, number)) is null) dispatched++;
        }

        return (read, dispatched);
    }

    private static IBookingAction Parse(string line, string path, int number)
    {
        try
        {
            return JsonSerializer.Deserialize<Line>(line, Json)?.Action ?? throw new JsonException("The line is null.");
        }
        catch (Exception failure) when (failure is JsonException or NotSupportedException)
        {
            throw new InvalidDataException(
                $"{path}, line {number}: {failure.Message} Correct the line and import the file again. Nothing is imported twice.",
                failure);
        }
    }

    /// <param name="Action">The only part that an import needs.</param>
    private sealed record Line(
        [property: JsonPropertyOrder(1)] IBookingAction Action,
        Stamp Stamp = default,
        PeerId Author = default,
        DateTimeOffset Time = default);
}

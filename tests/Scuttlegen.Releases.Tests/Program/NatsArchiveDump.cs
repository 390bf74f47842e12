using System.Text.Json.Nodes;
using NATS.Client.Core;
using Scuttlegen;
using Scuttlegen.Nats;

namespace ReleaseProgram;

/// <summary>
/// The stream of an archive in JetStream, with a cut and updates after it. The file describes the workshop, and then has the stream's
/// configuration and each message, in the JSON of the server's API.
/// </summary>
public sealed record NatsArchiveDump(string Name, bool IsEncrypted)
{
    public const string Stream = "stream ";
    public const string Message = "message ";

    public string FileName => Name + ".jetstream.txt";

    public static IEnumerable<JsonNode> Read(IEnumerable<string> lines, string prefix) =>
        lines.Where(line => line.StartsWith(prefix, StringComparison.Ordinal)).Select(line => JsonNode.Parse(line[prefix.Length..])!);

    public static IReadOnlyList<string> DescriptionIn(IEnumerable<string> lines) =>
        [.. lines.TakeWhile(static line => !line.StartsWith(Stream, StringComparison.Ordinal))];

    /// <summary>Opens a peer that has nothing but the archive of a server.</summary>
    public ValueTask<WorkshopStore> OpenAsync(string url, int number) => OpenAsync(new() { IsEncrypted = IsEncrypted }, url, number);

    public async Task<IReadOnlyList<string>> RecordAsync(string url)
    {
        var room = new WorkshopRoom { IsEncrypted = IsEncrypted };
        List<string> lines;
        string stream;
        await using (var ann = await OpenAsync(room, url, 1))
        await using (var ben = await OpenAsync(room, url, 2))
        {
            await WorkshopLogs.WorkAsync(ann, ben);
            await FlushAsync();
            await room.CutAsync(ann, forgets: true);
            await WorkshopRoom.MeetAsync(ann, ben);
            await FlushAsync();
            await WorkshopLogs.WorkAsync(ann, ben);
            await FlushAsync();
            (lines, stream) = ([.. WorkshopRoom.Describe(ann)], $"scuttlegen_{ann.StoreId}");

            Task FlushAsync() => Task.WhenAll(ann.FlushAsync().AsTask(), ben.FlushAsync().AsTask());
        }

        await using var connection = new NatsConnection(new NatsOpts { Url = url, RequestTimeout = TimeSpan.FromMinutes(1) });
        var info = await AskAsync($"INFO.{stream}", "");
        lines.Add(Stream + info["config"]!.ToJsonString());
        for (var sequence = 1L; sequence <= (long)info["state"]!["last_seq"]!; sequence++)
        {
            // Deleted messages leave gaps.
            if ((await AskAsync($"MSG.GET.{stream}", $$"""{"seq":{{sequence}}}"""))["message"] is { } message)
                lines.Add(Message + message.ToJsonString());
        }

        return lines;

        async Task<JsonNode> AskAsync(string subject, string question) =>
            JsonNode.Parse((await connection.RequestAsync<string, string>($"$JS.API.STREAM.{subject}", question)).Data!)!;
    }

    private ValueTask<WorkshopStore> OpenAsync(WorkshopRoom room, string url, int number) => WorkshopStore.OpenAsync(o =>
        room.Alone(o with { Room = Name }, number, null).UseNats(url, new NatsArchiveOptions { Timeout = TimeSpan.FromMinutes(1) }));
}

using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using NATS.NKeys;

namespace ReleaseProgram;

/// <summary>Runs <c>scuttlegen serve</c> with a file that has every member, and notes what it prints and what its pages answer.</summary>
public static class ServeTour
{
    public const string FileName = "serve.json";

    public static string Configuration { get; } = $$"""
        {
          "data": "data",
          "key": "author.key",
          "listen": "127.0.0.1:0",
          "websocket": "127.0.0.1:0",
          "origins": ["https://notes.example"],
          "monitor": "127.0.0.1:0",
          "dial": ["peer.example:7400"],
          "nats": "nats://broker.example:4222",
          "natsCredentials": "user.creds",
          "natsArchive": { "replicas": 1, "capacity": 10000000, "keepsHistory": false, "timeout": "00:01:00" },
          "stores": [
            {
              "name": "workshop",
              "genesis": "invitation.txt",
              "file": "cut-encrypted.sqlite",
              "roomKey": "room.key",
              "keepsHistory": true
            },
            {
              // Comments and trailing commas are allowed.
              "name": "chores",
              "room": "kitchen",
              "unsigned": true,
              "maxClockLead": 8589934592,
              "blocked": ["{{WorkshopRoom.PeerOf(3)}}"],
              "quotas": {
                "updatesPerSecond": 1000,
                "bytesPerSecond": 1000000,
                "maxPayloadBytes": 16384,
                "maxUnknownKinds": 100,
                "maxSources": 8192,
                "receivedBytesPerSecond": 10000000,
                "sentBytesPerSecond": 10000000,
                "maxDigestSources": 8192,
                "burst": "00:00:30"
              },
            },
            { "name": "chores", "room": "garden", "quotas": { "authors": ["{{WorkshopRoom.PeerOf(2)}}"] } }
          ]
        }
        """;

    internal static async Task TakeAsync(ToolTour tour, string nats)
    {
        using var dialed = new TcpListener(IPAddress.Loopback, 0);
        dialed.Start();
        Prepare(tour, nats, dialed.LocalEndpoint);
        var output = new ConcurrentQueue<string>();
        using var stop = new CancellationTokenSource();
        var serving = tour.RunAsync($"serve --config @{FileName} --json", output.Enqueue, stop.Token);
        try
        {
            await Waiting.UntilAsync(() => serving.IsCompleted || Find("started") is not null, () => string.Concat(output));
            var started = Find("started") ?? throw new InvalidOperationException($"The server has ended with {await serving}.");
            tour.NoteJson("serve, started", started.ToJsonString());
            foreach (var store in started["stores"]!.AsArray())
            {
                var file = Path.GetRelativePath(tour.PathOf(""), $"{store!["file"]}").Replace('\\', '/');
                tour.Note("serve", $"keeps {store["id"]} in {file}");
            }

            using var connection = await dialed.AcceptTcpClientAsync().WaitAsync(TimeSpan.FromMinutes(1));
            await VisitAsync(tour, started);

            await Waiting.UntilAsync(() => Find("PeerJoined") is not null, () => string.Concat(output));
            var joined = Find("PeerJoined")!;
            tour.NoteJson("serve, a peer has joined", joined.ToJsonString());
            tour.Note("serve, a peer has joined", $"id {joined["id"]}, level {joined["level"]}");
        }
        finally
        {
            await stop.CancelAsync();
            tour.Note("serve, stopped", $"exit code {await serving}");
        }

        JsonNode? Find(string name) => string.Concat(output).Split('\n').SkipLast(1)
            .Select(static line => JsonNode.Parse(line)!)
            .FirstOrDefault(line => $"{line["event"]}" == name);
    }

    /// <summary>Puts the addresses of this tour in place of the examples, and writes the files that the server needs.</summary>
    private static void Prepare(ToolTour tour, string nats, EndPoint dialed)
    {
        var file = tour.PathOf(FileName);
        File.WriteAllText(
            file, File.ReadAllText(file).Replace("nats://broker.example:4222", nats).Replace("peer.example:7400", dialed.ToString()));
        File.WriteAllText(tour.PathOf("chore.jsonl"), """{"kind":"chore.added","action":{"Title":"Sweep"}}""");

        // The server asks for no credentials, so they only have to be well-formed.
        using var user = KeyPair.CreatePair(PrefixByte.User);
        File.WriteAllText(tour.PathOf("user.creds"), $"""
            -----BEGIN NATS USER JWT-----
            e30.e30.e30
            ------END NATS USER JWT------

            -----BEGIN USER NKEY SEED-----
            {user.GetSeed()}
            ------END USER NKEY SEED------

            """);
    }

    private static async Task VisitAsync(ToolTour tour, JsonNode started)
    {
        var gossip = new Uri($"{started["webSocket"]}");
        tour.Note("serve", $"WebSocket {gossip.AbsolutePath} is {await HostingTour.ConnectAsync(gossip)}");
        var (code, output) = await tour.RunAsync(
            $"log import --peer {started["listen"]} --store chores --room kitchen --unsigned --input @chore.jsonl "
            + "--contract @WireContract.Shipped.txt --json");
        tour.Note("log import --peer", $"exit code {code}");
        tour.NoteJson("log import --peer", output);

        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new Uri($"{started["monitor"]}") };
        tour.NoteJson("serve, GET /health", await http.GetStringAsync("/health"));
        foreach (var page in new[] { "/health", "/metrics" })
            tour.Note($"serve, GET {page}", HostingTour.Describe(await http.GetAsync(page)));

        // The histograms appear with their first measurements, and the exporter keeps its last answer for a moment.
        var metrics = "";
        await Waiting.UntilAsync(
            () => (metrics = http.GetStringAsync("/metrics").GetAwaiter().GetResult()).Contains("scuttlegen_update_delay")
                && metrics.Contains("scuttlegen_storage_duration"),
            () => "the metrics have both histograms");
        foreach (var line in metrics.Split('\n').Where(static line => line.StartsWith("# TYPE scuttlegen", StringComparison.Ordinal)))
            tour.Note("serve, GET /metrics", line["# TYPE ".Length..]);
    }
}
